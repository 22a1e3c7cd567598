import { expect, it } from '@jest/globals';
import { ManualClock } from '../../../base/testing/manual-clock.ts';
import { StreamCodec } from './stream-codec.ts';

it('compresses a peer link batch without waiting for a time slice', async () => {
  const codec = new StreamCodec({ compress: true }, new ManualClock());
  const data = new Uint8Array(512 * 1024);
  // This uses the current slice, and the clock never starts another.
  await codec.encode({ kind: 'user', data });
  const batch = await codec.encode({ kind: 'user', data, expectsResponse: true });
  expect(batch.length).toBeLessThan(data.length);
});
