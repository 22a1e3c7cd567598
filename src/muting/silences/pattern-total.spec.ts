import { describe, expect, it, jest } from '@jest/globals';
import { LabelSet } from '../../labels/label-set.ts';
import { msToNs, type SilenceRecord } from '../../state/records/records.ts';
import { PatternTotal } from './pattern-total.ts';
import { PLAN_ANNOTATION } from './query.ts';
import { Silence } from './silence.ts';
import { aRecord, aSilence, openSilences } from './testing/a-silence.ts';

const NOW = 1500;
const FULL = /regular expressions of all silences compile to \d+ instructions \(limit: 2500\)/;

const matching = (value: string): Pick<SilenceRecord, 'matcherSets'> => ({
  matcherSets: [[{ operator: '=~', name: 'a', value }]],
});
/** Two of these fit. */
const large = (letter: string) => matching(`${letter}{1000}`);
const open = () => openSilences({ maxPatternSize: 2500 }).silences;

describe('the regular expressions of all silences', () => {
  it('are limited, also for concurrent requests, until a silence expires', async () => {
    const silences = open();
    const accepted = ['a', 'b'].map((letter) => silences.set(aSilence(large(letter)), NOW));
    await expect(silences.set(aSilence(large('c')), NOW)).rejects.toThrow(FULL);
    const [id = ''] = await Promise.all(accepted);
    await silences.expire(id, NOW);
    await silences.set(aSilence(large('c')), NOW);
    expect(silences.countByState(NOW).active).toBe(2);
  });

  it('do not include the silence that is replaced', async () => {
    const silences = open();
    await silences.set(aSilence(large('a')), NOW);
    const id = await silences.set(aSilence(large('b')), NOW);
    await silences.set(aSilence({ ...large('c'), id }), NOW);
    expect(silences.countByState(NOW)).toMatchObject({ active: 2, expired: 1 });
  });

  it('are not read far below the limit', () => {
    const silence = Silence.of(aRecord(large('a')), undefined);
    const stored = { [Symbol.iterator]: jest.fn(() => [silence].values()) };
    const total = new PatternTotal();
    total.count(silence, 1);
    const exceededAt = (limit: number) =>
      total.exceededBy([Silence.of(aRecord(large('b')), undefined)], stored, {
        replacedIds: [],
        limit,
        nowMs: NOW,
      });
    expect(exceededAt(2500)).toBeUndefined();
    expect(stored[Symbol.iterator]).not.toHaveBeenCalled();
    expect(exceededAt(1500)).toMatch(/limit: 1500/);
    total.count(silence, -1);
    expect(exceededAt(1500)).toBeUndefined();
  });

  it('include named silences', async () => {
    const silences = open();
    const define = (id: string): Promise<void> =>
      silences.keepEnded(
        aRecord({
          ...large(id),
          id,
          endsAtNs: msToNs(1000),
          annotations: { [PLAN_ANNOTATION]: '{}' },
        }),
      );
    await define('a');
    await define('b');
    await expect(define('c')).rejects.toThrow(FULL);
  });

  it('may exceed the limit if they are stored or come from peers, and stay editable', async () => {
    const silences = open();
    silences.restore(
      ['a', 'b', 'c'].map((id) => aRecord({ ...large(id), id })),
      NOW,
    );
    silences.merge(aRecord({ ...large('d'), id: 'd' }), NOW);
    for (const id of ['a', 'b', 'c', 'd'])
      expect(silences.decide(LabelSet.of({ a: id.repeat(1000) }), NOW)).toMatchObject({
        ids: [id],
      });
    await silences.set(aSilence({ ...large('a'), id: 'a', endsAtNs: msToNs(2500) }), NOW);
    await silences.set(aSilence(matching('db-1|db-2|web-.*')), NOW);
    await expect(silences.set(aSilence(large('e')), NOW)).rejects.toThrow(FULL);
  });
});
