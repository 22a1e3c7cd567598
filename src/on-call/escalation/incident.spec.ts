import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { type FindAlert, type Incident, isAhead, mergeIncidents, timerOf } from './incident.ts';

/** Far enough apart to exceed the tolerance. */
const time = fc.integer({ min: 1, max: 6 }).map((n) => n * 10_000);
const mapOf = <T>(keys: readonly string[], value: fc.Arbitrary<T>) =>
  fc.dictionary(fc.constantFrom(...keys), value).map((each) => new Map(Object.entries(each)));

const incident: fc.Arbitrary<Incident> = mapOf(
  ['chat', 'call'],
  fc.record({
    arrivals: mapOf(
      ['A', 'B', 'gone'],
      fc.record({
        kind: fc.constant('running' as const),
        atMs: time,
        sinceMs: time,
        revision: fc.nat(2),
      }),
    ),
    timers: mapOf(
      ['a0 call', ''],
      fc.tuple(fc.option(time, { nil: undefined }), time).map((each) => timerOf(...each)),
    ),
  }),
);

/** B began to fire after some of the arrivals. */
const find: FindAlert = (fingerprint) => {
  const sinceMs = { A: 0, B: 30_000 }[fingerprint];
  if (sinceMs === undefined) return undefined;
  return {
    fingerprint,
    firing: { sinceMs, afterMs: 0, hasEnded: false },
    restartedAtMs: -Infinity,
  };
};

const merge = (...all: Incident[]): Incident => all.reduce((a, b) => mergeIncidents(a, b, find));

function factsOf(merged: Incident): readonly string[] {
  return [...merged]
    .flatMap(([id, { arrivals, timers }]) =>
      [...arrivals, ...timers].map((each) => `${id} ${JSON.stringify(each)}`),
    )
    .sort();
}

describe('mergeIncidents', () => {
  it('does not depend on order or grouping', async () => {
    const property = fc.property(incident, incident, incident, (a, b, c) => {
      expect(factsOf(merge(c, merge(b, a), b))).toEqual(factsOf(merge(a, b, c)));
    });
    await fc.assert(property, { seed: 1, numRuns: 200 });
  });

  it('leaves neither side anything to write', async () => {
    const property = fc.property(incident, incident, (a, b) => {
      return !isAhead(a, merge(a, b), find) && !isAhead(b, merge(a, b), find);
    });
    await fc.assert(property, { seed: 1, numRuns: 200 });
  });
});
