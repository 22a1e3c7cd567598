import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import bcrypt from 'bcryptjs';
import { Cluster } from '../support/cluster.ts';
import { eventually } from '../support/eventually.ts';
import { httpRequest } from '../support/http.ts';
import type { Replica } from '../support/replica.ts';
import { tocsinProgram } from '../support/servers.ts';

const CONFIG = 'route: { receiver: nobody }\nreceivers: [{ name: nobody }]';
const WAIT_MS = 45_000;
const HEADERS = {
  authorization: `Basic ${btoa('ops:secret')}`,
  'content-type': 'application/json',
};

const cluster = new Cluster(CONFIG);
let owner: Replica;
let replica: Replica;
/** Has the main file, but not the password hash. */
let stranger: Replica;

async function read({ server }: Replica, path: string): Promise<string> {
  return (await httpRequest(server.url + path, { headers: HEADERS })).text;
}

async function fire({ server }: Replica, alertname: string): Promise<void> {
  const body = JSON.stringify([{ labels: { alertname } }]);
  const request = { method: 'POST', headers: HEADERS, body };
  expect((await httpRequest(`${server.url}/api/v2/alerts`, request)).status).toBe(200);
}

const shows = (member: Replica, path: string, text: string): Promise<unknown> =>
  eventually(async () => (await read(member, path)).includes(text), text, WAIT_MS);

beforeAll(async () => {
  const file = join(cluster.directory, 'web.yml');
  writeFileSync(file, JSON.stringify({ basic_auth_users: { ops: bcrypt.hashSync('secret', 4) } }));
  const flags = [`--web.config.file=${file}`];
  owner = await cluster.start(tocsinProgram(), { flags });
  replica = await cluster.start(tocsinProgram(), { flags });
  stranger = await cluster.start(tocsinProgram());
  await fire(owner, 'Private');
  await fire(stranger, 'Forged');
}, 180_000);
afterAll(() => cluster[Symbol.asyncDispose]());

it(
  'shares alerts with a replica that has the same files',
  async () => {
    await shows(replica, '/api/v2/alerts', 'Private');
  },
  WAIT_MS,
);

it(
  'shares only silences with a member that lacks the password, and names it',
  async () => {
    await shows(owner, '/api/v2/silences', await stranger.silence('alertname', 'Other'));
    await shows(owner, '/api/ext/v1/status', '"cause":"not-admitted"');
    await shows(stranger, '/api/ext/v1/status', '"cause":"not-admitted-by-peer"');
    const remedy = `add --cluster.peer=${stranger.gossip} to this server`;
    await eventually(() => owner.server.program.output.includes(remedy), remedy, WAIT_MS);

    expect(await read(stranger, '/api/v2/alerts')).not.toContain('Private');
    expect(await read(owner, '/api/v2/alerts')).not.toContain('Forged');
  },
  2 * WAIT_MS,
);

it(
  'admits a replica that restarts with an edited file, although nobody lists it',
  async () => {
    await using pair = new Cluster(CONFIG);
    const storage = pair.storage('edited');
    const first = await pair.start(tocsinProgram());
    const second = await pair.start(tocsinProgram(), { storage });
    // No API shows the key. The first commit creates the file, and readiness does not wait for it.
    const file = join(storage, 'tocsin/state.db');
    const hasKey = (): boolean => existsSync(file) && readFileSync(file).includes('cluster-key');
    await eventually(hasKey, 'the stored cluster key', WAIT_MS);
    await pair.stop(second);

    const config = `${CONFIG}\nglobal: { resolve_timeout: 6m }`;
    const edited = await pair.start(tocsinProgram(), { storage, config });
    await fire(first, 'Shared');
    await shows(edited, '/api/v2/alerts', 'Shared');
  },
  4 * WAIT_MS,
);
