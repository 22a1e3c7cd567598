import { describe, expect, it } from '@jest/globals';
import { runTestCli } from '../testing/run-cli.ts';

describe('tocsin on-call report', () => {
  it('says that a server whose report has no totals is too old', async () => {
    const args = ['on-call', 'report', '--alertmanager.url=http://tocsin.test'];
    const fetch = async (): Promise<Response> => Response.json({ rows: [] });
    expect(await runTestCli(args, { fetch })).toMatchObject({
      code: 1,
      out: '',
      err: expect.stringContaining('the server is too old for this command'),
    });
  });
});
