import { Readable } from 'node:stream';
import { expect, it } from '@jest/globals';
import { parseJsonList } from './json-list.ts';

async function parse(text: string, chunkBytes: number): Promise<(readonly unknown[])[]> {
  const bytes = Buffer.from(text);
  const chunks = Array.from({ length: Math.ceil(bytes.length / chunkBytes) }, (_, i) =>
    bytes.subarray(i * chunkBytes, (i + 1) * chunkBytes),
  );
  const batches = [];
  for await (const batch of parseJsonList(Readable.from(chunks))) batches.push(batch);
  return batches;
}

const ITEMS = [{ a: '",]}\\', b: [1, { c: '磁盘 🔥' }] }, '\\', [], { 'x,': '\\"' }, 7];

it.each([1, 2, 3, 7, 1000])('parses a list in chunks of %i bytes', async (size) => {
  expect((await parse(JSON.stringify(ITEMS, null, 1), size)).flat()).toEqual(ITEMS);
});

it('yields each item before the next one has arrived', async () => {
  expect(await parse('[1,2,3]', 1)).toEqual([[1], [2], [3]]);
});

it.each(['', '{"a":1,"b":2}', '{}', '<html>', '[1,2', '[1,2]]'])('rejects %j', async (text) => {
  await expect(parse(text, 3)).rejects.toHaveProperty('name', 'SyntaxError');
});
