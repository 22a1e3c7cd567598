import { beforeAll, describe, expect, it, jest } from '@jest/globals';
import { Clock, sleep } from '../../base/clock.ts';
import type { ReviewResponse } from '../../contract/review.ts';
import { type ReviewQuery, ReviewService } from '../../explain/review/review.service.ts';
import { History } from '../../history/history.ts';
import { rowsByLabels, SimulatedWeek } from '../testing/simulated-week.ts';

describe('the review of a simulated week on three replicas', () => {
  let week: SimulatedWeek;
  beforeAll(async () => {
    week = await SimulatedWeek.run();
  }, 120_000);

  async function reviewOn(replica: number, query: ReviewQuery): Promise<ReviewResponse> {
    const service = week.replicas[replica]?.parts.app.get(ReviewService);
    if (service === undefined) throw new Error(`no replica ${replica}`);
    const [review] = await Promise.all([service.review(query), week.cluster.advance(13_000)]);
    return review;
  }

  it('covers several senders, digests, escalations, and failed and unconfirmed attempts', () => {
    const distinct = (field: 'replica' | 'receiver' | 'outcome' | 'isDigest'): number =>
      new Set(week.messages.map((message) => message[field])).size;
    expect(distinct('replica')).toBeGreaterThan(1);
    expect([distinct('receiver'), distinct('outcome'), distinct('isDigest')]).toEqual([3, 3, 2]);
  });

  it('equals what the receivers got, on every replica', async () => {
    for (const query of week.queries)
      for (const replica of week.replicas.keys()) {
        const review = await reviewOn(replica, query);
        expect(rowsByLabels(review)).toEqual(week.expected(query, review));
        expect([review.gaps, review.unavailablePeers]).toEqual([[], undefined]);
      }
  });

  it('ranks by the chosen column before it applies the limit', async () => {
    const { rows, rowCount } = await reviewOn(0, week.query({ sort: 'escalations', limit: 2 }));
    expect(rows.map(({ labels }) => labels['alertname'])).toEqual(['DiskFull', 'ReplicaLag']);
    expect(rowCount).toBe(8);
  });

  it('reports the part of the period before the history began', async () => {
    const { gaps } = await reviewOn(0, week.query({ fromMs: week.query().fromMs - 3_600_000 }));
    expect(gaps).toEqual([{ reason: 'new', to: expect.any(String) }]);
  });

  it('is complete if the history of a peer takes five seconds to read', async () => {
    const app = week.replicas[1]?.parts.app;
    if (app === undefined) throw new Error('no replica 1');
    jest.spyOn(app.get(History), 'gaps').mockImplementationOnce(async () => {
      await sleep(app.get(Clock), 5000, new AbortController().signal);
      return [];
    });
    const review = await reviewOn(0, week.query());
    expect(rowsByLabels(review)).toEqual(week.expected(week.query(), review));
    expect([review.gaps, review.unavailablePeers]).toEqual([[], undefined]);
  });

  it('names a replica that does not respond', async () => {
    await week.replicas[2]?.kill();
    expect((await reviewOn(0, week.query())).unavailablePeers).toEqual(['c']);
  });
});
