import { join } from 'node:path';
import { expect, it } from '@jest/globals';
import { rootRoute, simple } from '../acceptance/configs.ts';
import { httpRequest, postJson } from '../support/http.ts';
import { startServer } from '../support/servers.ts';

const ROOT = join(import.meta.dirname, '../..');
/** Includes `nest build`, which `nest start` runs first. */
const READY_MS = 300_000;
/** Skips type checking, which can exceed `READY_MS` under load. `npm run check` covers it. */
const TSCONFIG = 'test/release/tsconfig.no-check.json';

it(
  '`nest start` builds and runs a server that stores silences and serves the web UI',
  async () => {
    const args = ['-C', ROOT, 'node_modules/.bin/nest', 'start', '--path', TSCONFIG, '--'];
    const server = await startServer({
      program: { name: 'nest', command: 'env', args },
      config: simple(rootRoute(), 'http://127.0.0.1:1/'),
      readyMs: READY_MS,
    });
    try {
      // The response waits for the commit, which a worker thread makes.
      const created = await postJson(`${server.url}/api/v2/silences`, {
        matchers: [{ name: 'alertname', value: 'DiskFull', isRegex: false }],
        startsAt: '2026-01-01T00:00:00Z',
        endsAt: '2199-01-01T00:00:00Z',
        createdBy: 'test',
        comment: 'test',
      });
      expect(created.status).toBe(200);
      expect((await httpRequest(`${server.url}/api/ext/v1/audit`)).status).toBe(200);
      expect((await httpRequest(`${server.url}/`)).text).toContain('./assets/');
    } finally {
      await server.stop();
    }
  },
  READY_MS + 30_000,
);
