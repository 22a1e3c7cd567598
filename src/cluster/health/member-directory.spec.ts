import { expect, it } from '@jest/globals';
import { HOUR_MS } from '../../base/duration.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { member } from '../testing/fake-membership.ts';
import { MemberDirectory } from './member-directory.ts';

it('keeps the last 100 departed members for six hours', async () => {
  const clock = new ManualClock();
  const directory = new MemberDirectory(clock, () => false);
  for (let n = 1; n <= 101; n++) {
    directory.joined(member(`m${n}`, n));
    directory.left(`m${n}`, false);
    await clock.advance(1);
  }
  expect([directory.departed.length, directory.departed.at(-1)?.member.name]).toEqual([100, 'm2']);
  await clock.advance(6 * HOUR_MS);
  expect(directory.departed).toEqual([]);
});
