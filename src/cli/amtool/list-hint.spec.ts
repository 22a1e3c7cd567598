import { expect, it } from '@jest/globals';
import { runTestCli } from '../testing/run-cli.ts';

it.each([
  ['silence', 'list'],
  ['alert', 'list'],
  ['alert', 'ls'],
])('tocsin %s %s filters by that alert name, and prints a hint', async (noun, word) => {
  const filters: string[] = [];
  const fetch: typeof globalThis.fetch = async (url) => {
    filters.push(...(url as URL).searchParams.getAll('filter'));
    return Response.json([]);
  };
  const explicit = await runTestCli([noun, 'query', `alertname=${word}`], { fetch });
  expect(explicit).toMatchObject({ code: 0, err: '' });
  expect(await runTestCli([noun, word], { fetch })).toEqual({
    ...explicit,
    err: `hint: "${word}" is read as an alert name; to list ${noun}s, run "tocsin ${noun} query"\n`,
  });
  expect(filters).toEqual([`alertname="${word}"`, `alertname="${word}"`]);
});
