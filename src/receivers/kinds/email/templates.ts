import { ID_ANNOTATION } from '../../../alerts/source-identity.ts';
import { EMAIL_COLORS, emailButton, emailHeadline, emailLayout } from '../../texts/email-layout.ts';

/** A manual page leads with its message, because its labels are the same for every page. */
const SUBJECT = [
  '{{ with (tocsinFacts .).pageMessage }}',
  '[{{ toUpper $.Status }}{{ with $.Alerts.Firing }}:{{ len . }}{{ end }}] {{ printf "%.150s" . }}',
  '{{ else }}{{ template "__subject" . }}{{ end }}',
].join('');

/** The layout of shift notices. */
const TIME = 'Monday 2 January 15:04 MST';

const COLOR = [
  `{{ if not .Alerts.Firing }}${EMAIL_COLORS.good}`,
  `{{ else if eq $severity "warning" }}${EMAIL_COLORS.warning}`,
  `{{ else if eq $severity "info" }}${EMAIL_COLORS.info}`,
  `{{ else }}${EMAIL_COLORS.critical}{{ end }}`,
].join('');

/** At most 500 firing and 500 resolved alerts are listed: 500 take a megabyte, and mail servers reject much larger messages. */
const ROWS = `
{{- $summary := .CommonAnnotations.summary }}{{ if eq (printf "%.150s" $headline) $summary }}{{ $summary = "" }}{{ end }}
{{- if or $summary .CommonAnnotations.description }}
<tr><td style="padding: 8px 12px;">
{{- with $summary }}<div class="prose" style="font-size: 16px; line-height: 22px; font-weight: bold;">{{ tocsinText . }}</div>{{ end }}
{{- with .CommonAnnotations.description }}<div class="prose">{{ tocsinText . }}</div>{{ end -}}
</td></tr>
{{- end }}
{{- $shared := dict "labels" .CommonLabels.Names "annotations" .CommonAnnotations.Names "url" .ExternalURL "zone" (tocsinFacts .).timeZone }}
{{- range $i, $row := tocsinRows . "firing" }}{{ if ge $i 500 }}{{ break }}{{ end }}
{{- template "__tocsin_email_alert" (dict "row" . "shared" $shared) }}
{{- end }}
{{- range $i, $row := tocsinRows . "resolved" }}{{ if ge $i 500 }}{{ break }}{{ end }}
{{- template "__tocsin_email_alert" (dict "row" . "shared" $shared) }}
{{- end }}
{{- if or (gt (len .Alerts.Firing) 500) (gt (len .Alerts.Resolved) 500) }}
<tr><td class="rule">Message truncated: no more than 500 firing and 500 resolved alerts are listed here.</td></tr>
{{- end }}
<tr><td class="rule">
<table role="presentation" class="value" width="100%" cellpadding="0" cellspacing="0" border="0" style="table-layout: fixed; color: #1c1f24; font-size: 12px; line-height: 18px;">
{{- range (.CommonAnnotations.Remove (stringSlice "summary" "description" "${ID_ANNOTATION}")).SortedPairs }}
<tr><td class="name">{{ tocsinText .Name }}</td><td class="prose">{{ template "__tocsin_email_annotation" .Value }}</td></tr>
{{- end }}
{{- range .CommonLabels.SortedPairs }}
<tr><td class="name">{{ tocsinText .Name }}</td><td>{{ tocsinText .Value }}</td></tr>
{{- end }}
</table>
</td></tr>`;

const HTML = emailLayout({
  title: '{{ or $headline .CommonLabels.alertname | printf "%.150s" | tocsinText }}',
  color: COLOR,
  heading: '{{ template "__tocsin_email_heading" . }}',
  actions: '{{ template "__tocsin_email_actions" . }}',
  rows: ROWS,
  externalUrl: '{{ .ExternalURL }}',
});

/**
 * The default HTML email, Tocsin's own design. The first screen of a phone shows what is wrong, where, and the actions.
 * Each alert then lists only what distinguishes it, and what all alerts share comes last.
 */
