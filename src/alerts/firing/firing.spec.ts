import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import type { Firing } from '../alert.ts';
import { endedFiring, mergeFirings, NO_FIRING, updatedFiring } from './firing.ts';
import { ended, fires, ongoing, resolves } from './testing/messages.ts';

const fieldsOf = ({ sinceMs, afterMs, hasEnded }: Firing): Firing => ({
  sinceMs,
  afterMs,
  hasEnded,
});

describe('endedFiring', () => {
  it.each([
    ['records when a resolution was received', resolves(10, 50), ended(10, 50)],
    ['records no time for an expiry', fires(10, 50), ended(10)],
    ['ignores a resent resolution', resolves(10, 90, { firing: ended(10, 50) }), ended(10, 50)],
  ])('%s', (_, alert, expected) => {
    expect(endedFiring(alert)).toEqual(expected);
  });
});

describe('mergeFirings', () => {
  it.each([
    ['takes the earlier start', [ongoing(20), ongoing(10)], ongoing(10)],
    ['ends a firing that began before a resolution', [ongoing(20), ended(10, 30)], ended(20, 30)],
    ['keeps a firing that began after a resolution', [ongoing(40), ended(10, 30)], ongoing(40, 30)],
    ['ends a firing that expired', [ongoing(10.5), ended(10)], ended(10.5)],
    ['keeps a firing that follows an expired one', [ongoing(40), ended(10)], ongoing(40)],
    ['learns nothing from an alert that never fired', [ongoing(10), NO_FIRING], ongoing(10)],
    [
      'separates two firings once their boundary is known',
      [ongoing(10), ongoing(40), ended(10, 30)],
      ongoing(40, 30),
    ],
  ])('%s', (_, records, expected) => {
    expect(fieldsOf(records.reduce(mergeFirings))).toEqual(expected);
  });

  it('is independent of order, grouping and repetition', async () => {
    // Close enough together for the tolerance to matter.
    const time = fc.nat(12).map((each) => each * 400);
    const record = fc.record({ sinceMs: time, afterMs: time, hasEnded: fc.boolean() });
    const merged = fc
      .array(record, { minLength: 1, maxLength: 3 })
      .map((all) => all.reduce(mergeFirings));
    const property = fc.property(merged, merged, merged, (a, b, c) => {
      const results = [
        mergeFirings(mergeFirings(a, b), c),
        mergeFirings(a, mergeFirings(b, c)),
        mergeFirings(mergeFirings(c, a), b),
        mergeFirings(mergeFirings(b, a), mergeFirings(c, a)),
      ];
      return new Set(results.map((each) => JSON.stringify(fieldsOf(each)))).size === 1;
    });
    await fc.assert(property, { seed: 1, numRuns: 3000 });
  });
});

it('updatedFiring keeps a record that differs only by the time of receipt', () => {
  const ours = ongoing(40.5, 30);
  expect(updatedFiring(ours, ongoing(40, 30.5))).toBe(ours);
});
