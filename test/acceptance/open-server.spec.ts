import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { AccessFiles } from '../support/access.ts';
import { eventually } from '../support/eventually.ts';
import { httpRequest } from '../support/http.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';

const CONFIG = 'route: { receiver: nobody }\nreceivers: [{ name: nobody }]';
/** The bcrypt hash of `secret`. */
const HASH = '$2b$06$qPlNvhDv12A2PU6JGm8vnuczCTyQHl0cbeT2Vsz93Y73YOiDd6gaa';

let cleanup: AsyncDisposableStack;
let files: AccessFiles;
beforeEach(() => {
  cleanup = new AsyncDisposableStack();
  files = new AccessFiles('access: { grants: [{ to: [anyone], role: admin }] }');
  cleanup.defer(() => files.remove());
});
afterEach(() => cleanup.disposeAsync());

async function start(flags: readonly string[]): Promise<Server> {
  const storage = join(files.directory, 'data');
  const server = await startServer({ program: tocsinProgram(), config: CONFIG, storage, flags });
  cleanup.defer(() => server.stop());
  return server;
}

const logs = (server: Server, text: string): Promise<unknown> =>
  eventually(() => server.program.output.includes(text), text);

it('warns at startup that access control was removed', async () => {
  const guarded = await start(files.flags);
  await guarded.stop();
  expect(guarded.program.output).not.toContain('access control is disabled');
  const open = await start([]);
  await logs(open, 'level=WARN msg="access control is disabled');
});

it('keeps its passwords if the web configuration file is empty after a restart', async () => {
  files.write('users.yml', `basic_auth_users: { alice: ${HASH} }`);
  const flags = [`--web.config.file=${join(files.directory, 'users.yml')}`];
  const first = await start(flags);
  const saved = join(files.directory, 'data/tocsin/web-users.json');
  await eventually(() => existsSync(saved), 'the saved users');
  await first.stop();
  files.write('users.yml', '');
  const url = `${(await start(flags)).url}/api/ext/v1/status`;
  expect((await httpRequest(url)).status).toBe(401);
  const headers = { authorization: `Basic ${btoa('alice:secret')}` };
  expect(await (await fetch(url, { headers })).json()).toMatchObject({
    config: { webFileError: expect.stringContaining('the file is empty') },
  });
});

it('warns about an ignored document in the web configuration', async () => {
  files.write('ignored.yml', '{}\n---\nbasic_auth_users: {}\n');
  const server = await start([`--web.config.file=${join(files.directory, 'ignored.yml')}`]);
  await logs(server, 'document_ignored');
  expect(server.program.output).toMatch(
    /level=WARN .* code=document_ignored location=\S+ignored.yml:2/,
  );
});

it.each([[[]], [['--no-web.cors-wildcard']]])(
  'allows only the listed origin with flags %j',
  async (flags) => {
    const karma = 'http://karma.example.org';
    const server = await start([...flags, `--web.allow-origin=${karma}`]);
    const allowed = async (origin: string): Promise<unknown> => {
      const { headers } = await httpRequest(`${server.url}/api/v2/alerts`, { headers: { origin } });
      return headers['access-control-allow-origin'];
    };
    expect([await allowed(karma), await allowed('https://other.example')]).toEqual([
      karma,
      undefined,
    ]);
  },
);
