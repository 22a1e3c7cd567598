import { describe, expect, it } from '@jest/globals';
import type { Finding } from '../oracle/finding.ts';
import { findingsOnlyIn } from './comparison.ts';

const LOST: Finding = {
  kind: 'lost',
  status: 'firing',
  id: 'Story/s0/i0',
  atMs: 1000,
  message: '',
};

describe('a finding of the newer revision', () => {
  it.each<[string, Partial<Finding>, Partial<Finding>]>([
    ['has only moved', { atMs: 9000 }, {}],
    ['concerns another alert of the story', { id: 'Story/s0/i1' }, {}],
    ['is late instead of lost', { kind: 'late' }, {}],
  ])('is no regression if it %s', (_, newer, older) => {
    expect(findingsOnlyIn([{ ...LOST, ...newer }], [{ ...LOST, ...older }])).toEqual([]);
  });

  it.each<[string, Partial<Finding>]>([
    ['in another story', { id: 'Story/s1/i0' }],
    ['of another kind', { kind: 'duplicate' }],
    ['for the resolution', { status: 'resolved' }],
    ['only as late', { kind: 'late' }],
  ])('is a regression if the older revision has one %s', (_, older) => {
    expect(findingsOnlyIn([LOST], [{ ...LOST, ...older }])).toEqual([LOST]);
  });
});
