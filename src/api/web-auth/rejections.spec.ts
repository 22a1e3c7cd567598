import { expect, it } from '@jest/globals';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { Rejections } from './rejections.ts';
import type { WebAuthMetrics } from './web-auth.metrics.ts';

it('counts every rejection, but logs each route and subject once a minute', async () => {
  const clock = new ManualClock();
  const logger = new MemoryLogger();
  let counted = 0;
  const metrics = { rejected: () => counted++ } as unknown as WebAuthMetrics;
  const rejections = new Rejections(metrics, clock, logger);
  const reject = (path: string, subject?: string): void =>
    rejections.record({
      request: { method: 'POST', socket: { remoteAddress: `::ffff:10.0.0.${counted}` } },
      reason: 'forbidden',
      path,
      endpoint: { role: 'sender' },
      subject,
      details: () => ({}),
    });
  reject('/a');
  reject('/a');
  reject('/b');
  reject('/a', 'token:karma');
  await clock.advance(59_999);
  reject('/a');
  await clock.advance(1);
  reject('/a');
  expect(counted).toBe(6);
  expect(logger.lines.map(({ fields }) => fields['address'])).toEqual(
    [0, 2, 3, 5].map((i) => `10.0.0.${i}`),
  );
});
