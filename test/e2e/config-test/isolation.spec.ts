import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, realpath, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { tocsinProgram } from '../../support/servers.ts';

/** With `--permission-audit`, Node.js publishes each access that no `--allow` flag covers, and lets it proceed. */
const AUDIT = `
const { subscribe } = require('node:diagnostics_channel');
const accesses = [];
for (const scope of ['fs', 'net', 'worker', 'child'])
  subscribe('node:permission-model:' + scope, ({ permission, resource }) => accesses.push([permission, resource]));
process.on('exit', () => process.stderr.write('\\n' + JSON.stringify(accesses)));
`;

const filesOf = (address: string) => ({
  'audit.cjs': AUDIT,
  'alertmanager.yml': `
route: { receiver: team }
templates: [team.tmpl]
tracing: { endpoint: '${address}', client_type: http, insecure: true, sampling_fraction: 1 }
event_recorder: { file_outputs: [{ path: events.jsonl }] }
receivers:
  - name: team
    slack_configs: [{ api_url_file: secret, channel: '#alerts' }]
    webhook_configs:
      - url: https://${address}/
        http_config:
          authorization: { credentials_file: secret }
          tls_config: { ca_file: secret, cert_file: secret, key_file: secret }
    email_configs:
      - { to: a@example.org, from: b@example.org, smarthost: '${address}', auth_password_file: secret }
`,
  'extensions.yml': `
acknowledge: { link_key_file: secret }
sources: [{ name: grafana, kind: grafana, token_file: secret }]
`,
  'team.tmpl': '{{ define "team" }}team{{ end }}',
  secret: 'x'.repeat(64),
  // The second test fails, so that the explanation runs too.
  'test.yml': `
config: alertmanager.yml
extensions: extensions.yml
tests:
  - name: passes
    until: 1h
    alerts: &alerts { a: { labels: { alertname: A } } }
    events: [{ at: 0s, fire: [a] }, { at: 1m, acknowledge: [a] }, { at: 2m, silence: [a=b], for: 1m }]
    expect: [{ at: 30s, receiver: team, firing: [a] }]
  - { name: fails, until: 1h, alerts: *alerts, expect: [] }
`,
});

let directory = '';
let address = '';
const service = createServer((_request, response) => response.writeHead(404).end());
beforeAll(async () => {
  await once(service.listen(0, '127.0.0.1'), 'listening');
  address = `127.0.0.1:${(service.address() as AddressInfo).port}`;
  const files = filesOf(address);
  directory = await realpath(await mkdtemp(join(tmpdir(), 'tocsin-isolation-')));
  for (const [name, text] of Object.entries(files)) await writeFile(join(directory, name), text);
});
afterAll(async () => {
  service.close();
  await rm(directory, { recursive: true });
});

/** Runs a command, and returns its output and everything that it accessed outside its installation. */
async function audit(...commandLine: readonly string[]) {
  const { command, args } = tocsinProgram();
  const installation = dirname(args[0] ?? '');
  const flags = ['--permission-audit', '--require=./audit.cjs', `--allow-fs-read=${installation}`];
  const { stdout, stderr } = await promisify(execFile)(
    command,
    [...flags, ...args, ...commandLine],
    { cwd: directory, env: { NODE_DISABLE_COMPILE_CACHE: '1' } },
  ).catch((error: unknown) => error as { stdout: string; stderr: string });
  const accesses = (JSON.parse(stderr.split('\n').at(-1) ?? '') as [string, string][]).map(
    ([permission, resource]) =>
      `${permission} ${resource.startsWith(directory) ? relative(directory, resource) : resource}`,
  );
  return { stdout, accesses: [...new Set(accesses)].sort() };
}

describe('tocsin test', () => {
  it('opens no socket, storage or secret file', async () => {
    const { stdout, accesses } = await audit('test', '--enable-feature=event-recorder', 'test.yml');
    expect(stdout).toMatch(/Explanation for a[^]*1 passed, 1 failed/);
    const { accesses: ofAnyCommand } = await audit('version');
    expect(accesses.filter((each) => !ofAnyCommand.includes(each))).toEqual([
      'FileSystemRead /proc/self/limits',
      'FileSystemRead alertmanager.yml',
      'FileSystemRead extensions.yml',
      'FileSystemRead team.tmpl',
      'FileSystemRead test.yml',
    ]);
    expect(accesses).not.toContainEqual(expect.stringMatching(/^Net/));
  });

  it('is audited by a method that detects sockets', async () => {
    const { accesses } = await audit('acks', `--alertmanager.url=http://${address}`);
    expect(accesses).toContainEqual(expect.stringMatching(/^Net/));
  });
});
