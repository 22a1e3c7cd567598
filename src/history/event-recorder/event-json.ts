import { type Alert, alertName, isResolvedAt, ZERO_TIME_MS } from '../../alerts/alert.ts';
import { forEachInSteps, type Steps } from '../../base/time-slices.ts';
import type { InhibitRuleConfig } from '../../muting/inhibition/schema.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import { formatMatcher, type MatchOperator } from '../../labels/matchers/matcher.ts';
import { Pairs } from '../../labels/pairs.ts';
import type { FlushedAlert, NotificationReason } from '../../notify/notifier.ts';
import { groupKeyHash } from '../../receivers/payload/group-key-hash.ts';
import type { MatcherRecord, SilenceRecord } from '../../state/records/records.ts';
import type { EventData, EventGroup, RecordedEvent, SentNotification } from './event.ts';
import {
  duration,
  type Fields,
  list,
  long,
  message,
  stringMap,
  text,
  timestamp,
  timestampOfNs,
} from './proto-json.ts';

/**
 * Encodes an event as Alertmanager does: the protobuf JSON of its `events/v2` schema, without default values. Runs in
 * steps, because a notification may have thousands of alerts. `instance` is the host name.
 */
export function* eventJson(event: RecordedEvent, instance: string): Steps<string> {
  const { data, atMs, clusterPosition } = event;
  const name = data.kind.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase());
  return message({
    '@timestamp': timestamp(atMs),
    instance: text(instance),
    data: message({ [name]: message(yield* dataFields(data, atMs)) }),
    clusterPosition: clusterPosition === 0 ? undefined : String(clusterPosition),
  });
}

function* dataFields(data: EventData, atMs: number): Steps<Fields> {
  switch (data.kind) {
    case 'alertmanager_startup_event':
      return { version: text(data.version), buildContext: text(data.buildContext) };
    case 'alertmanager_shutdown_event':
      return {};
    case 'alert_created':
      return { alert: alertJson(data.alert, isResolvedAt(data.alert, atMs)) };
    case 'alert_grouped':
    case 'alert_resolved':
      return {
        alert: groupedAlert(data.alert, isResolvedAt(data.alert, atMs)),
        groupInfo: message(groupFields(data.group)),
      };
    case 'notification':
      return yield* notificationFields(data.notification);
    case 'silence_created':
    case 'silence_updated':
      return { silence: silenceJson(data.silence) };
    case 'silence_muted_alert':
      return { silence: silenceJson(data.silence), mutedAlert: mutedAlert(data.labels) };
    case 'inhibition_muted_alert':
      return {
        inhibitRules: list(data.rule === undefined ? [] : [ruleJson(data.rule)]),
        mutedAlert: mutedAlert(data.labels),
        inhibitingFingerprints: list([`"${decimal(data.source)}"`]),
      };
  }
}

const REASONS: Readonly<Record<NotificationReason, string | undefined>> = {
  'first notification': 'FIRST_NOTIFICATION',
  'new alerts added': 'NEW_ALERTS_IN_GROUP',
  'some alerts resolved': 'NEW_RESOLVED_ALERTS',
  'all alerts resolved': 'ALL_ALERTS_RESOLVED',
  'repeat interval elapsed': 'REPEAT_INTERVAL_ELAPSED',
  unknown: undefined,
};

