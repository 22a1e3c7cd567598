import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { HOUR_MS } from '../../src/base/duration.ts';
import type { AuditResponse } from '../../src/contract/audit.ts';
import type { SchedulesResponse, ShiftsResponse } from '../../src/contract/schedules.ts';
import type { Timeline } from '../../src/contract/timeline.ts';
import { AccessFiles, type ApiCall, bearer, clientOf } from '../support/access.ts';
import { eventually } from '../support/eventually.ts';
import { freePort } from '../support/ports.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';
import { WebhookSink } from '../support/webhook-sink.ts';

jest.setTimeout(120_000);

const EXT = '/api/ext/v1';
const OVERRIDE = `${EXT}/schedules/db/overrides/swap`;
const inHours = (hours: number): string => new Date(Date.now() + hours * HOUR_MS).toISOString();

const files = new AccessFiles(`
schedules:
  - name: db
    location: UTC
    matchers: ['team="db"']
    substitutes: [bob]
    rotations: [{ start: '2020-01-06T09:00', members: [alice] }]
  - { name: web, location: UTC, substitutes: [bob], rotations: [{ start: '2020-01-06T09:00', members: [alice] }] }
receivers: [{ name: db, on_call: { schedule: db } }]
access:
  tokens: [{ name: admin, token_file: admin.key }, { name: dba, token_file: dba.key }]
  grants:
    - { to: ['token:admin'], role: admin }
    - { to: ['token:dba'], role: responder, matchers: ['team="db"'] }
`);

const replicas: Server[] = [];
const addresses: string[] = [];
let sink: WebhookSink;

/** Each server gets a new, empty data directory. */
async function start(position: number): Promise<void> {
  const receivers = ['db', 'alice', 'bob'].map(
    (name) => `{ name: ${name}, webhook_configs: [{ url: '${sink.url(`/${name}`)}' }] }`,
  );
  replicas[position] = await startServer({
    program: tocsinProgram(),
    config: `
route: { receiver: db, group_wait: 100ms, group_interval: 1s }
receivers: [${receivers.join()}]`,
    flags: [
      ...files.flags,
      `--cluster.listen-address=${addresses[position]}`,
      ...addresses.map((address) => `--cluster.peer=${address}`),
    ],
  });
}

function as(token: string, position = 0): ApiCall {
  return clientOf(replicas[position]?.url ?? '', bearer(token));
}

async function read<T>(path: string, position = 0): Promise<T> {
  return JSON.parse((await as('dba', position)('GET', path)).text) as T;
}

async function post(endsAt: string): Promise<void> {
  const alert = { labels: { alertname: 'DiskFull' }, endsAt };
  for (const position of replicas.keys())
    await as('admin', position)('POST', '/api/v2/alerts', [alert]);
}

async function notified(count: number): Promise<readonly string[]> {
  const deliveries = await sink.waitUntil(({ length }) => length >= count, 40_000);
  return deliveries.map(({ path, payload }) => `${path} ${payload.status}`);
}

beforeAll(async () => {
  sink = await WebhookSink.start();
  for (let i = 0; i < 3; i++) addresses.push(`127.0.0.1:${await freePort()}`);
  for (const position of addresses.keys()) await start(position);
});

afterAll(async () => {
  await Promise.all(replicas.map((replica) => replica.stop()));
  await sink.close();
  files.remove();
});

