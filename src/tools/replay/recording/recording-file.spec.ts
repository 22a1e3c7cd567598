import { expect, it } from '@jest/globals';
import { formatRecording, parseRecording, readRecording } from './recording-file.ts';

const HEADER =
  '{"format":"tocsin-replay","version":1,"source":"prometheus","from":"2026-01-05T00:00:00.000Z","to":"2026-01-12T00:00:00.000Z","firings":1,"warnings":[],"ignoresRelabeling":false}\n';
const TEXT = `${HEADER}{"labels":{"alertname":"磁盘"},"startsAt":"2026-01-06T00:00:00.000Z","endsAt":"2026-01-07T00:00:00.000Z","evaluationIntervalMs":30000}\n`;

it('reads and writes version 1, with either line ending', () => {
  expect(formatRecording(parseRecording(TEXT, 'f'))).toBe(TEXT);
  expect(formatRecording(parseRecording(TEXT.replaceAll('\n', '\r\n'), 'f'))).toBe(TEXT);
});

it('stops reading a file that would not fit into the heap', async () => {
  await expect(readRecording('/dev/zero', 8 * 2 ** 20)).rejects.toThrow(
    'more than 2 MiB in /dev/zero, a quarter of the heap: record a shorter period',
  );
});

it.each([
  ['an empty file', '\n', 'f: empty recording'],
  ['another type of file', 'route:\n', 'f:1: invalid header'],
  [
    'a later version',
    TEXT.replace('"version":1', '"version":2'),
    'f:1: invalid version: expected 1; upgrade',
  ],
  ['a missing line', HEADER, 'truncated or edited recording: expected 1 firings, found 0'],
  ['a partial line', TEXT.slice(0, -9), 'f:2: truncated or invalid JSON'],
  [
    'an invalid timestamp',
    TEXT.replace('01-06', '13-06'),
    'f:2: invalid startsAt: expected an RFC 3339',
  ],
  ['an end before the start', TEXT.replace('01-06', '01-08'), 'f:2: invalid endsAt'],
  [
    'a numeric label',
    TEXT.replace('"磁盘"', '1'),
    'f:2: invalid labels.alertname: expected a string',
  ],
  ['too long a period', TEXT.replace('01-12', '03-12'), 'more than 31 days'],
  ['too many firings', HEADER + '{}\n'.repeat(100_001), 'more than 100000 firings'],
])('rejects %s', (_, text, message) => {
  expect(() => parseRecording(text, 'f')).toThrow(message);
});
