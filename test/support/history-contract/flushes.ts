import { describe, expect, it } from '@jest/globals';
import type { HistoryEvent } from '../../../src/history/history-event.ts';
import type { FlushQuery } from '../../../src/history/history-store.ts';
import { EVERY_FLUSH, fingerprint, fires, flushed } from '../../../src/history/testing/events.ts';
import { allPages, type StoreUnderTest, t } from './store-under-test.ts';

export function flushesContract(history: StoreUnderTest): void {
  describe('flushes', () => {
    it('are returned with their details, newest first', async () => {
      const muted = flushed('a', t, [2, 1], { firing: 1, outcomes: ['muted'] });
      await history.append(fires(1, t - 5), fires(2, t - 5), muted);
      const { rows, next } = await history.store.flushes(EVERY_FLUSH);
      expect(next).toBeUndefined();
      const alerts = [2, 1].map((alert) => ({
        fingerprint: fingerprint(alert),
        isFiring: alert === 2,
        labels: `{"alertname":"A${alert}"}`,
        annotations: `{"summary":"磁盘 ${alert}"}`,
      }));
      const { atMs, endedAtMs, receiver, detail } = muted;
      const times = { atMs, endedAtMs, lastAtMs: t, repeats: 0 };
      expect(rows).toEqual([
        { id: expect.any(Number), ...times, groupId: 'a', receiver, detail, alerts },
      ]);
    });

    it('can be filtered by the person whose outcome it was', async () => {
      const integrations = [
        { integration: 'bob/email', kind: 'skipped' },
        { integration: '张伟/email', kind: 'sent' },
      ];
      const detail = JSON.stringify({ onCall: { member: 'bob' }, integrations });
      await history.append(flushed('a', t, [], { detail }), flushed('b', t + 10));
      const found = async (person: string, outcomes?: ['sent']): Promise<string> => {
        const { rows } = await history.store.flushes({
          ...EVERY_FLUSH,
          recipients: [{ person }],
          outcomes,
          limit: 1,
        });
        return rows.map(({ groupId }) => groupId).join('');
      };
      expect([await found('张伟', ['sent']), await found('bob')]).toEqual(['a', 'a']);
      expect([await found('bob', ['sent']), await found('bo')]).toEqual(['', '']);
    });

    it('can be filtered', async () => {
      await history.append(fires(1, t), fires(2, t, { severity: 'critical' }), fires(3, t));
      await history.append(
        flushed('a', t + 10, [1]),
        flushed('b', t + 20, [1, 2], { receiver: 'others' }),
        flushed('c', t + 30, [3], { outcomes: ['failed', 'muted'] }),
      );
      const critical = { operator: '=~', name: 'severity', value: 'crit.*' } as const;
      const table: readonly (readonly [Partial<FlushQuery>, string])[] = [
        [{}, 'cba'],
        [{ group: 'b' }, 'b'],
        [{ receiver: 'people' }, 'ca'],
        [{ outcomes: ['failed'] }, 'c'],
        [{ outcomes: ['muted'] }, 'c'],
        [{ outcomes: ['sent'] }, 'ba'],
        [{ outcomes: ['sent', 'failed'] }, 'cba'],
        [{ texts: ['OTHER'] }, 'b'],
        [{ texts: ['磁盘 3'] }, 'c'],
        [{ texts: ['people', 'a1'] }, 'a'],
        [{ texts: ['alertname'] }, ''],
        [{ fingerprint: fingerprint(1) }, 'ba'],
        [{ fingerprint: fingerprint(1), conditions: [critical] }, ''],
        [{ conditions: [critical] }, 'b'],
        [{ conditions: [{ operator: '!=', name: 'severity', value: 'critical' }] }, 'cba'],
        [{ fromMs: t + 20 }, 'cb'],
        [{ toMs: t + 20 }, 'ba'],
        // A flush that began before the span and ended in it.
        [{ fromMs: t + 11, toMs: t + 19 }, 'a'],
        [{ fromMs: t + 12, toMs: t + 19 }, ''],
      ];
      for (const [query, found] of table)
        expect([query, (await history.groups(query)).join('')]).toEqual([query, found]);
    });

    it('are all found by paging, even if sparse among many others', async () => {
      const many = Array.from({ length: 5000 }, (_, i) =>
        flushed(`${i}`, t + i, [i], { receiver: i % 1000 === 0 ? 'few' : 'people' }),
      );
      await history.append(...Array.from({ length: 5000 }, (_, i) => fires(i, t)), ...many);
      const first = { operator: '=~', name: 'alertname', value: 'A1?7' } as const;
      expect(await history.groups({ conditions: [first], limit: 2 })).toEqual(['17', '7']);
      expect(await history.groups({ texts: ['磁盘 4999'] })).toEqual(['4999']);
      expect(await history.groups({ receiver: 'few', limit: 2 })).toEqual([
        '4000',
        '3000',
        '2000',
        '1000',
        '0',
      ]);
      expect(await history.groups({ limit: 1000 })).toHaveLength(5000);
    });

    it('match a time range that contains only a later repeat', async () => {
      const quiet = { outcomes: [], alike: 'x' };
      await history.append(flushed('a', t, [], quiet), flushed('a', t + 10, [], quiet));
      expect(await history.groups({ fromMs: t + 10 })).toEqual(['a']);
      expect(await history.groups({ fromMs: t + 11 })).toEqual([]);
    });

    it('match a time range in which they only repeated', async () => {
      const quiet = { outcomes: [], alike: 'x' };
      await history.append(flushed('a', t, [], quiet), flushed('a', t + 10, [], quiet));
      expect(await history.groups({ fromMs: t + 10 })).toEqual(['a']);
      expect(await history.groups({ fromMs: t + 11 })).toEqual([]);
    });

    it('are merged into one entry if they are identical and sent nothing', async () => {
      const quiet = { outcomes: [], alike: 'x' };
      await history.append(flushed('a', t), flushed('a', t + 1, [], quiet), flushed('b', t + 2));
      await history.reopen();
      await history.append(flushed('a', t + 3, [], quiet), flushed('a', t + 4, [], quiet));
      await history.append(flushed('a', t + 5, [], { ...quiet, alike: 'y' }));
      const { rows } = await history.store.flushes(EVERY_FLUSH);
      expect(
        rows.map(({ groupId, repeats, atMs, lastAtMs }) => [
          groupId,
          repeats,
          atMs - t,
          lastAtMs - t,
        ]),
      ).toEqual([
        ['a', 0, 5, 5],
        ['a', 2, 1, 4],
        ['b', 0, 2, 2],
        ['a', 0, 0, 0],
      ]);
      expect(new Set(rows.map(({ id }) => id)).size).toBe(4);
      expect((await history.store.size()).flushes).toBe(4);
    });

    it('return each notification of a time range once, across pages', async () => {
      const sentAt = (atMs: number, alerts: readonly number[]): HistoryEvent => {
        const attempts = [
          { integration: 'email', outcome: 'sent', count: 1, lastAtMs: atMs, firing: [0, 1] },
        ];
        const detail = JSON.stringify({ integrations: [], perAlert: { attempts } });
        return flushed(`g${atMs}`, atMs, alerts, { detail });
      };
      const large = Array.from({ length: 10_000 }, (_, i) => 7 + i);
      const times = Array.from({ length: 2100 }, (_, i) => t + i);
      await history.append(...times.map((atMs, i) => sentAt(atMs, i < 20 ? large : [7, 8])));
      const span = { fromMs: t + 1, toMs: t + 2098 };
      const series = await allPages((before: number | undefined) =>
        history.store.notifications({ ...span, before }),
      );
      expect(new Set(series.map(({ alerts }) => alerts))).toEqual(new Set([fingerprint(7)]));
      expect(series.flatMap(({ timesMs }) => timesMs).sort()).toEqual(times.slice(1, -1));
    });

    it('are found by alert and group, with those that may have omitted the alert', async () => {
      const full = Array.from({ length: 10_000 }, (_, i) => 100 + i);
      await history.append(
        flushed('a', t, [7]),
        flushed('a', t + 10, [5, 6, 7]),
        flushed('a', t + 20, [5]),
      );
      await history.append(flushed('b', t + 30, full), flushed('other', t + 40, [7]));
      const query = {
        groups: ['a', 'b'],
        fingerprint: fingerprint(7),
        fromMs: t,
        toMs: Infinity,
        limit: 9,
      };
      const found = async (over: Partial<typeof query>): Promise<readonly unknown[]> =>
        (await history.store.alertFlushes({ ...query, ...over })).map(({ atMs, position }) => [
          atMs - t,
          position,
        ]);
      expect(await found({})).toEqual([
        [10, 2],
        [0, 0],
        [30, undefined],
      ]);
      expect(await found({ fromMs: t + 5, toMs: t + 25 })).toEqual([[10, 2]]);
      expect(await found({ groups: ['a'], limit: 1 })).toEqual([[10, 2]]);
    });
  });
}
