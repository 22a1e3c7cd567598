import { describe, expect, it } from '@jest/globals';
import { withSpokenZone } from './spoken-times.ts';

describe('withSpokenZone', () => {
  it.each([
    [
      'Europe/Berlin',
      'en',
      '09:00 CET until 10:00 CEST',
      '09:00 Central European Time until 10:00',
    ],
    ['Europe/Berlin', 'zh', '09:00 CET 起', '09:00 中欧时间 起'],
    ['Asia/Kathmandu', 'en', '09:00 +0545', '09:00 Nepal Time'],
    ['UTC', 'en', '09:00 UTC', '09:00 UTC'],
    ['Local', 'en', '09:00 CET', '09:00 CET'],
  ] as const)('reads a time in %s in %s', (zone, language, text, expected) => {
    expect(withSpokenZone(text, zone, language)).toBe(expected);
  });
});
