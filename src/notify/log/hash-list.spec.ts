import { describe, expect, it } from '@jest/globals';
import { encodeHashes, includesHash } from './hash-list.ts';

describe('includesHash', () => {
  const first = 0x0000_0001_aaaa_bbbbn;
  const second = 0xcccc_dddd_0000_0002n;
  const straddling = 0xaaaa_bbbb_cccc_ddddn;

  it('finds each hash of the list, including one with leading zeros', () => {
    const list = encodeHashes([first, second]);
    expect([first, second, 3n].map((hash) => includesHash(list, hash))).toEqual([
      true,
      true,
      false,
    ]);
  });

  it('skips digits that span two hashes', () => {
    expect(includesHash(encodeHashes([first, second]), straddling)).toBe(false);
    expect(includesHash(encodeHashes([first, second, straddling]), straddling)).toBe(true);
  });
});
