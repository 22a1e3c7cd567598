import { describe, expect, it } from '@jest/globals';
import { gapMarker, gapsOf, type HistoryGap } from './markers.ts';

const crash = (fromMs: number, toMs: number): HistoryGap => ({ reason: 'crash', fromMs, toMs });

describe('gapsOf', () => {
  it('merges the overlapping reports of one crash', () => {
    const reports = [crash(20, 50), crash(10, 30), crash(25, 40), crash(60, 70)];
    expect(gapsOf(reports.map(gapMarker))).toEqual([crash(10, 50), crash(60, 70)]);
  });

  it('keeps a gap with another reason apart', () => {
    const lost: HistoryGap = { reason: 'lost', fromMs: 15, toMs: 25 };
    expect(gapsOf([crash(10, 30), lost].map(gapMarker))).toEqual([lost, crash(10, 30)]);
  });
});
