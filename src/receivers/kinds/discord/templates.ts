import { ACK, defineTemplates, SPACED, SUBJECT } from '../../../templates/shared-templates.ts';

export const templates = defineTemplates({
  'discord.default.content': '',
  'discord.default.title': SUBJECT,
  'discord.default.message': `\n${SPACED}${ACK}`,
  'discord.default.color': '{{ if eq .Status "firing" }}red{{ else }}green{{ end }}',
});
