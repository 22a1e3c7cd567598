import { describe, expect, it } from '@jest/globals';
import { HOUR_MS } from '../../base/duration.ts';
import { History } from '../../history/history.ts';
import { memoryHistory } from '../../history/memory-history.ts';
import { did, EVERY_AUDIT } from '../../history/testing/events.ts';
import { faultyHistory } from '../../history/testing/faulty-history.ts';
import { Silences } from '../../muting/silences/silences.ts';
import { Acknowledgements } from '../../on-call/acknowledgements/acknowledgements.ts';
import { type StorageFault, StorageFaults } from '../../state/testing/storage-faults.ts';
import { stopApplication } from '../lifecycle.ts';
import { Engine } from '../testing/engine.ts';

const MAIN = `
route: { receiver: chat, group_wait: 1s, group_interval: 5s }
receivers: [{ name: chat, webhook_configs: [{ url: http://chat }] }]
`;
const FAULTS: readonly StorageFault[] = [
  { kind: 'full' },
  { kind: 'read-only' },
  { kind: 'slow', delayMs: 5000 },
  { kind: 'hung' },
];

/** A server whose state and history have the same faults. */
async function start(): Promise<{
  engine: Engine;
  fail: (fault?: StorageFault) => void;
  historyFaults: StorageFaults;
}> {
  const faults = new StorageFaults();
  const engine = await Engine.start({ main: MAIN, extensions: '' }, '2026-03-02T02:00:00Z', {
    history: (clock) => faultyHistory(memoryHistory(clock), faults, clock),
  });
  const fail = (fault?: StorageFault): void => {
    faults.set(fault);
    engine.disk.faults.set(fault);
  };
  return { engine, fail, historyFaults: faults };
}

async function durationOf({ clock }: Engine, work: Promise<unknown>): Promise<number> {
  const startMs = clock.monotonic();
  const ended = work.then(() => clock.monotonic() - startMs);
  await clock.advance(60_000);
  return ended;
}

describe.each(FAULTS)('on a $kind disk', (fault) => {
  it('a group keeps notifying on time', async () => {
    const { engine, fail } = await start();
    fail(fault);
    engine.fire('A');
    await engine.until('02:00:02');
    engine.fire('B');
    await engine.until('02:00:07');
    engine.resolve('A');
    await engine.until('02:00:12');
    expect(engine.notified).toEqual(['02:00:01 chat A', '02:00:06 chat A B', '02:00:11 chat -A B']);
  });

  it('actions take effect without a wait, and survive a crash after the recovery', async () => {
    const { engine, fail } = await start();
    engine.fire('A');
    await engine.until('02:00:02');
    fail(fault);
    // The idle commit reveals the fault.
    await engine.until('02:01:10');
    await engine.silence('alertname', 'Noise', HOUR_MS);
    await engine.acknowledge('A');
    engine.fire('Noise');
    await engine.until('02:10:00');
    expect(engine.notified).toEqual(['02:00:01 chat A']);
    fail();
    await engine.until('02:10:06');
    const { app } = await engine.crash();
    expect([app.get(Silences).size, app.get(Acknowledgements).size]).toEqual([1, 1]);
  });

  it('only the first audit log entry waits, and all are written after the recovery', async () => {
    const { engine, fail } = await start();
    const history = engine.app.get(History);
    const record = (): Promise<void> => history.audited(did('ack', engine.clock.now()));
    fail(fault);
    expect(await durationOf(engine, record())).toBeLessThanOrEqual(2000);
    expect(await durationOf(engine, record())).toBe(0);
    fail();
    await engine.clock.advance(70_000);
    const { rows } = await engine.settle(history.audit(EVERY_AUDIT));
    expect([rows.length, history.problem]).toEqual([2, undefined]);
  });

  it('shutdown takes at most ten seconds, and reports unsaved changes', async () => {
    const { engine, fail } = await start();
    fail(fault);
    const shutdown = stopApplication(engine.app);
    expect(await durationOf(engine, shutdown)).toBeLessThanOrEqual(10_000);
    const outcomes: Record<string, string> = { slow: 'saved', hung: 'blocked' };
    expect(await shutdown).toBe(outcomes[fault.kind] ?? 'unsaved');
  });
});

it('history queries fail on a hung disk, after the first one immediately', async () => {
  const { engine, fail } = await start();
  const history = engine.app.get(History);
  const query = (): Promise<void> =>
    expect(history.audit(EVERY_AUDIT)).rejects.toThrow('timed out');
  fail({ kind: 'hung' });
  expect(await durationOf(engine, query())).toBeLessThanOrEqual(10_500);
  expect(await durationOf(engine, query())).toBeLessThanOrEqual(500);
  fail();
  await engine.clock.advance(1000);
  expect(await engine.settle(history.audit(EVERY_AUDIT))).toMatchObject({ rows: [] });
});

it('a crash while the history is failing leaves a gap from the start of the failure', async () => {
  const { engine, historyFaults } = await start();
  engine.fire('A');
  await engine.until('02:10:00');
  historyFaults.set({ kind: 'read-only' });
  engine.fire('B');
  await engine.until('02:30:00');
  historyFaults.set(undefined);
  const next = await engine.crash();
  const gaps = await next.settle(next.app.get(History).gaps(0));
  expect(gaps.find(({ reason }) => reason === 'crash')).toMatchObject({
    fromMs: Date.parse('2026-03-02T02:09:01Z'),
    toMs: Date.parse('2026-03-02T02:30:00Z'),
  });
});
