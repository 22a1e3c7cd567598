import {
  ALERTMANAGER,
  defineTemplates,
  endNotes,
  ifEscalated,
  LINK,
  SUBJECT,
} from '../../../templates/shared-templates.ts';

export const templates = defineTemplates({
  'rocketchat.default.title': SUBJECT,
  'rocketchat.default.alias': ALERTMANAGER,
  'rocketchat.default.titlelink': LINK,
  'rocketchat.default.emoji': '',
  'rocketchat.default.iconurl': '',
  'rocketchat.default.text':
    endNotes('', '\n') +
    ifEscalated('', '\n') +
    '{{ with .RouteLabels.ack_url }}[Acknowledge]({{ . }}){{ end }}',
});
