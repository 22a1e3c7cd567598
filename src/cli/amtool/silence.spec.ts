import { describe, expect, it } from '@jest/globals';
import { runTestCli } from '../testing/run-cli.ts';

describe.each(['expire', 'update'])('tocsin silence %s', (command) => {
  it.each([
    ['an unknown ID', '', 'silence "abc" not found; list the IDs with "tocsin silence query"'],
    [
      'a wrong route prefix',
      '404 page not found\n',
      'check that --alertmanager.url points to Tocsin and includes the route prefix',
    ],
  ])('reports %s', async (_, body, message) => {
    const fetch = (): Promise<Response> => Promise.resolve(new Response(body, { status: 404 }));
    expect(await runTestCli(['silence', command, 'abc'], { fetch })).toEqual({
      code: 1,
      out: '',
      err: `tocsin: error: server returned 404: ${message}\n`,
    });
  });
});
