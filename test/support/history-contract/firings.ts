import { describe, expect, it } from '@jest/globals';
import type { FiringQuery } from '../../../src/history/history-store.ts';
import { ends, EVERY_FIRING, fingerprint, fires } from '../../../src/history/testing/events.ts';
import { type StoreUnderTest, t } from './store-under-test.ts';

export function firingsContract(history: StoreUnderTest): void {
  describe('alerts', () => {
    it('have one entry per firing, from start to end', async () => {
      await history.append(fires(1, t), fires(2, t + 5), ends(1, t + 10), fires(1, t + 20));
      // Duplicates, and resolutions of alerts that are not firing.
      await history.append(fires(2, t + 5), ends(3, t), ends(1, t + 30), ends(1, t + 40));
      expect(await history.firings()).toEqual([
        ['A1', 20, 30],
        ['A2', 5, undefined],
        ['A1', 0, 10],
      ]);
    });

    it.each([{}, { fromMs: t + 5 }, { fingerprint: fingerprint(1) }])(
      'can be listed without annotations (filter %#)',
      async (filter) => {
        await history.append(fires(1, t));
        const query = { ...EVERY_FIRING, ...filter };
        const { rows } = await history.store.firings(query);
        expect(rows).toMatchObject([{ annotations: fires(1, t).annotations }]);
        const omitted = await history.store.firings({ ...query, omitsAnnotations: true });
        expect(omitted.rows).toEqual([{ ...rows[0], annotations: '{}' }]);
      },
    );

    it('are unchanged by late duplicates, including their firing start time', async () => {
      await history.append(fires(1, t), ends(1, t + 10), fires(1, t + 20));
      await history.append(fires(1, t), ends(1, t + 10));
      expect(await history.firings()).toEqual([
        ['A1', 20, undefined],
        ['A1', 0, 10],
      ]);
    });

    it('are reopened if they fire after a recorded end, and closed if their end was missed', async () => {
      await history.append(fires(1, t), ends(1, t + 10), fires(1, t), fires(2, t), fires(2, t + 7));
      expect(await history.firings()).toEqual([
        ['A2', 7, undefined],
        ['A2', 0, 7],
        ['A1', 0, undefined],
      ]);
    });

    it('match a time range in which they fired, those that started in it first', async () => {
      await history.append(
        fires(1, t),
        fires(2, t + 10),
        ends(2, t + 12),
        fires(3, t + 20),
        fires(4, t + 40),
      );
      const names = async (query: Partial<FiringQuery>): Promise<string> =>
        (await history.firings(query)).map((row) => (row as readonly string[])[0]).join(' ');
      const table: readonly (readonly [Partial<FiringQuery>, string])[] = [
        [{ fromMs: t + 15, toMs: t + 30 }, 'A3 A1'],
        [{ fromMs: t + 12, toMs: t + 20 }, 'A3 A2 A1'],
        [{ toMs: t + 10 }, 'A2 A1'],
        [{ fingerprint: fingerprint(2) }, 'A2'],
        [{ conditions: [{ operator: '=', name: 'alertname', value: 'A4' }] }, 'A4'],
        [{ limit: 1 }, 'A4 A3 A2 A1'],
      ];
      for (const [query, found] of table)
        expect([query, await names(query)]).toEqual([query, found]);
    });

    it.each([false, true])(
      'are each listed once in any range and page size (by fingerprint: %s)',
      async (byFingerprint) => {
        const periods = Array.from({ length: 36 }, (_, i) => {
          const [starts, length] = [10 * (i % 6), Math.floor(i / 6)];
          // A cursor has only the first digits of a fingerprint.
          return [i << 12, starts, length === 5 ? undefined : starts + 7 * length] as const;
        });
        await history.append(
          ...periods.flatMap(([i, starts, end]) => [
            fires(i, t + starts),
            ...(end === undefined ? [] : [ends(i, t + end)]),
          ]),
        );
        for (const [from, to, limit] of [
          [20, 30, 1],
          [21, 29, 2],
          [30, 99, 5],
          [99, 99, 100],
          [0, 0, 3],
        ] as const) {
          const query = { fromMs: t + from, toMs: t + to, limit, byFingerprint };
          const found = (await history.firings(query)) as readonly [string, number][];
          const expected = periods.filter(
            ([, starts, end = Infinity]) => starts <= to && end >= from,
          );
          expect(found.map(([name]) => name).sort()).toEqual(expected.map(([i]) => `A${i}`).sort());
          expect(found).toEqual(found.toSorted((a, b) => b[1] - a[1]));
        }
      },
    );

    it('with the same start time are all found by paging', async () => {
      await history.append(...Array.from({ length: 2500 }, (_, i) => fires(i, t)));
      expect(new Set((await history.firings({ limit: 700 })).map(String)).size).toBe(2500);
    });
  });
}