export const templates = `
{{ define "email.default.subject" }}${SUBJECT}{{ end }}

{{ define "email.default.html" -}}
{{ $severity := tocsinSeverity .Alerts.Firing }}{{ $facts := tocsinFacts . }}{{ $headline := or $facts.pageMessage $facts.summary -}}
${HTML}{{ end }}

{{ define "__tocsin_email_heading" }}
{{- $facts := tocsinFacts . }}{{ $page := $facts.pageMessage }}
{{- with or $page $facts.summary .CommonLabels.alertname }}
${emailHeadline('{{ printf "%.150s" . | tocsinText }}{{ if ne (printf "%.150s" .) . }}&#8230;{{ end }}')}
{{- end }}
{{- if .RouteLabels.follow_up_of }}
<div style="font-weight: bold;">{{ template "__tocsin_escalation" . }}</div>
{{- end }}
<div>
{{- with .Alerts.Firing }}{{ len . }} firing{{ end -}}
{{- with $facts.acknowledged }} ({{ . }} acknowledged){{ end -}}
{{- if and .Alerts.Firing .Alerts.Resolved }}, {{ end -}}
{{- with .Alerts.Resolved }}{{ len . }} resolved{{ end -}}
{{- with .CommonLabels.severity }} &#183; {{ printf "%.50s" . | tocsinText }}{{ end -}}
{{- if and $facts.summary (not $page) }}{{ with .CommonLabels.alertname }} &#183; {{ printf "%.150s" . | tocsinText }}{{ end }}{{ end -}}
</div>
{{- $common := .CommonLabels }}{{ $group := .GroupLabels }}
{{- if $page }}{{ $common = $common.Remove (stringSlice "page_id") }}{{ $group = $group.Remove (stringSlice "page_id") }}{{ end }}
{{- range .Alerts }}
{{- $location := tocsinLocationNames .Labels $common 4 }}
{{- range tocsinLocationNames .Labels ($group.Remove $location) 4 }}
<div>{{ tocsinText . }}={{ index $.GroupLabels . | printf "%.100s" | tocsinText }}</div>
{{- end }}
{{- range $location }}
<div>{{ tocsinText . }}={{ index $.CommonLabels . | printf "%.100s" | tocsinText }}</div>
{{- end }}
{{- break }}{{ end }}
{{- end }}

{{ define "__tocsin_email_actions" }}
{{- with .RouteLabels.ack_url }}
${emailButton('Acknowledge', '{{ . }}')}
{{- end }}
{{- range tocsinRows . "firing" }}
{{- with tocsinRunbookLink $.CommonAnnotations }}
<a href="{{ . }}" style="display: inline-block; padding: 12px 6px;">Runbook</a>
{{- end }}
{{- with tocsinSilenceLink $.ExternalURL $.Alerts.Firing .alert.Fingerprint }}
<a href="{{ . }}" style="display: inline-block; padding: 12px 6px;">Silence</a>
{{- end }}
{{- break }}{{ end }}
<a href="{{ template "__alertmanagerURL" . }}" style="display: inline-block; padding: 12px 6px;">View alerts</a>
{{- end }}

{{ define "__tocsin_email_alert" }}
{{- $alert := .row.alert }}
{{- $labels := $alert.Labels.Remove .shared.labels }}
{{- $annotations := $alert.Annotations.Remove .shared.annotations }}
{{- $location := tocsinLocationNames $alert.Labels $labels 2 }}
<tr><td class="rule">
<strong>{{ if .row.acknowledged }}Acknowledged{{ else }}{{ title $alert.Status }}{{ end }}{{ with $labels.severity }} &#183; {{ tocsinText . }}{{ end }}{{ with $labels.alertname }} &#183; {{ tocsinText . }}{{ end }}</strong>
{{- range $location }}
<div>{{ tocsinText . }}=<strong>{{ index $labels . | tocsinText }}</strong></div>
{{- end }}
{{- with $annotations.summary }}
<div class="prose">{{ tocsinText . }}</div>
{{- end }}
{{- range ($annotations.Remove (stringSlice "summary" "${ID_ANNOTATION}")).SortedPairs }}
<div class="small prose">{{ tocsinText .Name }}: {{ template "__tocsin_email_annotation" .Value }}</div>
{{- end }}
{{- with (($labels.Remove $location).Remove (stringSlice "alertname" "severity")).SortedPairs }}
<div class="small">{{ range $i, $pair := . }}{{ if $i }}, {{ end }}{{ tocsinText .Name }}={{ tocsinText .Value }}{{ end }}</div>
{{- end }}
<div class="small">
{{- if eq $alert.Status "firing" -}}
Since {{ (tz .shared.zone .row.start).Format "${TIME}" }} &#183; <a href="{{ .shared.url }}/#/silences/new?filter={{ tocsinSilenceFilter $alert.Labels }}">Silence alert</a>
{{- else -}}
From {{ (tz .shared.zone .row.start).Format "${TIME}" }} to {{ (tz .shared.zone .row.end).Format "${TIME}" }}
{{- end }}
{{- with $alert.GeneratorURL }} &#183; <a href="{{ . }}">Source</a>{{ end -}}
</div>
</td></tr>
{{- end }}

{{ define "__tocsin_email_annotation" -}}
{{ if match "^https?://\\\\S+$" . }}<a href="{{ . }}">{{ tocsinText . }}</a>{{ else }}{{ tocsinText . }}{{ end }}
{{- end }}
`;
