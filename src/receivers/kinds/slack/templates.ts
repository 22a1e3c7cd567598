import {
  ALERTMANAGER,
  COLOR,
  defineTemplates,
  endNotes,
  ifEscalated,
  LINK,
  SUBJECT,
} from '../../../templates/shared-templates.ts';

export const templates = defineTemplates({
  'slack.default.title': SUBJECT,
  'slack.default.username': ALERTMANAGER,
  'slack.default.fallback':
    '{{ template "slack.default.title" . }} | {{ template "slack.default.titlelink" . }}',
  'slack.default.callbackid': '',
  'slack.default.pretext': '',
  'slack.default.titlelink': LINK,
  'slack.default.iconemoji': '',
  'slack.default.iconurl': '',
  'slack.default.text':
    endNotes('', '\n') +
    ifEscalated('', '\n') +
    '{{ with .RouteLabels.ack_url }}<{{ . }}|Acknowledge>{{ end }}',
  'slack.default.footer': '',
  'slack.default.color': COLOR,
});