function* notificationFields(sent: SentNotification): Steps<Fields> {
  const { group, reason, index, unmuted, muted } = sent;
  const alerts: string[] = [];
  yield* forEachInSteps([...unmuted, ...muted], ({ alert, status }) => {
    // Firing alerts are reported without their expected end time.
    const shown = status === 'firing' ? { ...alert, ...NO_END } : alert;
    alerts.push(groupedAlert(shown, status === 'resolved'));
  });
  yield;
  const reasonName = REASONS[reason];
  return {
    alerts: list(alerts),
    firingAlerts: references(unmuted.filter(({ status }) => status === 'firing')),
    resolvedAlerts: references(unmuted.filter(({ status }) => status === 'resolved')),
    mutedAlerts: references(muted),
    groupInfo: message({
      ...groupFields(group),
      matchers: list(group.route.matchers.map(matcherJson)),
      groupUuid: text(sent.groupUuid),
    }),
    repeatInterval: duration(group.route.options.repeatIntervalMs),
    reason: reasonName && `"NOTIFY_REASON_${reasonName}"`,
    flushId: long(sent.flush),
    integration: message({ name: text(sent.integration), index: long(index) }),
  };
}

const NO_END = { endsAtMs: ZERO_TIME_MS, endsAtDetail: undefined } as const;

function groupFields({ route, labels }: EventGroup): Fields {
  const groupKey = route.groupKey(labels);
  return {
    groupKey: text(groupKey),
    groupLabels: stringMap(labels),
    groupId: text(groupKeyHash({ groupKey })),
    receiverName: text(route.options.receiver),
  };
}

function references(alerts: readonly FlushedAlert[]): string | undefined {
  return list(alerts.map(({ alert }) => message({ fingerprint: fingerprintJson(alert.labels) })));
}

function groupedAlert(alert: Alert, resolved: boolean): string {
  return message({
    fingerprint: fingerprintJson(alert.labels),
    details: alertJson(alert, resolved),
  });
}

function alertJson(alert: Alert, resolved: boolean): string {
  const { labels, annotations, startsAtMs, startsAtDetail, endsAtMs, endsAtDetail } = alert;
  return message({
    fingerprint: fingerprintJson(labels),
    name: text(alertName(alert)),
    labels: stringMap(labels),
    annotations: stringMap(annotations),
    startsAt: timestamp(startsAtMs, startsAtDetail?.nanos),
    endsAt: timestamp(endsAtMs, endsAtDetail?.nanos),
    resolved: resolved ? 'true' : undefined,
  });
}

function mutedAlert(labels: LabelSet): string {
  return message({ labels: stringMap(labels), fingerprint: fingerprintJson(labels) });
}

function fingerprintJson(labels: LabelSet): string | undefined {
  return long(decimal(labels.fingerprint));
}

function decimal(fingerprint: string): bigint {
  return BigInt(`0x${fingerprint}`);
}

const MATCHER_TYPES: Readonly<Record<MatchOperator, string>> = {
  '=': 'EQUAL',
  '=~': 'REGEXP',
  '!=': 'NOT_EQUAL',
  '!~': 'NOT_REGEXP',
};

function matcherJson(matcher: MatcherRecord): string {
  return message({
    type: `"TYPE_${MATCHER_TYPES[matcher.operator]}"`,
    name: text(matcher.name),
    pattern: text(matcher.value),
    rendered: text(formatMatcher(matcher)),
  });
}

function silenceJson(silence: SilenceRecord): string {
  const sets = silence.matcherSets.map((matchers) => list(matchers.map(matcherJson)));
  return message({
    id: text(silence.id),
    matchers: sets[0],
    annotations: stringMap(Pairs.of(silence.annotations)),
    startsAt: timestampOfNs(silence.startsAtNs),
    endsAt: timestampOfNs(silence.endsAtNs),
    updatedAt: timestampOfNs(silence.updatedAtNs),
    createdBy: text(silence.createdBy),
    comment: text(silence.comment),
    matcherSets: list(sets.map((matchers) => message({ matchers }))),
  });
}

function ruleJson({ name, sourceMatchers, targetMatchers, equal }: InhibitRuleConfig): string {
  return message({
    sourceMatchers: list(sourceMatchers.map(matcherJson)),
    targetMatchers: list(targetMatchers.map(matcherJson)),
    equalLabels: list([...new Set(equal)].sort().map((label) => JSON.stringify(label))),
    name: text(name),
  });
}
