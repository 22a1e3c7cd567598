import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import type { Alert } from '../alerts/alert.ts';
import type { AlertStore } from '../alerts/alert-store.ts';
import { AlertBuilder } from '../alerts/testing/builders.ts';
import { ManualClock } from '../base/testing/manual-clock.ts';
import { Pairs } from '../labels/pairs.ts';
import type { Flush, IntegrationOutcome } from '../notify/flush.ts';
import type { FlushDetail } from './flush-event.ts';
import type { History } from './history.ts';
import { createHistory } from './testing/create-history.ts';
import { openFile, type TestStore } from './testing/engines.ts';
import { EVERY_FIRING, EVERY_FLUSH, fires } from './testing/events.ts';

const limits = { retentionMs: Infinity, maxBytes: 2 ** 30, maxFlushes: 1000 };

const clear = (): void => undefined;
const STORE = { subscribe: () => clear, onCollected: () => clear };

let opened: TestStore;
let clock: ManualClock;
let history: History;
beforeEach(async () => {
  opened = await openFile(limits);
  clock = new ManualClock();
  const { store } = opened;
  history = createHistory(store, limits, clock);
});
afterEach(async () => {
  await history.stop();
  await opened.remove();
});

const flushOf = (groupKey: string): Flush => ({
  nowMs: clock.now(),
  timeoutMs: 1000,
  groupKey,
  alerts: [],
  groupLabels: Pairs.empty,
  routeLabels: Pairs.empty,
  route: {
    id: '{}',
    receiver: 'r',
    repeatIntervalMs: 1000,
    muteTimeIntervals: [],
    activeTimeIntervals: [],
  },
});

it('records at startup only the resolutions lost in a crash', async () => {
  const now = clock.now();
  await opened.store.append([[fires(1, now - 500), fires(2, now - 400), fires(3, now - 300)]]);
  const builder = new AlertBuilder(now - 500);
  const alerts: readonly Alert[] = [
    builder.alert({ labels: { alertname: 'A1' } }),
    builder.alert({ labels: { alertname: 'A2' }, endsAtMs: now - 50 }),
  ];
  const held = ({ alertname = '' }): Alert | undefined =>
    alerts.find(({ labels }) => labels.toRecord()['alertname'] === alertname);
  history.follow(STORE, held);
  await history.endMissed(now - 100);
  const { rows } = await history.firings(EVERY_FIRING);
  expect(rows.map(({ startsMs, endsMs }) => [startsMs - now, endsMs && endsMs - now])).toEqual([
    [-300, -100],
    [-400, -50],
    [-500, undefined],
  ]);
});

it('records an alert once in a new store, however often it is flushed', async () => {
  const alert = new AlertBuilder(clock.now()).alert({ labels: { alertname: 'A1' } });
  const flush = { ...flushOf('group'), alerts: [{ alert, status: 'firing' as const }] };
  const report = { nowMs: flush.nowMs, success: true, muted: [], integrations: [] };
  const toText = jest.spyOn(alert.labels, 'toText');
  for (let i = 0; i < 3; i++) {
    history.record(flush, report, clock.now());
    await history.firings(EVERY_FIRING);
  }
  expect(toText).toHaveBeenCalledTimes(1);
});

it('gives flushes with the same set of alert names the same hash', async () => {
  const builder = new AlertBuilder(clock.now());
  const report = { nowMs: clock.now(), success: true, muted: [], integrations: [] };
  const groups = [['Pod', 'Pod'], ['Pod'], ['Pod', 'Database'], ['Database', 'Pod']];
  for (const [group, names] of groups.entries()) {
    const alerts = names.map((alertname, i) => ({
      alert: builder.alert({ labels: { alertname, instance: `${group}.${i}` } }),
      status: 'firing' as const,
    }));
    history.record({ ...flushOf(`${group}`), alerts }, report, clock.now());
  }
  const { rows } = await history.flushes(EVERY_FLUSH);
  const hashes = rows.map(({ detail }) => (JSON.parse(detail) as FlushDetail).namesHash);
  expect(hashes.map((hash) => hashes.indexOf(hash))).toEqual([0, 0, 2, 2]);
});

it('keeps the end of a restored alert that resolves during its first flush', async () => {
  const alert = new AlertBuilder(clock.now() - 500).alert({ labels: { alertname: 'A1' } });
  const resolved = { ...alert, endsAtMs: clock.now(), updatedAtMs: clock.now() };
  const subscribe: AlertStore['subscribe'] = (_, listener) => {
    listener([resolved], [alert], 'sender');
    return clear;
  };
  history.follow({ ...STORE, subscribe }, () => resolved);
  const flush = { ...flushOf('group'), alerts: [{ alert, status: 'firing' as const }] };
  history.record(
    flush,
    { nowMs: flush.nowMs, success: true, muted: [], integrations: [] },
    clock.now(),
  );
  const { rows } = await history.firings(EVERY_FIRING);
  expect(rows.map(({ endsMs }) => endsMs)).toEqual([resolved.endsAtMs]);
});

describe('with a store shared by replicas', () => {
  const position = {
    name: 'B',
    isFirst: (key: string) => key === 'own',
    isInformed: () => false,
    onPeerFailed: () => undefined,
  };
  const integration = { integration: 'mail', index: 0 };
  const sent: IntegrationOutcome = {
    ...integration,
    kind: 'sent',
    reason: 'first notification',
    attempts: 1,
    finishedAtMs: 5,
  };
  const record = (groupKey: string, outcome: IntegrationOutcome): void => {
    const report = { nowMs: clock.now(), success: true, muted: [], integrations: [outcome] };
    history.record(flushOf(groupKey), report, clock.now());
  };

  it('records its own notifications, and uneventful flushes only if it is first in order', async () => {
    history.follow(STORE, () => undefined, position);
    const quiet = { ...integration, kind: 'skipped', reason: 'none' } as const;
    record('own', quiet);
    record('other', quiet);
    record('other', sent);
    const { rows } = await history.flushes(EVERY_FLUSH);
    expect(rows.map(({ detail }) => JSON.parse(detail) as unknown)).toMatchObject([
      { groupKey: 'other', replica: 'B', integrations: [{ kind: 'sent' }] },
      { groupKey: 'own', integrations: [{ kind: 'skipped' }] },
    ]);
  });

  it('waits for resends after startup before recording alerts as resolved', async () => {
    const now = clock.now();
    await opened.store.append([[fires(1, now - 500)]]);
    history.follow(STORE, () => undefined, position);
    await history.endMissed(now);
    const end = async (): Promise<number | undefined> =>
      (await history.firings(EVERY_FIRING)).rows[0]?.endsMs;
    await clock.advance(300_000);
    expect(await end()).toBeUndefined();
    await clock.advance(300_000);
    const result = await opened.store.firings(EVERY_FIRING);
    expect(result.rows).toHaveLength(1);
    expect(await end()).toBe(now);
  });
});
