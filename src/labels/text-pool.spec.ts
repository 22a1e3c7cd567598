import { expect, it } from '@jest/globals';
import { fc } from '../base/testing/properties.ts';
import { TextPool } from './text-pool.ts';

it('always returns a string equal to its input', async () => {
  const pool = new TextPool();
  await fc.assert(
    fc.property(fc.string({ maxLength: 3 }), (text) => {
      expect(pool.share(text)).toBe(text);
    }),
    { numRuns: 5000 },
  );
});
