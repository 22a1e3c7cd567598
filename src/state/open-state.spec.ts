import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import type { Change } from './change.ts';
import { stateFile } from './state-files.ts';
import type { Storage } from './storage.ts';
import { aNotification, anAlert, aSilence } from './testing/changes.ts';
import { openTestState, takeAll } from './testing/open-test-state.ts';

let directory: string;
let open: Storage[] = [];
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'tocsin-state-'));
});
afterEach(async () => {
  for (const { store } of open) await store.close();
  open = [];
  rmSync(directory, { recursive: true, force: true });
});

async function opened(): Promise<Storage> {
  const state = await openTestState(directory);
  open.push(state);
  return state;
}

/** The stored state after committing each change separately and shutting down cleanly. */
async function after(
  ...commits: readonly (readonly Change[])[]
): Promise<ReturnType<typeof takeAll>> {
  const { store } = await openTestState(directory);
  for (const changes of commits) await store.commit([[{ kind: 'alive', atMs: 1000 }, ...changes]]);
  await store.commit([[{ kind: 'closed' }]]);
  await store.close();
  return takeAll((await opened()).opening);
}

describe('stored state', () => {
  it('survives a restart with nanosecond precision and unknown fields', async () => {
    const unknown = { envelope: Uint8Array.of(1, 2), message: Uint8Array.of(3) };
    const silences = [
      aSilence('a', { unknown, annotations: { '"': 'x', '\\': 'y' } }),
      aSilence('b', {
        endsAtNs: 253_402_300_799_000_000_000n,
        startsAtNs: -62_135_596_800n * 10n ** 9n,
      }),
    ];
    const notifications = [
      aNotification('g', {
        unknown,
        receiverData: new Map<string, string | bigint | number>([
          ['thread', '1.5'],
          ['count', 2n ** 62n],
          ['share', 0.1],
        ]),
      }),
      aNotification('h', {
        firing: new BigUint64Array(),
        resolved: BigUint64Array.of(7n),
        muted: { firing: BigUint64Array.of(8n), others: BigUint64Array.of(1n, 9n) },
      }),
    ];
    const group = { id: 4, route: 'r', grouping: '[]', labels: '{}', nextFlush: 99, last: null };
    const part = { fingerprint: 'ff', updated: 12, routes: ['x', 'y'] };
    const stored = await after(
      silences.map((record) => ({ kind: 'silence', record })),
      notifications.map((record) => ({ kind: 'notification', record })),
      [anAlert(1, 'ж'), { kind: 'group', row: group }, { kind: 'part', row: part }],
      [{ kind: 'number', name: 'imported', value: 7 }],
    );
    expect(stored).toEqual({
      silences,
      notifications,
      records: [],
      alerts: [{ ...anAlert(1, 'ж').row, life: 1 }],
      groups: [group],
      parts: [part],
      numbers: new Map([['imported', 7]]),
      lives: [{ id: 1, beganMs: 1000, aliveMs: 1000, isClosed: true }],
    });
    expect(open[0]?.opening.how).toBe('clean');
  });

  it('reflects deletions', async () => {
    const { groupKey, receiver } = aNotification('g');
    const group = { id: 4, route: 'r', grouping: '[]', labels: '{}', nextFlush: 99, last: null };
    const part = { fingerprint: 'ff', updated: 12, routes: ['x'] };
    const stored = await after(
      [
        { kind: 'silence', record: aSilence('a') },
        { kind: 'notification', record: aNotification('g') },
        { kind: 'group', row: group },
        { kind: 'group', row: { ...group, id: 5 } },
        { kind: 'part', row: part },
      ],
      [anAlert(1), anAlert(2), anAlert(3)],
      [
        { kind: 'silence-gone', id: 'a' },
        { kind: 'notification-gone', id: { groupKey, receiver } },
        { kind: 'alert-gone', id: 1 },
        { kind: 'alerts-resent', ids: [1, 2, 3] },
        anAlert(3),
        { kind: 'group-gone', id: 4 },
        { kind: 'part', row: { ...part, routes: [] } },
      ],
    );
    expect(stored).toMatchObject({ silences: [], notifications: [], parts: [] });
    expect(stored.groups.map(({ id }) => id)).toEqual([5]);
    expect(stored.alerts.map(({ id, times: { ends, resent } }) => [id, ends, resent])).toEqual([
      [2, 5000, true],
      [3, 5000, false],
    ]);
    await open.pop()?.store.close();
    expect((await after([{ kind: 'groups-gone' }])).groups).toEqual([]);
  });

  it('has all of a commit or none of it', async () => {
    const { store } = await opened();
    await store.commit([[anAlert(1)]]);
    const wrong = { kind: 'number', name: 'x', value: 'no number' as unknown as number } as const;
    await expect(store.commit([[anAlert(2)], [wrong]])).rejects.toMatchObject({
      code: 'storage-write',
    });
    await store.commit([[anAlert(3)]]);
    await open.pop()?.store.close();
    expect(takeAll((await opened()).opening).alerts.map(({ id }) => id)).toEqual([1, 3]);
  });
});

it.each([
  ['has stopped', () => open.pop()?.store.close()],
  ['is running', () => undefined],
])('opening fails if a later release wrote the store and %s', async (_, then) => {
  await after([anAlert(1)]);
  await then();
  const db = new DatabaseSync(stateFile(directory));
  db.exec('PRAGMA user_version = 99');
  db.close();
  await expect(openTestState(directory)).rejects.toThrow('was written by a later release');
});

it('opens without a load if the directory cannot be created', async () => {
  writeFileSync(join(directory, 'tocsin'), 'in the way');
  expect((await opened()).opening.problem).toContain('cannot write to');
});