describe('an on-call schedule on three replicas', () => {
  it.each([
    [{ member: 'db' }, 'invalid member "db": expected one of alice, bob'],
    [{ replace: 'alice' }, 'invalid body: unknown field "replace"'],
    [{ member: 'alice' }, 'override has no effect: "alice" is already on call'],
    [{ endsAt: inHours(-1) }, 'expected a future time'],
    [{ endsAt: inHours(91 * 24) }, 'at most 90 days'],
    [{ endsAt: '2030-01-01T09:00' }, 'invalid endsAt: expected an existing date in RFC 3339'],
    [{ startsAt: inHours(9000), endsAt: inHours(9001) }, 'at most 366 days'],
  ])('rejects an invalid override (%#)', async (fields, message) => {
    const body = { member: 'bob', endsAt: inHours(1), ...fields };
    const { status, text } = await as('dba')('PUT', OVERRIDE, body);
    expect([status, JSON.parse(text)]).toMatchObject([
      400,
      { message: expect.stringContaining(message) },
    ]);
  });

  it('lets a scoped responder override only the schedules in scope', async () => {
    const path = `${EXT}/schedules/web/overrides/swap`;
    const body = { member: 'bob', endsAt: inHours(1) };
    expect((await as('dba')('PUT', path, body)).status).toBe(403);
    expect((await as('admin')('PUT', path, body)).status).toBe(200);
    expect((await as('dba')('DELETE', path)).status).toBe(403);
    const absence = { person: 'alice', endsAt: inHours(1) };
    expect((await as('dba')('PUT', `${EXT}/absences/x`, absence)).status).toBe(403);
    expect((await as('dba')('DELETE', `${EXT}/schedules/web/changes/swap`)).status).toBe(403);
    const swap = { first: body, second: body };
    expect((await as('dba')('PUT', `${EXT}/schedules/web/swaps/x`, swap)).status).toBe(403);
    const { schedules } = await read<SchedulesResponse>(`${EXT}/schedules`);
    expect(schedules.map(({ canOverride }) => canOverride)).toEqual([true, false]);
  });

  it('accepts null fields and an offset without a colon', async () => {
    const endsAt = inHours(2).replace('Z', '+0100');
    const body = { member: 'alice', endsAt, startsAt: null, replaces: null, comment: null };
    expect((await as('admin')('PUT', `${EXT}/schedules/web/overrides/x`, body)).status).toBe(200);
  });

  it('lists overlapping overrides with the creation times that decide their precedence', async () => {
    const { schedules } = await read<SchedulesResponse>(`${EXT}/schedules`);
    const createdAtMs = (id: string): number =>
      Date.parse(schedules[1]?.overrides.find((each) => each.id === id)?.createdAt ?? '');
    expect(createdAtMs('x')).toBeGreaterThan(createdAtMs('swap'));
  });

  it('pages the new member once at a handover, and audits the override once', async () => {
    await post(inHours(1));
    await notified(1);
    const body = { member: 'bob', endsAt: inHours(1), comment: 'dentist' };
    for (let i = 0; i < 2; i++)
      expect((await as('dba', 1)('PUT', OVERRIDE, body)).status).toBe(200);
    expect(await notified(2)).toEqual(['/alice firing', '/bob firing']);

    const { entries } = await read<AuditResponse>(`${EXT}/audit?target=db`, 1);
    expect(entries).toMatchObject([
      { action: 'override created', by: 'dba', after: { member: 'bob' } },
    ]);
    const fingerprint = sink.deliveries[0]?.payload.alerts[0]?.fingerprint;
    const timeline = (): Promise<Timeline> => read(`${EXT}/alerts/${fingerprint}/timeline`, 2);
    await eventually(async () => (await timeline()).receivers[0]?.state === 'sent', 'delivery');
    const { handovers } = await timeline();
    expect(handovers?.[0]).toMatchObject({ previousMember: 'alice', member: 'bob' });
  });

  it('keeps the override through a rollout onto empty disks, and resolves for both members', async () => {
    for (const [position, replica] of replicas.entries()) {
      await replica.stop();
      await start(position);
    }
    for (const position of replicas.keys()) {
      const { shifts } = await read<ShiftsResponse>(`${EXT}/schedules/db/shifts`, position);
      expect(shifts).toMatchObject([
        { member: 'bob', override: 'swap', backups: [{ member: 'alice' }] },
        { member: 'alice', continues: true },
      ]);
    }
    await post(inHours(0));
    expect((await notified(4)).slice(2).sort()).toEqual(['/alice resolved', '/bob resolved']);
  });
});
