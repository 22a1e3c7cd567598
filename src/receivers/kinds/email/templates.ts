import { ID_ANNOTATION } from '../../../alerts/source-identity.ts';
import { SUMMARY_ANNOTATIONS } from '../../../labels/alert-subject.ts';
import {
  EMAIL_COLORS,
  emailButton,
  emailHeadline,
  emailLayout,
  emailLink,
} from '../../texts/email-layout.ts';

/** A manual page leads with its message, because its labels are the same for every page. */
const SUBJECT = [
  '{{ with (tocsinFacts .).pageMessage }}',
  '[{{ toUpper $.Status }}{{ with $.Alerts.Firing }}:{{ len . }}{{ end }}] {{ printf "%.150s" . }}',
  '{{ else }}{{ template "__subject" . }}{{ end }}',
].join('');

/** The annotations that are displayed as text, without their names. */
const PROSE = SUMMARY_ANNOTATIONS.map((name) => `"${name}"`).join(' ');

/** A template condition. */
const isUrl = (value: string): string => `match "^https?://\\\\S+$" ${value}`;

/** The start tag of a resolved alert's cell. The style is inline, because some clients drop style sheets. */
const RESOLVED_CELL =
  '<td class="rule resolved" style="color: #5a6270; background-color: #eef7f1;">';

/** Marks an alert, or a count of alerts, that earlier messages did not list. */
const newMark = (text: string): string =>
  `<strong style="padding: 1px 4px; border-radius: 4px; font-size: 12px; white-space: nowrap; color: #1c1f24; background-color: #ffd866;">${text}</strong>`;

const COLOR = [
  `{{ if $facts.expired }}${EMAIL_COLORS.expired}`,
  `{{ else if not .Alerts.Firing }}${EMAIL_COLORS.good}`,
  `{{ else if eq $severity "warning" }}${EMAIL_COLORS.warning}`,
  `{{ else if eq $severity "info" }}${EMAIL_COLORS.info}`,
  `{{ else }}${EMAIL_COLORS.critical}{{ end }}`,
].join('');

/** The heading, then the counts with the headline's severity and name, then the location that all alerts share. */
const HEADING = `
{{- with $headline }}
${emailHeadline(
  '{{ if $facts.expired }}{{ $captions.expired }} &#183; {{ else if not $.Alerts.Firing }}{{ $captions.resolved }} &#183; {{ end }}{{ printf "%.150s" . | tocsinText }}{{ if ne (printf "%.150s" .) . }}&#8230;{{ end }}{{ if not $facts.name }}{{ with $facts.otherNames }} {{ . }}{{ end }}{{ end }}',
)}
{{- end }}
{{- if .RouteLabels.follow_up_of }}
<div style="font-weight: bold;">{{ with $facts.escalation }}{{ . }}{{ else }}{{ template "__tocsin_escalation" . }}{{ end }}</div>
{{- end }}
{{- with $facts.missed }}
<div style="font-weight: bold;">{{ tocsinText . }}</div>
{{- end }}
<div>{{ $facts.counts }}
{{- with or $facts.severity .CommonLabels.severity }} &#183; {{ printf "%.50s" . | tocsinText }}{{ end }}
{{- with $facts.name }} &#183; {{ printf "%.150s" . | tocsinText }}{{ with $facts.otherNames }} {{ . }}{{ end }}{{ end -}}
</div>
{{- $common := tocsinVisible .CommonLabels }}{{ $group := tocsinVisible .GroupLabels }}
{{- if $facts.pageMessage }}{{ $common = $common.Remove (stringSlice "page_id") }}{{ $group = $group.Remove (stringSlice "page_id") }}{{ end }}
{{- range .Alerts }}
{{- $location := tocsinLocationNames .Labels $common 4 }}
{{- range tocsinLocationNames .Labels ($group.Remove $location) 4 }}
<div>{{ tocsinText . }}={{ index $.GroupLabels . | printf "%.100s" | tocsinText }}</div>
{{- end }}
{{- range $location }}
<div>{{ tocsinText . }}={{ index $.CommonLabels . | printf "%.100s" | tocsinText }}</div>
{{- end }}
{{- break }}{{ end }}`;

/** The runbook is that of the most urgent alert. */
const ACTIONS = `
{{- with .RouteLabels.ack_url }}
${emailButton('{{ $captions.acknowledge }}', '{{ . }}')}
{{- end }}
{{- with tocsinRunbookLink . }}
${emailLink('{{ $captions.runbook }}', '{{ . }}')}
{{- end }}
{{- with tocsinSilenceLink .ExternalURL . }}
${emailLink('{{ $captions.silence }}', '{{ . }}')}
{{- end }}
${emailLink('{{ $captions.viewAlerts }}', '{{ template "__alertmanagerURL" . }}')}`;

