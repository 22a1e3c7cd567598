import { describe, expect, it } from '@jest/globals';
import type { Severity } from '../contract/severity.ts';
import { compareBy, sectionsOf } from './sort-order.ts';
import { MINUTE_MS } from '../base/duration.ts';

const NOW_MS = 1000 * MINUTE_MS;
/** An alert that is routed to every group. */
const shared = {};
const group = (
  severity: Severity,
  minutesAgo: number,
): Parameters<typeof sectionsOf>[0][number] => ({
  rank: { severity, latestMs: NOW_MS - minutesAgo * MINUTE_MS },
  alerts: [{}, shared],
});
const groups = [group('warning', 1), group('critical', 40), group('critical', 2), group('none', 3)];

describe('a list of alerts', () => {
  it('sorts by severity, then newest first, in sections', () => {
    const sorted = groups.toSorted(compareBy('severity'));
    expect(sorted.map(({ rank }) => (NOW_MS - rank.latestMs) / MINUTE_MS)).toEqual([2, 40, 1, 3]);
    expect(sectionsOf(sorted, 'severity', NOW_MS)).toEqual([
      { severity: 'critical', isNew: true, groups: 1, alerts: 2 },
      { severity: 'critical', isNew: false, groups: 1, alerts: 2 },
      { severity: 'warning', isNew: true, groups: 1, alerts: 2 },
      { severity: 'none', isNew: true, groups: 1, alerts: 2 },
    ]);
  });

  it('can sort by start time only', () => {
    const sorted = groups.toSorted(compareBy('newest'));
    expect(sectionsOf(sorted, 'newest', NOW_MS)).toEqual([
      { isNew: true, groups: 3, alerts: 4 },
      { isNew: false, groups: 1, alerts: 2 },
    ]);
  });
});
