import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { DAY_MS } from '../../src/base/duration.ts';
import type { AuditQuery } from '../../src/history/history-store.ts';
import { did, fires, flushed } from '../../src/history/testing/events.ts';
import type { Engine } from '../../src/history/testing/engines.ts';
import { RejectedDataError } from '../../src/state/write-errors.ts';
import { filtersContract } from './history-contract/filters.ts';
import { firingsContract } from './history-contract/firings.ts';
import { flushesContract } from './history-contract/flushes.ts';
import { retentionContract } from './history-contract/retention.ts';
import { routesContract } from './history-contract/routes.ts';
import { StoreUnderTest, t } from './history-contract/store-under-test.ts';

/** The contract that every history store must satisfy. */
export function historyContract(name: string, open: Engine): void {
  describe(`the history in ${name}`, () => {
    const history = new StoreUnderTest(open);
    beforeEach(() => history.create());
    afterEach(() => history.remove());

    it('reports only once that the store was empty', async () => {
      expect(await history.store.append([[flushed('a', t)]])).toMatchObject({ isNew: true });
      expect(await history.store.append([[flushed('b', t)]])).toMatchObject({ isNew: false });
      await history.reopen();
      expect(await history.store.append([[flushed('c', t)]])).toMatchObject({ isNew: false });
      expect(await history.groups()).toEqual(['c', 'b', 'a']);
    });

    filtersContract(history);
    flushesContract(history);
    firingsContract(history);
    retentionContract(history);
    routesContract(history);

    it('returns audit entries, newest first', async () => {
      await history.append(
        did('a', t),
        did('b', t + 1, { by: 'Li' }),
        did('c', t + 2, { target: 's2' }),
      );
      const table: readonly (readonly [Partial<AuditQuery>, string])[] = [
        [{}, 'cba'],
        [{ limit: 1 }, 'cba'],
        [{ by: 'Li' }, 'b'],
        [{ target: 's1' }, 'ba'],
        [{ actions: ['a', 'c'] }, 'ca'],
        [{ fromMs: t + 1 }, 'cb'],
        [{ toMs: t + 1 }, 'ba'],
      ];
      for (const [query, found] of table)
        expect([query, (await history.actions(query)).join('')]).toEqual([query, found]);
    });

    it('finds the entries of a replica whose clock is hours ahead of the store', async () => {
      const atMs = t + 2 * DAY_MS;
      await history.append(flushed('old', t), did('old', t), flushed('a', atMs), did('a', atMs));
      expect(await history.groups({ fromMs: atMs })).toEqual(['a']);
      expect(await history.actions({ fromMs: atMs })).toEqual(['a']);
    });

    it('finds entries by search terms that contain NUL', async () => {
      const text = 'a\0b';
      await history.append(did('a', t, { by: text, target: text }), did('b', t));
      await history.append(flushed('a', t, [], { receiver: text }), flushed('b', t));
      expect(await history.actions({ by: text, target: text })).toEqual(['a']);
      expect(await history.actions({ actions: [text, 'b'] })).toEqual(['b']);
      expect(await history.groups({ receiver: text })).toEqual(['a']);
      expect(await history.groups({ group: text })).toEqual([]);
    });

    it('rejects a batch with an unstorable event as a whole, and accepts the next', async () => {
      const batch = [did('a', t), fires(1, 1e30)];
      await expect(history.store.append([batch])).rejects.toBeInstanceOf(RejectedDataError);
      await history.append(did('b', t));
      expect(await history.actions()).toEqual(['b']);
    });
  });
}