/** The names and counts of a large group. */
const OVERVIEW = `
{{- with tocsinOverview . }}
<tr><td style="padding: 8px 12px;">
<table role="presentation" class="value" width="100%" cellpadding="0" cellspacing="0" border="0" style="color: #1c1f24; font-size: 14px; line-height: 22px;">
{{- range . }}
<tr><td align="right" width="1%" style="padding-right: 8px; white-space: nowrap;"><strong>{{ .count }}</strong></td><td>{{ printf "%.150s" .name | tocsinText }}
{{- with .state }} <small class="small">{{ printf "%.50s" . | tocsinText }}</small>{{ end }}
{{- with .added }} ${newMark('{{ . }}')}{{ end }}</td></tr>
{{- end }}
</table>
</td></tr>
{{- end }}`;

/** At most 500 firing and 500 resolved alerts are listed: 500 take a megabyte, and mail servers reject much larger messages. */
const ROWS = `${OVERVIEW}
{{- $prose := list }}
{{- range stringSlice ${PROSE} }}{{ with index $.CommonAnnotations . }}
{{- if ne . (printf "%.150s" $headline) }}{{ $prose = append $prose . }}{{ end }}
{{- end }}{{ end }}
{{- with $prose }}
<tr><td style="padding: 8px 12px;">
{{- range . }}{{ template "__tocsin_email_prose" . }}{{ end -}}
</td></tr>
{{- end }}
{{- $shared := dict "labels" .CommonLabels.Names "annotations" .CommonAnnotations.Names "url" .ExternalURL "captions" $captions }}
{{- range tocsinSections . "firing" 500 }}
{{- template "__tocsin_email_section" (dict "section" . "shared" $shared) }}
{{- end }}
{{- range tocsinSections . "resolved" 500 }}
{{- template "__tocsin_email_section" (dict "section" . "shared" $shared) }}
{{- end }}
{{- if or (gt (len .Alerts.Firing) 500) (gt (len .Alerts.Resolved) 500) }}
<tr><td class="rule">{{ $captions.truncated }}</td></tr>
{{- end }}
<tr><td class="rule">
<table role="presentation" class="value" width="100%" cellpadding="0" cellspacing="0" border="0" style="table-layout: fixed; color: #1c1f24; font-size: 12px; line-height: 18px;">
{{- range ((tocsinVisible .CommonAnnotations).Remove (stringSlice ${PROSE} "${ID_ANNOTATION}")).SortedPairs }}
<tr><td class="name">{{ tocsinText .Name }}</td><td class="prose">{{ template "__tocsin_email_annotation" .Value }}</td></tr>
{{- end }}
{{- range (tocsinVisible .CommonLabels).SortedPairs }}
<tr><td class="name">{{ tocsinText .Name }}</td><td>{{ tocsinText .Value }}</td></tr>
{{- end }}
</table>
</td></tr>`;

/** For a section of one alert, or a line. */
const SILENCE_URL = '{{ $.shared.url }}/#/silences/new?filter={{ tocsinSilenceFilter .labels }}';

/** An annotation other than prose. A URL becomes a link with the annotation's name, because it would take several lines. */
const ANNOTATION = `<div class="small prose">{{ if ${isUrl('.Value')} }}<a href="{{ .Value }}">{{ if eq .Name "runbook_url" }}{{ $captions.runbook }}{{ else }}{{ tocsinText .Name }}{{ end }}</a>{{ else }}{{ tocsinText .Name }}: {{ tocsinText .Value }}{{ end }}</div>`;

/** One alert of a section: the labels that identify it and its links, then whatever else differs. */
const LINE = `
{{- $line := . }}
<div style="padding-top: 6px;">
{{- if .isNew }}${newMark('{{ $captions.new }}')} {{ end }}
{{- range $i, $name := .labelNames }}{{ if $i }}, {{ end }}{{ tocsinText . }}=<strong>{{ index $line.labels . | tocsinText }}</strong>{{ else }}&#8212;{{ end }}
{{- if $isFiring }} <a href="${SILENCE_URL}" style="white-space: nowrap;">{{ $captions.silence }}</a>{{ end }}
{{- with .source }} <a href="{{ . }}">{{ $captions.source }}</a>{{ end -}}
</div>
{{- range stringSlice ${PROSE} }}{{ with index $line.annotations . }}
{{ template "__tocsin_email_prose" . }}
{{- end }}{{ end }}
{{- range ((tocsinVisible .annotations).Remove (stringSlice ${PROSE} "${ID_ANNOTATION}")).SortedPairs }}
${ANNOTATION}
{{- end }}
{{- with .period }}
<div class="small">{{ . }}</div>
{{- end }}
{{- with .expiry }}
<div class="small">{{ . }}</div>
{{- end }}`;

