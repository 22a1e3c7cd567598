import { describe, expect, it } from '@jest/globals';
import { finish } from '../../base/time-slices.ts';
import { did } from '../../history/testing/events.ts';
import type { Acknowledgement } from '../../on-call/acknowledgements/acknowledgement.ts';
import { acknowledgementTimes } from './acknowledgement-times.ts';

describe('acknowledgementTimes with an audit entry that names only some alerts', () => {
  const detail = JSON.stringify({ after: { alerts: 2, fingerprints: ['a'] } });
  const audit = [{ ...did('alerts acknowledged', 5, { target: 'id', detail }), id: 1 }];

  it('finds the other alerts in the record', () => {
    const record: Partial<Acknowledgement> = { id: 'id', alerts: ['a', 'b'], atMs: 5 };
    const found = finish(acknowledgementTimes([record as Acknowledgement], audit));
    expect([found.timesMs.get('b'), found.isIncomplete]).toEqual([[5], false]);
  });

  it('is incomplete once the record has expired', () => {
    expect(finish(acknowledgementTimes([], audit))).toEqual({
      timesMs: new Map([['a', [5]]]),
      included: new Map(),
      isIncomplete: true,
    });
  });
});
