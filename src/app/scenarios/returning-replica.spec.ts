import { describe, expect, it } from '@jest/globals';
import { isResolvedAt } from '../../alerts/alert.ts';
import { HistoryStore } from '../../history/history-store.ts';
import { memoryHistory } from '../../history/memory-history.ts';
import { encodeHashes } from '../../notify/log/hash-list.ts';
import type { ReceiverData } from '../../notify/notifier.ts';
import { ChangeQueue } from '../../state/change-queue.ts';
import { msToNs } from '../../state/records/records.ts';
import { Engine } from '../testing/engine.ts';

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
/** Prometheus lets an alert last four resend intervals; a source posts it once, for a week. */
const RESENT_MS = 4 * MINUTE;
const POSTED_ONCE_MS = 168 * HOUR;

const FILES = {
  main: `
route: { receiver: chat, group_by: [team], group_wait: 30s, group_interval: 1m, repeat_interval: 4h }
receivers:
  - { name: chat, webhook_configs: [{ url: http://chat }] }
  - { name: phone, webhook_configs: [{ url: http://phone }] }
`,
  extensions: `
receivers: [{ name: chat, follow_ups: [{ unless: acknowledged, after: 2m, receiver: phone }] }]
`,
};
const FIRST_PAGE = '02:00:30 chat A';

function post(engine: Engine, lifetimeMs: number): void {
  const startsAtMs = Date.parse('2026-03-02T02:00:00Z');
  engine.post('A', { startsAtMs, endsAtMs: engine.clock.now() + lifetimeMs });
}

/** A is notified at 02:00:30. The replica dies at 02:01 and returns with its disk. */
async function restarted(lifetimeMs: number, downtimeMs: number, hasPeers = true): Promise<Engine> {
  const engine = await Engine.start(FILES, '2026-03-02T02:00:00Z', { hasPeers });
  post(engine, lifetimeMs);
  await engine.until('02:01:00');
  return engine.crash(downtimeMs);
}

/** Delivers the log entry that a peer wrote a moment ago. */
function peerNotified(
  engine: Engine,
  listed: 'firing' | 'resolved' | 'another alert',
  receiverData: ReceiverData = new Map(),
): void {
  const [entry] = engine.log.entries();
  if (entry === undefined) throw new Error('the notification log is empty');
  const none = new BigUint64Array();
  const lists = {
    firing: { firing: entry.firing, resolved: none },
    resolved: { firing: none, resolved: entry.firing },
    'another alert': { firing: BigUint64Array.of(1n), resolved: none },
  }[listed];
  const nowMs = engine.clock.now();
  const times = { timestampNs: msToNs(nowMs - 1000), expiresAtNs: msToNs(nowMs + 8 * HOUR) };
  engine.log.merge({ ...entry, ...lists, ...times, receiverData }, msToNs(nowMs));
}

async function pages(engine: Engine): Promise<readonly string[]> {
  await engine.clock.advance(3 * MINUTE);
  return engine.notified;
}

describe('a replica that returns with a firing alert on its disk', () => {
  it('does not take the time since its last commit for downtime, in which the alert would have timed out', async () => {
    const main = FILES.main.replace('group_wait: 30s', 'group_wait: 2m');
    const engine = await Engine.start({ main, extensions: '' }, '2026-03-02T02:00:00Z', {
      hasPeers: true,
    });
    post(engine, RESENT_MS);
    await engine.until('02:00:10');
    post(engine, RESENT_MS);
    await engine.until('02:01:05');
    const next = await engine.crash(RESENT_MS - 30_000);
    expect(await pages(next)).toEqual(['02:04:35 chat A']);
  });

  it.each([
    ['resends', RESENT_MS],
    ['posts once', POSTED_ONCE_MS],
  ])('resolves it if a peer has notified its end, when the sender %s', async (_, lifetimeMs) => {
    const engine = await restarted(lifetimeMs, 2 * MINUTE);
    peerNotified(engine, 'resolved');
    expect(await pages(engine)).toEqual([FIRST_PAGE]);
    const nowMs = engine.clock.now();
    expect(engine.store.snapshot().map((alert) => isResolvedAt(alert, nowMs))).toEqual([true]);
  });

  it('does not page if the end is notified only after the restart', async () => {
    const engine = await restarted(RESENT_MS, 10_000);
    await engine.until('02:01:40');
    peerNotified(engine, 'resolved');
    expect(await pages(engine)).toEqual([FIRST_PAGE]);
  });

  it('does not page if a later entry has replaced the one with the end', async () => {
    const engine = await restarted(RESENT_MS, 2 * MINUTE);
    peerNotified(engine, 'another alert');
    expect(await pages(engine)).toEqual([FIRST_PAGE]);
  });

  it('dates the end no later than the earlier notification that reported it', async () => {
    const engine = await restarted(POSTED_ONCE_MS, 2 * MINUTE);
    const [entry] = engine.log.entries();
    const reportedAtMs = engine.clock.now() - MINUTE;
    const resolution = `${reportedAtMs}:${encodeHashes([...(entry?.firing ?? [])])}`;
    peerNotified(engine, 'another alert', new Map([['tocsin_resolved', resolution]]));
    expect(await pages(engine)).toEqual([FIRST_PAGE]);
    expect(engine.store.snapshot().map(({ endsAtMs }) => endsAtMs)).toEqual([reportedAtMs]);
  });

  it('does not page after a downtime that outlasts the notification log', async () => {
    expect(await pages(await restarted(RESENT_MS, 24 * HOUR))).toEqual([FIRST_PAGE]);
  });

  it('pages as soon as the sender confirms an alert that was taken for resolved', async () => {
    const engine = await restarted(RESENT_MS, 24 * HOUR);
    await engine.until('02:01:20');
    post(engine, RESENT_MS);
    expect((await pages(engine)).slice(0, 2)).toEqual([FIRST_PAGE, '02:01:20 chat A']);
  });

  it('keeps it if peers still list it as firing, and escalates when it is resent', async () => {
    const engine = await restarted(RESENT_MS, 10 * MINUTE);
    peerNotified(engine, 'firing');
    await engine.until('02:11:40');
    post(engine, RESENT_MS);
    expect(await pages(engine)).toEqual([FIRST_PAGE, '02:11:40 phone A']);
  });

  it('keeps an alert that was posted once, which peers may never have received', async () => {
    const engine = await restarted(POSTED_ONCE_MS, 2 * MINUTE);
    peerNotified(engine, 'another alert');
    expect(await pages(engine)).toContain('02:04:00 chat A');
  });

  it('keeps it without peers, and escalates when it is resent', async () => {
    const engine = await restarted(RESENT_MS, 50 * MINUTE, false);
    await engine.until('02:51:40');
    post(engine, RESENT_MS);
    expect(await pages(engine)).toEqual([FIRST_PAGE, '02:51:40 phone A']);
  });
});

