import { mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Alert } from '../../src/alerts/alert.ts';
import { AlertBuilder } from '../../src/alerts/testing/builders.ts';
import type { HistoryResponse } from '../../src/contract/history.ts';
import type { Timeline } from '../../src/contract/timeline.ts';
import { NodeClock } from '../../src/base/node/node-clock.ts';
import { flushEvent } from '../../src/history/flush-event.ts';
import type { HistoryEvent } from '../../src/history/history-event.ts';
import { HistoryFile } from '../../src/history/sqlite/history-file.ts';
import { historyFile } from '../../src/history/sqlite/sqlite-history.ts';
import { Pairs } from '../../src/labels/pairs.ts';
import { FlushTrace } from '../../src/notify/flush-trace.ts';
import type { Integration } from '../../src/notify/notifier.ts';
import { groupKeyOf } from '../../src/routing/tree/route.ts';
import type { BenchServer } from './bench-server.ts';
import { expectEqual, median } from './checks.ts';
import type { Row } from './rows.ts';
import { type Stage, withServer } from './stages.ts';

const GROUPS = 100;
const FLUSHES_PER_GROUP = 3000;
export const FLUSHES = GROUPS * FLUSHES_PER_GROUP + 1;
const ALERTS_PER_GROUP = 10;
const INTERVAL_MS = 15 * 60_000;
const REQUESTS = 21;
/** The most flushes per group that a timeline reads. */
const READ_LIMIT = 500;

const ROW = {
  stage: 'timeline',
  unit: 'ms',
  digits: 1,
} as const;

export const TIMELINE_ROWS: readonly Row[] = [
  {
    ...ROW,
    id: 'briefTimeline',
    title: 'Timeline of an old alert, 300,000 flushes in the history',
  },
  { ...ROW, id: 'longTimeline', title: 'Timeline of an alert that is in 3,000 of them' },
];

const WEBHOOK: Integration = {
  name: 'webhook',
  type: 'webhook',
  index: 0,
  receiver: 'bench',
  sendResolved: true,
  notifier: { notify: () => Promise.resolve({ kind: 'sent' }) },
};

const builder = new AlertBuilder(0);

function alertOf(group: number, instance: number | string): Alert {
  return builder.alert({ labels: { alertname: `Rule${group}`, instance: `host-${instance}` } });
}

/** Is in every flush of its group. */
const LONG = alertOf(0, 0);
/** Is only in the first flush, so the query passes over all later ones. */
const BRIEF = alertOf(0, 'brief');

function sentFlush(alerts: readonly Alert[], atMs: number): HistoryEvent {
  const groupLabels = Pairs.of({ alertname: alerts[0]?.labels.get('alertname') ?? '' });
  const flushed = alerts.map((alert) => ({ alert, status: 'firing' }) as const);
  const trace = new FlushTrace();
  trace.attempted(WEBHOOK, flushed, { kind: 'sent' }, atMs);
  const route = {
    id: '{}',
    receiver: 'bench',
    repeatIntervalMs: 0,
    muteTimeIntervals: [],
    activeTimeIntervals: [],
  };
  const groupKey = groupKeyOf('{}', groupLabels);
  const flush = {
    nowMs: atMs,
    timeoutMs: 0,
    groupKey,
    groupLabels,
    routeLabels: Pairs.empty,
    route,
    alerts: flushed,
    trace,
  };
  const outcome = {
    integration: 'webhook',
    index: 0,
    reason: 'repeat interval elapsed',
    kind: 'sent',
    attempts: 1,
    finishedAtMs: atMs,
  } as const;
  return flushEvent(
    flush,
    { nowMs: atMs, success: true, muted: [], integrations: [outcome] },
    atMs,
  );
}

function firing({ labels }: Alert, startsMs: number, endsMs: number): readonly HistoryEvent[] {
  const { fingerprint } = labels;
  return [
    { kind: 'firing', fingerprint, labels: labels.toText(), annotations: '{}', url: '', startsMs },
    { kind: 'ended', fingerprint, endsMs },
  ];
}

export function fillHistory(storagePath: string): void {
  const path = historyFile(storagePath);
  mkdirSync(dirname(path), { recursive: true });
  const limits = { retentionMs: Infinity, maxBytes: Infinity, maxFlushes: Infinity };
  const file = new HistoryFile({ path, limits }, new NodeClock(), () => undefined);
  const append = (events: readonly HistoryEvent[]): void => {
    file.begin();
    file.add(events);
    file.append();
  };
  const groups = Array.from({ length: GROUPS }, (_, group) =>
    Array.from({ length: ALERTS_PER_GROUP }, (_, instance) => alertOf(group, instance)),
  );
  const endMs = Date.now();
  const startMs = endMs - FLUSHES_PER_GROUP * INTERVAL_MS;
  append(groups.flat().flatMap((alert) => firing(alert, startMs, endMs)));
  append([...firing(BRIEF, startMs, startMs + INTERVAL_MS), sentFlush([BRIEF], startMs)]);
  for (let round = 0; round < FLUSHES_PER_GROUP; round++)
    append(groups.map((alerts) => sentFlush(alerts, startMs + round * INTERVAL_MS)));
  file.close();
}

async function latencyMs(
  server: BenchServer,
  { labels }: Alert,
  notifications: number,
): Promise<number> {
  const times: number[] = [];
  for (let i = 0; i < REQUESTS; i++) {
    const { body, sentAt, doneAt } = await server.get(
      `/api/ext/v1/alerts/${labels.fingerprint}/timeline`,
    );
    const { events } = JSON.parse(body.toString()) as Timeline;
    expectEqual(
      'notifications',
      events.reduce((sum, { count = 0 }) => sum + count, 0),
      notifications,
    );
    times.push(doneAt - sentAt);
  }
  return median(times);
}

/** Measures how long the timeline of an alert takes to load from a large history. */
export const timeline: Stage = {
  id: 'timeline',
  run: async (context) => {
    if (context.program.name !== 'tocsin') return {};
    const timing = { groupWait: '1h', groupBy: ['alertname'], prepareStorage: fillHistory };
    return withServer(context, timing, async (server) => {
      const { body } = await server.get('/api/ext/v1/history?limit=1');
      const { kept } = JSON.parse(body.toString()) as HistoryResponse;
      expectEqual('flushes in the history', kept.flushes, FLUSHES);
      return {
        briefTimeline: await latencyMs(server, BRIEF, 1),
        longTimeline: await latencyMs(server, LONG, READ_LIMIT),
      };
    });
  },
};
