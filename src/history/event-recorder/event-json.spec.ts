import { beforeAll, describe, expect, it } from '@jest/globals';
import { readFileSync } from 'node:fs';
import type { Alert } from '../../alerts/alert.ts';
import { AlertBuilder } from '../../alerts/testing/builders.ts';
import { parseAlertTime } from '../../base/time/time-format.ts';
import { finish } from '../../base/time-slices.ts';
import { createAlertHash } from '../../labels/alert-hash.ts';
import { createMatcher } from '../../labels/matchers/matcher.ts';
import type { Integration } from '../../notify/notifier.ts';
import type { Flush, FlushReport, MutedRecord } from '../../notify/flush.ts';
import type { SilenceRecord } from '../../state/records/records.ts';
import { msToNs } from '../../state/records/records.ts';
import { RouteTree } from '../../routing/tree/route.ts';
import { aRoute } from '../../routing/tree/testing/builders.ts';
import type { EventData, EventGroup } from './event.ts';
import { eventJson, type EventOrigin } from './event-json.ts';
import { FlushTrace } from '../../notify/flush-trace.ts';
import { FlushEvents } from './flush-events.ts';

/** Events recorded from Alertmanager 0.34, with timestamps truncated to milliseconds. */
const golden = readFileSync(new URL('events-golden.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as unknown);

/** A time on the day of the recording. The hour defaults to 19. */
function at(time: string): number {
  return Date.parse(`2026-12-19T${time.length < 10 ? `19:${time}` : time}Z`);
}

let origin: EventOrigin;
beforeAll(async () => {
  origin = { instance: 'am-0', hash: await createAlertHash() };
});

function written(data: EventData, atMs: number, clusterPosition = 0): unknown {
  return JSON.parse(finish(eventJson({ atMs, clusterPosition, data }, origin)));
}

const build = new AlertBuilder(at('02:15.100'));
const receivedUntil = {
  endsAtMs: at('07:20.454'),
  endsAtDetail: { nanos: 896_820, offsetMinutes: 0 },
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
  endsAtMs: at('02:22.010'),
});
const noise = build.alert({ labels: { alertname: 'Noise', cluster: 'b' } });
const setAtNs = msToNs(at('02:20.137')) + 804_214n;
const silence: SilenceRecord = {
  id: 'cb93a463-1c5f-4c14-93a2-26822a701cd1',
  matcherSets: [
    [
      { operator: '=~', name: 'alertname', value: 'No.*' },
      { operator: '!=', name: 'x', value: 'y' },
    ],
  ],
  startsAtNs: setAtNs,
  endsAtNs: msToNs(at('20:02:20.100')),
  updatedAtNs: setAtNs,
  createdBy: 'me',
  comment: 'c',
  annotations: {},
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
      at('02:19.807'),
      {
        kind: 'alertmanager_startup_event',
        version: '',
        buildContext: '(go=go1.26.8, platform=linux/amd64, user=, date=, tags=unknown)',
      },
    ],
    [1, at('02:20.138'), { kind: 'silence_created', silence }],
    [2, at('02:20.454'), { kind: 'alert_created', alert: critical }],
    [3, at('02:20.455'), { kind: 'alert_grouped', alert: warning, group: groupOf(warning) }],
    [
      7,
      at('02:22.995'),
      {
        kind: 'silence_updated',
        silence: {
          ...silence,
          startsAtNs: msToNs(at('02:20.100')),
          endsAtNs: msToNs(at('21:02:22.989')),
          updatedAtNs: msToNs(at('02:22.995')) + 784_982n,
        },
      },
    ],
    [10, at('02:29.288'), { kind: 'alertmanager_shutdown_event' }],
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
      record: (data, atMs = at('02:23.456')) => void events.push([data, atMs]),
      newId: () => '22219ea2-6fbe-446d-a604-e7058c31587d',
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
    record(flushOf([noise], at('02:20.455')), { muted: [muted], success: true });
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
    record(flushOf([critical, warning], at('02:20.457')), {
      muted: [inhibited],
      integrations: [sentAt(at('02:20.515'), 'first notification')],
    });
    expect(lines()).toEqual([golden[5], golden[6]]);

    events = [];
    const over = { ...critical, endsAtMs: at('02:22.010'), endsAtDetail: undefined };
    record(flushOf([over, warning], at('02:23.450'), [over]), {
      integrations: [sentAt(at('02:23.464'), 'new alerts added')],
    });
    expect(lines()).toEqual([golden[9]]);
  });

  it('records resolved alerts after their notification', () => {
    open();
    record(flushOf([disk], at('02:23.450'), [disk]), { success: true });
    expect(lines()).toEqual([golden[8]]);
  });

  it('lists only the alerts that the integration was sent', () => {
    open();
    const trace = new FlushTrace();
    trace.attempted(webhook, [{ alert: warning, status: 'firing' }], { kind: 'sent' }, 0);
    record(
      { ...flushOf([critical, warning], at('02:23.450'), [critical]), trace },
      {
        integrations: [sentAt(at('02:23.464'), 'first notification')],
      },
    );
    expect(events.map(([data]) => data)).toMatchObject([
      { notification: { alerts: [{ alert: warning }], unmuted: [{}, {}] } },
    ]);
  });

  it('restarts flush numbering after a group resolves', () => {
    open();
    const flush = (resolved: readonly Alert[]): void =>
      record(flushOf([critical], at('02:23.450'), resolved), {
        success: true,
        integrations: [sentAt(at('02:23.464'), 'first notification')],
      });
    flush([]);
    flush([critical]);
    flush([]);
    const sent = events.flatMap(([data]) => (data.kind === 'notification' ? [data] : []));
    expect(sent.map(({ notification }) => notification.flush)).toEqual([1, 2, 1]);
  });
});
