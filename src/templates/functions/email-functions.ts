import { displayedEndOf, displayedStartOf } from '../../alerts/alert.ts';
import { runbookLink, silenceLinks } from '../../alerts/message-links.ts';
import { SEVERITIES, severityOf } from '../../alerts/severity.ts';
import { leadingPageMessage } from '../../alerts/sources/manual-page.ts';
import {
  byUrgency,
  leadingAlerts,
  mostUrgent,
  type NotifiedAlerts,
  stateOf,
} from '../../alerts/urgency.ts';
import { neutralizeBidi } from '../../base/encoding/bidi.ts';
import { UTC } from '../../base/zones/location.ts';
import { displayedLabels, subjectOf } from '../../labels/alert-subject.ts';
import { createMatcher, matchersToString } from '../../labels/matchers/matcher.ts';
import { Pairs } from '../../labels/pairs.ts';
import { func, type FuncMap } from '../engine/funcs.ts';
import { ANY, INT, mapOf, sliceOf, STRING } from '../engine/types.ts';
import { GoMap, GoSlice, stringSlice, type Value } from '../engine/values.ts';
import { GoTime } from '../time/go-time.ts';
import { KV, labelEntries, labelMap, PairsMap, sortedEntries } from '../values/label-values.ts';
import { inputOf, labelsOfAlerts, listedAlertsOf } from '../values/notification-data.ts';
import type { TimeValues } from '../values/time-values.ts';

const ROW = mapOf(STRING, ANY);
const ROWS = sliceOf(ROW);

/** Helpers of the default email; not meant for user templates. */
export function emailFunctions(times: TimeValues): FuncMap {
  return {
    tocsinText: func([STRING], neutralizeBidi, STRING),
    tocsinLocationNames: func([KV, KV, INT], locationNames, sliceOf(STRING)),
    tocsinSeverity: func([ANY], highestSeverity, STRING),
    tocsinRunbookLink: func([KV], (kv: Value) => runbookLink(pairsOf(kv)) ?? '', STRING),
    tocsinSilenceLink: func([STRING, ANY, STRING], groupSilenceLink, STRING),
    tocsinSilenceFilter: func([KV], silenceFilter, STRING),
    tocsinFacts: func([ANY], factsOf, KV),
    tocsinRows: func(
      [ANY, STRING],
      (data: Value, status: string) => rowsOf(times, data, status),
      ROWS,
    ),
  };
}

/** What the default templates need beyond Alertmanager's template data. */
function factsOf(data: Value): Value {
  const { alerts = [], acknowledged, timeZone = 'UTC', unanswered = '' } = inputOf(data) ?? {};
  const { size = 0 } = acknowledged ?? {};
  return labelMap([
    ['acknowledged', size === 0 ? '' : String(size)],
    ['pageMessage', leadingPageMessage({ alerts, acknowledged }).toWellFormed()],
    ['summary', leadingSummary({ alerts, acknowledged }).toWellFormed()],
    ['timeZone', timeZone],
    ['unanswered', unanswered.toWellFormed()],
  ]);
}

/** The first `summary` annotation among the alerts that the message is about. */
function leadingSummary(group: NotifiedAlerts): string {
  const alerts = leadingAlerts(group).filter(
    ({ alert }) => alert.annotations.get('summary') !== '',
  );
  return alerts.length === 0 ? '' : mostUrgent({ alerts }).alert.annotations.get('summary');
}

/**
 * The alerts in `.Alerts` with this status, most urgent first. Each row has the `alert`, whether it is `acknowledged`, and
 * the `start` and `end` that the web UI shows. Data from a file has no notification, so it keeps its order and times.
 */
function rowsOf(times: TimeValues, data: Value, status: string): Value {
  const listed = listedAlertsOf(data).filter(({ fields }) => fields['Status'] === status);
  const input = inputOf(data);
  const row = (alert: Value, acknowledged: boolean, start: Value, end: Value): Value =>
    new GoMap(ROW, new Map(Object.entries({ alert, acknowledged, start, end })));
  if (input === undefined)
    return new GoSlice(
      ROWS,
      listed.map((each) => row(each, false, each.fields['StartsAt'], each.fields['EndsAt'])),
    );
  const byFingerprint = new Map(listed.map((each) => [each.fields['Fingerprint'], each]));
  const alerts = input.alerts.filter(({ alert }) => byFingerprint.has(alert.labels.fingerprint));
  const timeAt = (ms: number): Value => times.of(GoTime.ofMillis(Math.floor(ms), 0, UTC));
  const rows = byUrgency({ alerts, acknowledged: input.acknowledged }).map((each) =>
    row(
      byFingerprint.get(each.alert.labels.fingerprint),
      stateOf(each, input) === 'acknowledged',
      timeAt(displayedStartOf(each.alert)),
      timeAt(displayedEndOf(each.alert)),
    ),
  );
  return new GoSlice(ROWS, rows);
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
