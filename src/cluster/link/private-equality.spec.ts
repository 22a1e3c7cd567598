import { describe, expect, it } from '@jest/globals';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { PrivateEquality } from './private-equality.ts';

function sideWith(value: string, clock = new ManualClock()): PrivateEquality {
  const side = new PrivateEquality(clock);
  side.set(value);
  return side;
}

describe('PrivateEquality', () => {
  it('matches equal values only', async () => {
    // Enough values that some need several attempts to find a point.
    for (let i = 0; i < 16; i++) {
      const own = sideWith(`secret-${i}`);
      const equal = await sideWith(`secret-${i}`).respond('a', own.point);
      const different = await sideWith(`secret-${i + 1}`).respond('a', own.point);
      expect([own.matches('b', equal), own.matches('c', different)]).toEqual([true, false]);
    }
  });

  it('gives a response that does not confirm a later guess, even a correct one', async () => {
    const guesser = sideWith('wrong');
    const response = await sideWith('secret').respond('a', guesser.point);
    guesser.set('secret');
    expect(guesser.matches('b', response)).toBe(false);
    expect(guesser.point).not.toBe(response.point);
  });

  it('responds to one new point of a peer per second', async () => {
    const clock = new ManualClock();
    const side = sideWith('secret', clock);
    let responses = 0;
    for (let i = 0; i < 10; i++)
      void side.respond('a', sideWith(`guess-${i}`).point).then(() => responses++);
    await clock.advance(2500);
    expect(responses).toBe(3);
  });

  it('rejects a point that is not on the curve', async () => {
    await expect(sideWith('secret').respond('a', 'f'.repeat(64))).rejects.toThrow('not valid');
  });
});
