import { runbookLink, silenceLinks } from '../../alerts/message-links.ts';
import { SEVERITIES, severityOf } from '../../alerts/severity.ts';
import { leadingPageMessage } from '../../alerts/sources/manual-page.ts';
import { neutralizeBidi } from '../../base/bidi.ts';
import { displayedLabels, subjectOf } from '../../labels/alert-subject.ts';
import { createMatcher, matchersToString } from '../../labels/matcher.ts';
import { Pairs } from '../../labels/pairs.ts';
import { func, type FuncMap } from '../engine/funcs.ts';
import { ANY, INT, sliceOf, STRING } from '../engine/types.ts';
import { type GoMap, stringSlice, type Value } from '../engine/values.ts';
import { KV, labelEntries, labelMap, PairsMap, sortedEntries } from '../values/label-values.ts';
import { inputOf, labelsOfAlerts, type TemplateInput } from '../values/notification-data.ts';

/** Helpers of the default email; not meant for user templates. */
export function emailFunctions(): FuncMap {
  return {
    tocsinText: func([STRING], neutralizeBidi, STRING),
    tocsinLocationNames: func([KV, KV, INT], locationNames, sliceOf(STRING)),
    tocsinSeverity: func([ANY], highestSeverity, STRING),
    tocsinRunbookLink: func([KV], (kv: Value) => runbookLink(pairsOf(kv)) ?? '', STRING),
    tocsinSilenceLink: func([STRING, ANY, STRING], groupSilenceLink, STRING),
    tocsinSilenceFilter: func([KV], silenceFilter, STRING),
    tocsinFacts: func([ANY], factsOf, KV),
  };
}

/** What the default templates need beyond Alertmanager's template data. */
function factsOf(data: Value): Value {
  const { alerts = [], timeZone = 'UTC', unanswered = '' } = inputOf(data) ?? {};
  return labelMap([
    ['pageMessage', leadingPageMessage(alerts).toWellFormed()],
    ['summary', leadingSummary(alerts).toWellFormed()],
    ['timeZone', timeZone],
    ['unanswered', unanswered.toWellFormed()],
  ]);
}

/** The `summary` annotation of the most severe firing alert that has one, or else of a resolved alert. */
function leadingSummary(alerts: TemplateInput['alerts']): string {
  const firing = alerts.filter(({ status }) => status === 'firing');
  const summarized = (firing.length > 0 ? firing : alerts)
    .map(({ alert }) => alert)
    .filter(({ annotations }) => annotations.get('summary') !== '');
  const bySeverity = Map.groupBy(summarized, ({ labels }) => severityOf(labels));
  const [worst] = SEVERITIES.flatMap((severity) => bySeverity.get(severity)?.[0] ?? []);
  return worst?.annotations.get('summary') ?? '';
}

/** The names among `candidates` that best locate the alert with these `labels`. */
function locationNames(labels: Value, candidates: GoMap, limit: bigint): Value {
  const subject = subjectOf({ labels: pairsOf(labels), annotations: Pairs.empty });
  const isCandidate = (name: string): boolean => candidates.entries?.has(name) === true;
  return stringSlice(displayedLabels(subject, isCandidate, Number(limit)));
}

function highestSeverity(alerts: Value): string {
  const present = new Set(labelsOfAlerts(alerts).map((labels) => severityOf(pairsOf(labels))));
  return SEVERITIES.find((severity) => present.has(severity)) ?? 'none';
}

function groupSilenceLink(url: string, firing: Value, fingerprint: string): string {
  return silenceLinks(url, labelsOfAlerts(firing).map(pairsOf), fingerprint)[0] ?? '';
}

function silenceFilter(labels: Value): string {
  return matchersToString(
    sortedEntries(labels).map(([name, value]) => createMatcher('=', name, value)),
  );
}

function pairsOf(kv: Value): Pairs {
  if (kv instanceof PairsMap && isWellFormed(kv.pairs)) return kv.pairs;
  return Pairs.of(Object.fromEntries(labelEntries(kv)));
}

function isWellFormed({ names, values }: Pairs): boolean {
  return [...names, ...values].every((text) => text.isWellFormed());
}
