import type { Clock } from '../../../base/clock.ts';
import type { Random } from '../../../base/random.ts';

/** Crockford's base 32: no I, L, O, U. */
const DIGITS = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const TIME_DIGITS = 10;

/** A ULID, which sorts by creation time: 48 bits of milliseconds and 80 random bits. */
export function makeUlid(clock: Clock, random: Random): string {
  let time = Math.max(0, Math.floor(clock.now()));
  let text = '';
  for (let i = 0; i < TIME_DIGITS; i++) {
    text = `${DIGITS.charAt(time % 32)}${text}`;
    time = Math.floor(time / 32);
  }
  let bits = 0;
  let bitCount = 0;
  for (const byte of random.bytes(10)) {
    bits = (bits << 8) | byte;
    for (bitCount += 8; bitCount >= 5; bitCount -= 5)
      text += DIGITS.charAt((bits >> (bitCount - 5)) & 31);
    bits &= 0xff;
  }
  return text;
}