describe('a server that starts from an old backup', () => {
  it.each([
    ['a single server', RESENT_MS, false],
    ['a replica', 2 * HOUR, true],
  ])('does not page an alert that has expired, as %s', async (_, lifetimeMs, hasPeers) => {
    const engine = await restarted(lifetimeMs, 24 * HOUR, hasPeers);
    await engine.clock.advance(10 * MINUTE);
    expect(engine.notified).toEqual([FIRST_PAGE]);
    expect(await pages(await engine.crash(0))).toEqual([FIRST_PAGE]);
  });

  it('ends the firing of an expired alert in the history, also after a clean shutdown', async () => {
    const engine = await Engine.start(FILES, '2026-03-02T02:00:00Z', { history: memoryHistory });
    post(engine, RESENT_MS);
    await engine.until('02:01:00');
    await engine.settle(engine.app.get(ChangeQueue).stop());
    const restored = await engine.crash(24 * HOUR);
    await restored.clock.advance(MINUTE);
    const query = { fromMs: 0, toMs: Infinity, fingerprint: undefined, conditions: [] };
    const firings = restored.app
      .get(HistoryStore)
      .firings({ ...query, before: undefined, limit: 9 });
    expect((await restored.settle(firings)).rows).toMatchObject([
      { endsMs: Date.parse('2026-03-02T02:01:00Z') },
    ]);
  });

  it('pages an alert that its sender resends', async () => {
    const engine = await restarted(RESENT_MS, 24 * HOUR, false);
    await engine.until('02:01:20');
    post(engine, RESENT_MS);
    expect((await pages(engine)).slice(0, 2)).toEqual([FIRST_PAGE, '02:01:20 chat A']);
  });

  it('pages an alert whose end time has not passed', async () => {
    const engine = await restarted(POSTED_ONCE_MS, 24 * HOUR, false);
    expect(await pages(engine)).toContain('02:01:00 chat A');
  });
});

it('an acknowledgement does not cover a firing after a peer has notified the resolution', async () => {
  const engine = await Engine.start(FILES, '2026-03-02T02:00:00Z', { hasPeers: true });
  engine.fire('A');
  await engine.until('02:00:35');
  await engine.acknowledge('A');
  engine.resolve('A');
  await engine.until('02:00:50');
  peerNotified(engine, 'resolved');
  engine.fire('A');
  expect(await pages(engine)).toEqual([FIRST_PAGE, '02:01:30 chat A', '02:03:30 phone A']);
});

it('a stored log entry from a clock that was ahead does not replace what a peer logged later', async () => {
  const first = await Engine.start(FILES, '2026-03-02T02:00:00Z', { hasPeers: true });
  post(first, POSTED_ONCE_MS);
  await first.until('02:01:00');
  const futureNs = msToNs(first.clock.now() + 2 * HOUR);
  for (const entry of [...first.log.entries()])
    first.log.merge({ ...entry, timestampNs: futureNs }, msToNs(first.clock.now()));
  await first.until('02:01:10');

  const engine = await first.crash(2 * MINUTE);
  peerNotified(engine, 'resolved');
  expect(Array.from(engine.log.entries(), ({ firing }) => firing.length)).toEqual([0]);
});
