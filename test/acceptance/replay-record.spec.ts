import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempDisposable, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it } from '@jest/globals';
import { tocsinProgram } from '../support/servers.ts';

it('stays alive until it retries a 503, and sends the tenant header', async () => {
  const tenants: unknown[] = [];
  const values = [[Date.parse('2020-01-06T00:01:00Z') / 1000, '1']];
  const result = [{ metric: { alertname: 'A', alertstate: 'firing' }, values }];
  await using store = createServer(({ headers }, response) => {
    const status = tenants.push(headers['x-scope-orgid']) === 3 ? 503 : 200;
    response.writeHead(status).end(JSON.stringify({ data: { result } }));
  });
  await once(store.listen(0, '127.0.0.1'), 'listening');
  await using directory = await mkdtempDisposable(join(tmpdir(), 'tocsin-replay-'));
  const httpConfig = join(directory.path, 'http.yml');
  await writeFile(httpConfig, 'http_headers: { X-Scope-OrgID: { values: [team] } }');

  const { command, args } = tocsinProgram();
  const { stderr } = await promisify(execFile)(command, [
    ...args,
    ...['replay', 'record', '--from=2020-01-06T00:00:00Z', '--to=2020-01-06T00:10:00Z'],
    `--prometheus.url=http://127.0.0.1:${(store.address() as AddressInfo).port}`,
    `--http.config.file=${httpConfig}`,
  ]);
  expect(stderr).toContain('Recorded 1 firing.');
  expect(tenants).toEqual(Array<string>(5).fill('team'));
});
