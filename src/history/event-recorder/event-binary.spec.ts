import { expect, it } from '@jest/globals';
import { readFileSync } from 'node:fs';
import { eventBinary } from './event-binary.ts';
import { message, timestamp } from './proto-json.ts';

function linesOf(name: string): readonly string[] {
  return readFileSync(new URL(name, import.meta.url), 'utf8')
    .trim()
    .split('\n');
}

// Alertmanager writes map entries in random order. The fixture has them sorted.
it('encodes events to the same bytes as Alertmanager', () => {
  const binary = linesOf('events-golden.jsonl').map((json) => eventBinary(json));
  expect(binary.map((bytes) => Buffer.from(bytes).toString('base64'))).toEqual(
    linesOf('events-golden.base64'),
  );
});

it.each([
  ['0000-01-01T00:00:00Z', '"0001-01-01T00:00:00Z"'],
  ['9999-12-31T23:59:59-05:00', '"9999-12-31T23:59:59.999Z"'],
])('clamps %s to the range of a protobuf timestamp', (time, expected) => {
  const json = timestamp(Date.parse(time));
  expect(json).toBe(expected);
  expect(eventBinary(message({ '@timestamp': json }))).not.toHaveLength(0);
});
