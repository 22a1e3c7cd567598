import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { type CliResult, runTestCli } from './testing/run-cli.ts';

const directory = mkdtempSync(join(tmpdir(), 'tocsin-client-'));
const authorizations: (string | undefined)[] = [];
let author: string | string[] | undefined;
const server = createServer(({ headers }, response) => {
  author = headers['x-tocsin-author'];
  authorizations.push(headers.authorization);
  response.end('{"integrations":[]}');
});
let url: string;

beforeAll(async () => {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});
afterAll(async () => {
  rmSync(directory, { recursive: true });
  await new Promise((resolve) => server.close(resolve));
});

function run(args: readonly string[]): Promise<CliResult> {
  return runTestCli(['receivers', ...args]);
}

function fileWith(content: string): string {
  const path = join(directory, 'http.yml');
  writeFileSync(path, content);
  return path;
}

describe('--alertmanager.url', () => {
  it.each(['', '/', '/am/', '//am'])('appends to the path prefix "%s"', async (prefix) => {
    const targets: string[] = [];
    await runTestCli(['silence', 'query', `--url=http://me:pw@localhost:9093${prefix}?key=k`], {
      fetch: async (target) => {
        targets.push((target as URL).href);
        return Response.json([]);
      },
    });
    expect(targets).toEqual([
      `http://localhost:9093${prefix.replace(/\/$/, '')}/api/v2/silences?key=k`,
    ]);
  });

  it.each(['key=s3%2Fcr3t&org=a', 'key=s3/cr3t&org=a', 'org=a&key=s3%2Fcr3t'])(
    'redacts a query string that the server quotes as %s',
    async (quoted) => {
      const { err } = await runTestCli(
        ['silence', 'query', '--url=http://localhost:9093?key=s3%2Fcr3t&org=a'],
        { fetch: async () => new Response(`rejected ${quoted}`, { status: 400 }) },
      );
      expect(err).toContain('server returned 400: rejected <secret>&<secret>;');
    },
  );
});

describe('--http.config.file', () => {
  it('configures authentication', async () => {
    writeFileSync(join(directory, 'password'), 'secret');
    const file = fileWith('basic_auth: { username: me, password_file: password }');
    const { code } = await run([
      'test',
      '--http.config.file',
      file,
      `--alertmanager.url=${url}`,
      'team',
    ]);
    expect(code).toBe(0);
    expect(authorizations).toEqual([`Basic ${Buffer.from('me:secret').toString('base64')}`]);
  });

  it('can name an author instead of the OS user', async () => {
    const file = fileWith('http_headers: { X-Tocsin-Author: { values: [deploy-job] } }');
    await run(['test', `--http.config.file=${file}`, `--url=${url}`, 'team']);
    expect(author).toBe('deploy-job');
  });

  it.each([
    [
      'http.yml:1:1: basic: field basic not found',
      1,
      () => [`--http.config.file=${fileWith('basic: 1')}`],
    ],
    ['ENOENT', 1, () => ['--http.config.file=/no/such/file']],
    ['--http.config.file requires a value', 2, () => ['--http.config.file']],
  ])('fails with %s', async (message, code, args) => {
    const result = await run(['test', 'team', ...args()]);
    expect(result.err).toContain(message);
    expect(result.code).toBe(code);
  });
});

describe("another service's response", () => {
  it.each([
    'config routes',
    'config routes test a=b',
    'explain A',
    'history',
    'history --count-by=alertname',
    'audit',
    'acks',
    'ack A --by=ann',
    'on-call',
    'page db --dry-run',
    'alert query',
    'silence query',
    'silence add a=b -c why -a ann',
  ])('makes %s advise checking the URL', async (command) => {
    for (const body of [{ status: 'ok' }, [1]]) {
      const { code, err } = await runTestCli(command.split(' '), {
        fetch: async () => Response.json(body),
      });
      expect([code, err]).toEqual([1, expect.stringContaining('check that --alertmanager.url')]);
    }
  });
});
