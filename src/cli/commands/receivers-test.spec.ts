import { userInfo } from 'node:os';
import { describe, expect, it } from '@jest/globals';
import { type CliResult, runTestCli } from '../testing/run-cli.ts';

const AUTHOR = { 'x-tocsin-author': encodeURIComponent(userInfo().username) };

interface Result extends CliResult {
  /** The URL and headers of each request. */
  readonly requests: readonly (readonly [string, unknown])[];
}

async function run(args: readonly string[], status = 200, body: unknown = REPORT): Promise<Result> {
  const requests: (readonly [string, unknown])[] = [];
  const fetch: typeof globalThis.fetch = async (url, init) => {
    requests.push([url instanceof URL ? url.href : '', init?.headers]);
    return new Response(typeof body === 'string' ? body : JSON.stringify(body), { status });
  };
  return { ...(await runTestCli(['receivers', ...args], { fetch })), requests };
}

const SENT = {
  kind: 'webhook',
  index: 0,
  status: 'sent',
  latencyMs: 12,
  message: '',
  response: '',
};
const REPORT = { receiver: 'team', integrations: [{ ...SENT, response: '200: ok' }] };

describe('tocsin receivers test', () => {
  it.each([
    [['team'], 'http://localhost:9093/api/ext/v1/receivers/team/test'],
    [['ann', '--method=a b'], 'http://localhost:9093/api/ext/v1/receivers/ann/test?method=a%20b'],
    [['a b/ü', '--url=https://x:1'], 'https://x:1/api/ext/v1/receivers/a%20b%2F%C3%BC/test'],
    [['t', '--url', 'http://x/am/'], 'http://x/am/api/ext/v1/receivers/t/test'],
    [['t', '--alertmanager.url=http://x'], 'http://x/api/ext/v1/receivers/t/test'],
    [['t', '--url=http://x', '--web.route-prefix=/am'], 'http://x/am/api/ext/v1/receivers/t/test'],
  ])('with %j requests %s', async (args, url) => {
    expect((await run(['test', ...args])).requests).toEqual([[url, AUTHOR]]);
  });

  it('sends the URL credentials as basic auth', async () => {
    const { requests } = await run(['test', 't', '--url=http://me:p%40ss%@x']);
    const authorization = `Basic ${Buffer.from('me:p@ss%').toString('base64')}`;
    expect(requests).toEqual([
      ['http://x/api/ext/v1/receivers/t/test', { authorization, ...AUTHOR }],
    ]);
  });

  it('shows a line for each integration', async () => {
    expect(await run(['test', 'team'])).toMatchObject({
      code: 0,
      out: 'webhook[0]  sent  12 ms  200: ok\n',
    });
  });

  it('explains how to reload a file that has changed on disk', async () => {
    const { code, err } = await run(['test', 'team'], 200, { ...REPORT, changedFiles: ['main'] });
    expect(code).toBe(0);
    expect(err).toMatch(/^The configuration file on disk differs .* SIGHUP/);
  });

  it('shows errors without control characters', async () => {
    const failed = { ...SENT, kind: 'slack', status: 'failed', message: 'a\n\u001B[31mb' };
    expect(await run(['test', 'x'], 200, { integrations: [SENT, failed] })).toMatchObject({
      code: 1,
      out: 'webhook[0]  sent  12 ms\nslack[0]  failed  12 ms\n    a [31mb\n',
    });
  });

  it.each([
    [[], 0, 1, ''],
    [['--wait=2m'], 1, 2, 'call  http[0]  the line was busy\n'],
  ])(
    'outside a terminal, awaits a call only on request: %j',
    async (flags, code, requests, line) => {
      const call = { ...SENT, method: 'call', kind: 'http', callId: 'abc' };
      const result = await run(['test', 'ann', ...flags], 200, {
        integrations: [call],
        outcome: 'busy',
      });
      expect(result).toMatchObject({ code, out: `call  http[0]  sent  12 ms\n${line}` });
      expect(result.requests).toHaveLength(requests);
    },
  );

  it('reports a receiver without integrations', async () => {
    const { code, out } = await run(['test', 'x'], 200, { integrations: [] });
    expect([code, out]).toEqual([0, expect.stringContaining('nothing was sent')]);
  });

  it.each<[number, unknown, string]>([
    [404, { code: 404, message: 'there is no receiver "x"' }, '404: there is no receiver "x"'],
    [404, '404 page not found\n', '404: check that --alertmanager.url'],
    [200, '[]', '200: check that --alertmanager.url'],
  ])('fails on the response %i %j', async (status, body, message) => {
    const { code, err } = await run(['test', 'x'], status, body);
    expect([code, err]).toEqual([1, expect.stringContaining(`server returned ${message}`)]);
  });

  it.each([
    [[], 'missing subcommand'],
    [['list'], "unknown subcommand 'list'"],
    [['test'], 'missing required argument'],
    [['test', 'a', 'b'], 'too many arguments'],
    [['test', 'a', '--url=ftp://x'], 'expected an http:// or https:// URL'],
    [['test', 'a', '--nope'], 'nope'],
  ])('rejects the arguments %j with exit code 2', async (args, message) => {
    const { code, err, requests } = await run(args);
    expect([code, err, requests]).toEqual([2, expect.stringContaining(message), []]);
  });

  it('shows its help without the subcommand', async () => {
    expect((await run(['--help'])).out).toContain('usage: tocsin receivers test');
  });
});
