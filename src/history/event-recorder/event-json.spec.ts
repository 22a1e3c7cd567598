import { describe, expect, it } from '@jest/globals';
import { readFileSync } from 'node:fs';
import type { Alert } from '../../alerts/alert.ts';
import { AlertBuilder } from '../../alerts/testing/builders.ts';
import { parseAlertTime } from '../../base/time/time-format.ts';
import { finish } from '../../base/time-slices.ts';
import { createMatcher } from '../../labels/matchers/matcher.ts';
import type { Integration } from '../../notify/notifier.ts';
import type { Flush, FlushReport, MutedRecord } from '../../notify/flush.ts';
import type { SilenceRecord } from '../../state/records/records.ts';
import { msToNs } from '../../state/records/records.ts';
import { RouteTree } from '../../routing/tree/route.ts';
import { aRoute } from '../../routing/tree/testing/builders.ts';
import type { EventData, EventGroup } from './event.ts';
import { eventJson } from './event-json.ts';
import { FlushTrace } from '../../notify/flush-trace.ts';
import { FlushEvents } from './flush-events.ts';

/** Events recorded from Alertmanager 0.35.1, with `@timestamp` truncated to milliseconds and another host name. */
const golden = readFileSync(new URL('events-golden.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as unknown);

/** A time in the hour of the recording, as minutes and seconds. */
function at(time: string): number {
  return Date.parse(`2027-01-09T23:${time}Z`);
}

function written(data: EventData, atMs: number, clusterPosition = 0): unknown {
  return JSON.parse(finish(eventJson({ atMs, clusterPosition, data }, 'am-0')));
}

const build = new AlertBuilder(at('09:54.083'));
const receivedUntil = {
  endsAtMs: at('14:59.228'),
  endsAtDetail: { nanos: 592_980, offsetMinutes: 0 },
};
const critical = build.alert({
  ...receivedUntil,
  labels: { alertname: 'HighLoad', severity: 'critical', cluster: 'a' },
  annotations: { summary: 'x <b> "é"\n&' },
});
const warning = build.alert({
  ...receivedUntil,
  labels: { alertname: 'HighLoad', severity: 'warning', cluster: 'a' },
});
const diskStart = parseAlertTime('2026-01-01T00:00:00.123456789+02:00');
const disk = build.alert({
  labels: { alertname: 'Disk', team: 'db', cluster: 'b' },
  startsAtMs: diskStart?.ms ?? 0,
  startsAtDetail: diskStart?.detail,
  endsAtMs: at('10:00.784'),
});
const noise = build.alert({ labels: { alertname: 'Noise', cluster: 'b' } });
const setAtNs = msToNs(at('09:59.043')) + 599_924n;
const silence: SilenceRecord = {
  id: '96d67a54-de70-4aac-9e9b-348fe4a8445e',
  matcherSets: [
    [
      { operator: '=~', name: 'alertname', value: 'No.*' },
      { operator: '!=', name: 'x', value: 'y' },
    ],
  ],
  startsAtNs: setAtNs,
  endsAtNs: msToNs(Date.parse('2027-01-10T00:09:58.869Z')),
  updatedAtNs: setAtNs,
  createdBy: 'me',
  comment: 'c',
  annotations: { ticket: 'OPS-1', empty: '' },
  expiresAtNs: 0n,
};
const rule = {
  name: 'critical first',
  sourceMatchers: [createMatcher('=', 'severity', 'critical')],
  targetMatchers: [createMatcher('=~', 'severity', 'warn.*')],
  equal: ['zone', 'cluster'],
};
const tree = new RouteTree(
  aRoute({
    receiver: 'all',
    groupBy: ['alertname'],
    repeatIntervalMs: 3_600_000,
    routes: [{ receiver: 'db', match: ['team="db"'] }],
  }),
);

function groupOf({ labels }: Alert): EventGroup {
  const [route = tree.root] = tree.match(labels);
  return { route, labels: route.groupLabels(labels) };
}

describe('eventJson matches Alertmanager', () => {
  const kinds: readonly [line: number, atMs: number, data: EventData][] = [
    [
      0,
      at('09:58.475'),
      {
        kind: 'alertmanager_startup_event',
        version: '0.35.1',
        buildContext: '(go=go1.27.5, platform=linux/amd64, user=, date=, tags=unknown)',
      },
    ],
    [1, at('09:59.043'), { kind: 'silence_created', silence }],
    [2, at('09:59.228'), { kind: 'alert_created', alert: critical }],
    [3, at('09:59.228'), { kind: 'alert_grouped', alert: warning, group: groupOf(warning) }],
    [
      7,
      at('10:00.932'),
      {
        kind: 'silence_updated',
        silence: {
          ...silence,
          startsAtNs: msToNs(at('09:59.043')),
          endsAtNs: msToNs(Date.parse('2027-01-10T01:10:00.878Z')),
          updatedAtNs: msToNs(at('10:00.932')) + 481_704n,
        },
      },
    ],
    [10, at('10:04.272'), { kind: 'alertmanager_shutdown_event' }],
  ];
  for (const [line, atMs, data] of kinds)
    it(data.kind, () => {
      expect(written(data, atMs)).toEqual(golden[line]);
    });

  it('includes a non-zero cluster position', () => {
    expect(written({ kind: 'alertmanager_shutdown_event' }, 0, 2)).toMatchObject({
      clusterPosition: 2,
    });
  });
});

const webhook: Integration = {
  name: 'webhook',
  type: 'webhook',
  index: 0,
  receiver: 'all',
  sendResolved: true,
  notifier: { notify: () => Promise.resolve({ kind: 'sent' }) },
};

/** A flush in which the alerts named in `resolved` are resolved. */
function flushOf(alerts: readonly Alert[], nowMs: number, resolved: readonly Alert[] = []): Flush {
  const [first = noise] = alerts;
  const { route, labels } = groupOf(first);
  return {
    nowMs,
    timeoutMs: 1,
    groupKey: route.groupKey(labels),
    groupLabels: labels,
    routeLabels: labels,
    route: {
      id: route.id,
      receiver: route.options.receiver,
      repeatIntervalMs: 1,
      muteTimeIntervals: [],
      activeTimeIntervals: [],
    },
    alerts: alerts.map((alert) => ({
      alert,
      status: resolved.includes(alert) ? 'resolved' : 'firing',
    })),
  };
}

function sentAt(
  finishedAtMs: number,
  reason: 'first notification' | 'new alerts added',
): FlushReport['integrations'][number] {
  return { integration: 'webhook', index: 0, kind: 'sent', attempts: 1, reason, finishedAtMs };
}

describe('FlushEvents', () => {
  let events: [data: EventData, atMs: number][];
  let flushes: FlushEvents;
  const record = (flush: Flush, report: Partial<FlushReport>): void => {
    const { nowMs } = flush;
    flushes.record(flush, { nowMs, success: false, muted: [], integrations: [], ...report });
  };
  const lines = (): unknown[] => events.map(([data, atMs]) => written(data, atMs));

  function open(): void {
    events = [];
    flushes = new FlushEvents({
      routes: tree.routes,
      ruleFor: () => rule,
      silence: (id) => (id === silence.id ? silence : undefined),
      record: (data, atMs = at('10:02.344')) => void events.push([data, atMs]),
      newId: () => '3817295c-5ab2-4356-972c-722ca117c1d2',
    });
  }

  it('records silenced alerts', () => {
    open();
    const muted: MutedRecord = {
      labels: noise.labels,
      by: 'silence',
      ids: [silence.id],
      alerts: 1,
    };
    record(flushOf([noise], at('09:59.228')), { muted: [muted], success: true });
    expect(lines()).toEqual([golden[4]]);
  });

  it('records inhibited alerts and sent notifications', () => {
    open();
    const { labels } = warning;
    const inhibited: MutedRecord = {
      labels,
      by: 'inhibition',
      ids: [critical.labels.fingerprint],
      alerts: 1,
    };
    record(flushOf([critical, warning], at('09:59.264')), {
      muted: [inhibited],
      integrations: [sentAt(at('09:59.532'), 'first notification')],
    });
    expect(lines()).toEqual([golden[5], golden[6]]);

    events = [];
    const over = { ...critical, endsAtMs: at('10:00.784'), endsAtDetail: undefined };
    record(flushOf([over, warning], at('10:02.264'), [over]), {
      integrations: [sentAt(at('10:02.308'), 'new alerts added')],
    });
    expect(lines()).toEqual([golden[9]]);
  });

  it('records resolved alerts after their notification', () => {
    open();
    record(flushOf([disk], at('10:02.264'), [disk]), { success: true });
    expect(lines()).toEqual([golden[8]]);
  });

  it('lists the alerts that were not sent, and the others with the status that was sent', () => {
    open();
    const trace = new FlushTrace();
    trace.attempted(webhook, [{ alert: warning, status: 'resolved' }], { kind: 'sent' }, 0);
    record(
      { ...flushOf([critical, warning], at('10:02.264'), [critical]), trace },
      {
        muted: [{ labels: warning.labels, by: 'silence', ids: [], alerts: 1 }],
        integrations: [sentAt(at('10:02.308'), 'first notification')],
      },
    );
    const unmuted = [critical, warning].map((alert) => ({ alert, status: 'resolved' }));
    expect(events.map(([data]) => data)).toMatchObject([{ notification: { unmuted, muted: [] } }]);
  });

  it('restarts flush numbering after a group resolves', () => {
    open();
    const flush = (resolved: readonly Alert[]): void =>
      record(flushOf([critical], at('10:02.264'), resolved), {
        success: true,
        integrations: [sentAt(at('10:02.308'), 'first notification')],
      });
    flush([]);
    flush([critical]);
    flush([]);
    const sent = events.flatMap(([data]) => (data.kind === 'notification' ? [data] : []));
    expect(sent.map(({ notification }) => notification.flush)).toEqual([1, 2, 1]);
  });
});
