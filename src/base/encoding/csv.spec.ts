import { describe, expect, it } from '@jest/globals';
import { csvRow } from './csv.ts';

describe('a CSV row', () => {
  it('neutralizes bidirectional overrides and keeps right-to-left text', () => {
    expect(csvRow(['db\u202e1-dorp\u2066', 'שרת\u200f 磁盘'])).toBe(
      '"db\ufffd1-dorp\ufffd","שרת\u200f 磁盘"\r\n',
    );
  });
});
