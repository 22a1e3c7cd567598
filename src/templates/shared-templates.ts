// The templates and fragments from which the integrations build their default templates. For Alertmanager's
// integrations, the output matches Alertmanager's byte for byte. So do the references between templates, because users
// override individual templates by name. Names starting with `__tocsin` are Tocsin's own.

function shared(): string {
  return defineTemplates({
    __alertmanager: 'Alertmanager',
    __alertmanagerURL: '{{ .ExternalURL }}/#/alerts?receiver={{ urlquery .Receiver }}',
    __description: '',
    __subject: [
      '[{{ toUpper .Status }}{{ if eq .Status "firing" }}:{{ len .Alerts.Firing }}{{ end }}]',
      ' {{ .GroupLabels.Values.Join " " }} ',
      '{{ if lt (len .GroupLabels) (len .CommonLabels) }}',
      '({{ (.CommonLabels.Remove .GroupLabels.Names).Values.Join " " }}){{ end }}',
    ].join(''),
  });
}

/** Alert lists and the blocks around them, either compact or separated by blank lines. */
function lists(): string {
  const plainPairs = (pairs: string): string =>
    `{{ range ${pairs}.SortedPairs }} - {{ .Name }} = {{ .Value }}\n{{ end }}`;
  const listedPairs = (pairs: string): string =>
    `{{ range ${pairs}.SortedPairs }}  - {{ .Name }} = {{ .Value }}\n{{ end }}`;
  const spaced = (mark: string, list: string): string =>
    [
      `{{ with .Alerts.Firing }}\n${mark}Alerts Firing:\n{{ template "${list}" . }}\n{{ end }}\n`,
      `{{ with .Alerts.Resolved }}\n${mark}Alerts Resolved:\n{{ template "${list}" . }}\n{{ end }}\n`,
    ].join('');
  return defineTemplates({
    __text_alert_list: [
      `{{ range . }}Labels:\n${plainPairs('.Labels')}Annotations:\n${plainPairs('.Annotations')}`,
      'Source: {{ .GeneratorURL }}\n{{ end }}',
    ].join(''),
    __text_alert_list_markdown: [
      `{{ range . }}\nLabels:\n${listedPairs('.Labels')}\nAnnotations:\n${listedPairs('.Annotations')}`,
      '\nSource: {{ .GeneratorURL }}\n{{ end }}\n',
    ].join(''),
    __tocsin_tight: [
      `{{ ${COMMON_ANNOTATIONS} }}\n`,
      '{{ with .Alerts.Firing }}Alerts Firing:\n{{ template "__text_alert_list" . }}{{ end }}\n',
      '{{ with .Alerts.Resolved }}Alerts Resolved:\n{{ template "__text_alert_list" . }}{{ end }}',
    ].join(''),
    __tocsin_apart: spaced('', '__text_alert_list'),
    __tocsin_escalation:
      'Escalated from {{ .RouteLabels.follow_up_of }}: {{ .RouteLabels.follow_up }}{{ with (tocsinFacts .).unanswered }}. {{ . }}{{ end }}',
    __tocsin_ack:
      endNotes('\n', '') +
      ifEscalated('\n', '') +
      '{{ with .RouteLabels.ack_url }}\nAcknowledge: {{ . }}{{ end }}',
    __tocsin_ack_link:
      endNotes('\n', '\n') +
      ifEscalated('\n', '\n') +
      '{{ with .RouteLabels.ack_url }}\n[Acknowledge]({{ . }}){{ end }}',
    __tocsin_markdown: '\n' + spaced('# ', '__text_alert_list_markdown'),
  });
}

export const COMMON_ANNOTATIONS = '.CommonAnnotations.Values.Join " "';
export const ALERTMANAGER = '{{ template "__alertmanager" . }}';
export const LINK = '{{ template "__alertmanagerURL" . }}';
export const SUBJECT = '{{ template "__subject" . }}';
export const COLOR = '{{ if ne .Status "firing" }}good{{ else }}danger{{ end }}';
export const COMPACT = '{{ template "__tocsin_tight" . }}';
export const SPACED = '{{ template "__tocsin_apart" . }}';
export const MARKDOWN = '{{ template "__tocsin_markdown" . }}';
/**
 * Final lines with the `endNotes`, the escalation reason and the acknowledgement link. Empty without them, so the
 * output matches Alertmanager's.
 */
export const ACK = '{{ template "__tocsin_ack" . }}';
/** Like `ACK`, as a Markdown link. */
export const ACK_LINK = '{{ template "__tocsin_ack_link" . }}';

/** The escalation reason between two separators; nothing unless the notification is an escalation. */
export function ifEscalated(before: string, after: string): string {
  return `{{ if .RouteLabels.follow_up_of }}${before}{{ template "__tocsin_escalation" . }}${after}{{ end }}`;
}

/**
 * What "resolved" does not convey: the alerts that could not be delivered in time, and those that are no longer reported. Each note
 * is between two separators, and omitted without such alerts.
 */
export function endNotes(before: string, after: string): string {
  const note = (name: string): string => `{{ with ${name} . }}${before}{{ . }}${after}{{ end }}`;
  return note('tocsinMissed') + note('tocsinExpired');
}

/** Builds a template source from bodies by name. */
export function defineTemplates(templates: Readonly<Record<string, string>>): string {
  return Object.entries(templates)
    .map(([name, text]) => `{{ define "${name}" }}${text}{{ end }}`)
    .join('\n');
}

export const SHARED_TEMPLATES = `${shared()}\n${lists()}`;