const HTML = emailLayout({
  language: '{{ $facts.language }}',
  title: '{{ printf "%.150s" $headline | tocsinText }}',
  color: COLOR,
  heading: HEADING,
  actions: ACTIONS,
  rows: ROWS,
  sentBy: '{{ $captions.sentBy }}',
  externalUrl: '{{ .ExternalURL }}',
});

/**
 * The default HTML email, Tocsin's own design. The first screen of a phone shows what is wrong, where, and the actions.
 * A large group's `emailOverview` and the `emailSections` follow, most urgent first, and what all alerts share comes last.
 */
export const templates = `
{{ define "email.default.subject" }}${SUBJECT}{{ end }}

{{ define "email.default.html" -}}
{{ $severity := tocsinSeverity .Alerts.Firing }}{{ $facts := tocsinFacts . }}{{ $captions := tocsinCaptions $facts.language -}}
{{ $headline := or $facts.heading .CommonLabels.alertname -}}
${HTML}{{ end }}

{{ define "__tocsin_email_section" }}
{{- $section := .section }}
{{- $labels := $section.labels.Remove .shared.labels | tocsinVisible }}
{{- $annotations := $section.annotations.Remove .shared.annotations | tocsinVisible }}
{{- $prominent := 2 }}{{ if $section.lines }}{{ $prominent = 0 }}{{ end }}
{{- $location := tocsinLocationNames $section.firstLabels $labels $prominent }}
{{- $captions := .shared.captions }}
{{- $isFiring := eq $section.state "unacknowledged" "acknowledged" }}
{{- if eq $section.state "expired" }}
<tr><td class="rule">
<strong>{{ $captions.expired }}
{{- else if eq $section.state "resolved" }}
<tr>${RESOLVED_CELL}
<strong class="state" style="color: ${EMAIL_COLORS.good};">&#10003; {{ $captions.resolved }}
{{- else }}
<tr><td class="rule">
<strong>{{ if eq $section.state "acknowledged" }}{{ $captions.acknowledged }}{{ else }}{{ $captions.firing }}{{ end }}
{{- end }}{{ with $labels.severity }} &#183; {{ tocsinText . }}{{ end }}{{ with $labels.alertname }} &#183; {{ tocsinText . }}{{ end }}{{ with $section.lines }} ({{ len . }}){{ end }}</strong>
{{- if $section.isNew }} ${newMark('{{ $captions.new }}')}{{ end }}
{{- with $section.expiry }}
<div>{{ . }}</div>
{{- end }}
{{- range $location }}
<div>{{ tocsinText . }}=<strong>{{ index $labels . | tocsinText }}</strong></div>
{{- end }}
{{- range stringSlice ${PROSE} }}{{ with index $annotations . }}
{{ template "__tocsin_email_prose" . }}
{{- end }}{{ end }}
{{- range ($annotations.Remove (stringSlice ${PROSE} "${ID_ANNOTATION}")).SortedPairs }}
${ANNOTATION}
{{- end }}
{{- with (($labels.Remove $location).Remove (stringSlice "alertname" "severity")).SortedPairs }}
<div class="small">{{ range $i, $pair := . }}{{ if $i }}, {{ end }}{{ tocsinText .Name }}={{ tocsinText .Value }}{{ end }}</div>
{{- end }}
<div class="small">
{{- $section.period }}
{{- if and $isFiring (not $section.lines) }}{{ with $section }} &#183; <a href="${SILENCE_URL}">{{ $captions.silenceAlert }}</a>{{ end }}{{ end }}
{{- with $section.source }}{{ if $section.period }} &#183; {{ end }}<a href="{{ . }}">{{ $captions.source }}</a>{{ end -}}
</div>
{{- range $section.lines }}${LINE}
{{- end }}
</td></tr>
{{- end }}

{{ define "__tocsin_email_prose" }}
{{- $parts := tocsinText . | tocsinSplitLabelDump -}}
<div class="prose">{{ index $parts 0 }}</div>
{{- with index $parts 1 }}<div class="small prose">{{ . }}</div>{{ end }}
{{- end }}

{{ define "__tocsin_email_annotation" -}}
{{ if ${isUrl('.')} }}<a href="{{ . }}">{{ tocsinText . }}</a>{{ else }}{{ tocsinText . }}{{ end }}
{{- end }}
`;
