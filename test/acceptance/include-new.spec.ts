import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { runTestCli } from '../../src/cli/testing/run-cli.ts';
import type {
  AcknowledgementsResponse,
  AcknowledgementView,
} from '../../src/contract/acknowledgements.ts';
import type { AuditResponse } from '../../src/contract/audit.ts';
import { AccessFiles, type ApiCall, bearer, clientOf } from '../support/access.ts';
import { eventually } from '../support/eventually.ts';
import { httpRequest, type HttpResponse } from '../support/http.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';
import { type Delivery, WebhookSink } from '../support/webhook-sink.ts';

jest.setTimeout(60_000);

const ACKS = '/api/ext/v1/acknowledgements';
const files = new AccessFiles(`
acknowledge: { link_key_file: link.key }
receivers: [{ name: ops, follow_ups: [{ unless: acknowledged, after: 1h, receiver: chat }] }]
access:
  tokens: [{ name: admin, token_file: admin.key }, { name: dba, token_file: dba.key }]
  grants:
    - { to: ['token:admin'], role: admin }
    - { to: ['token:dba'], role: responder, matchers: ['team="db"'] }
`);
let sink: WebhookSink;
let server: Server;
let admin: ApiCall;
let dba: ApiCall;

beforeAll(async () => {
  sink = await WebhookSink.start();
  const hook = `webhook_configs: [{ url: '${sink.url()}' }]`;
  server = await startServer({
    program: tocsinProgram(),
    config: `
route:
  receiver: chat
  group_by: [alertname]
  group_wait: 50ms
  group_interval: 1h
  routes:
    - { receiver: ops, matchers: ['alertname!=Plain'], continue: true }
    - { receiver: wide, matchers: [alertname=Linked], group_by: [alertname], continue: true }
    - { receiver: chat, group_by: [alertname, pod] }
receivers: [{ name: ops, ${hook} }, { name: chat, ${hook} }, { name: wide, ${hook} }]`,
    flags: files.flags,
  });
  admin = clientOf(server.url, bearer('admin'));
  dba = clientOf(server.url, bearer('dba'));
});
afterAll(async () => {
  await server.stop();
  await sink.close();
  files.remove();
});

/** Returns the fingerprint. */
async function post(
  alertname: string,
  pod: string,
  rest: { team?: string; endsAt?: string } = {},
): Promise<string> {
  const { team = 'db', endsAt } = rest;
  await admin('POST', '/api/v2/alerts', [{ labels: { alertname, pod, team }, endsAt }]);
  const filter = `filter=alertname=${alertname}&filter=pod=${pod}`;
  const { text } = await admin('GET', `/api/v2/alerts?${filter}`);
  return (JSON.parse(text) as readonly { fingerprint: string }[])[0]?.fingerprint ?? '';
}

async function acknowledge(client: ApiCall, alertname: string): Promise<string> {
  const body = { alerts: [await post(alertname, '1')], includeNew: true };
  const { status, text } = await client('POST', ACKS, body);
  expect(status).toBe(201);
  return (JSON.parse(text) as AcknowledgementView).id;
}

async function viewOf(id: string): Promise<AcknowledgementView | undefined> {
  const { acknowledgements } = JSON.parse(
    (await admin('GET', ACKS)).text,
  ) as AcknowledgementsResponse;
  return acknowledgements.find((each) => each.id === id);
}

const hasIncluded = (id: string): Promise<unknown> =>
  eventually(async () => ((await viewOf(id))?.included ?? 0) > 0, 'an included alert', 10_000);

describe('the API', () => {
  it('lists what is included, and audits the choice', async () => {
    const id = await acknowledge(admin, 'Listed');
    await post('Listed', '2', { team: 'web' });
    await hasIncluded(id);
    const view = await viewOf(id);
    expect(view).toMatchObject({ alerts: 1, included: 1, firing: 2 });
    expect(view?.includesNew).toEqual([{ alertname: 'Listed' }]);
    expect(view?.page.map(({ included }) => included)).toEqual([undefined, true]);
    const audit = JSON.parse((await admin('GET', '/api/ext/v1/audit')).text) as AuditResponse;
    expect(audit.entries.find(({ target }) => target === id)?.after?.includeNew).toBe(true);
  });

  it('rejects alerts that do not escalate', async () => {
    const body = { alerts: [await post('Plain', '1')], includeNew: true };
    expect(await admin('POST', ACKS, body)).toMatchObject({
      status: 409,
      text: expect.stringContaining('cannot include new alerts'),
    });
  });
});

describe('a scoped responder', () => {
  it('lets a responder withdraw the one alert that is in scope', async () => {
    const alerts = [await post('Split', '1'), await post('Split', '2', { team: 'web' })];
    const { id } = JSON.parse((await admin('POST', ACKS, { alerts })).text) as AcknowledgementView;
    const withdraw = async (index: number): Promise<number> =>
      (await dba('DELETE', `${ACKS}/${id}/alerts/${alerts[index]}`)).status;
    expect([await withdraw(1), await withdraw(0), await withdraw(0)]).toEqual([403, 204, 404]);
    expect((await viewOf(id))?.page.map(({ fingerprint }) => fingerprint)).toEqual(alerts.slice(1));
    const { text } = await admin('GET', `/api/ext/v1/audit?target=${id}`);
    expect(JSON.parse(text)).toMatchObject({
      entries: [
        { action: 'acknowledgement withdrawn', before: { splitId: `${id}.${alerts[0]}` } },
        { action: 'alerts acknowledged' },
      ],
    });
  });

  it('includes only alerts in scope', async () => {
    const id = await acknowledge(dba, 'Scoped');
    await post('Scoped', '2', { team: 'web' });
    await post('Scoped', '3');
    await hasIncluded(id);
    const view = await viewOf(id);
    expect(view?.page.map(({ labels }) => labels['pod'])).toEqual(['1', '3']);
    expect(view?.includesNew).toEqual([{ alertname: 'Scoped', team: 'db' }]);
    expect((await dba('POST', `${ACKS}/${id}/updates`, { forMs: 0 })).status).toBe(200);
  });

  it('cannot extend a wider acknowledgement, nor withdraw it while nothing is firing', async () => {
    const id = await acknowledge(admin, 'Wide');
    expect(await dba('POST', `${ACKS}/${id}/updates`, { forMs: 0 })).toMatchObject({
      status: 403,
      text: expect.stringContaining('includes new alerts outside your scope'),
    });
    expect((await dba('POST', `${ACKS}/${id}/updates`, { comment: 'seen' })).status).toBe(200);
    // A first flush that found nothing firing would end the incident.
    const isFirstPage = ({ payload }: Delivery): boolean =>
      payload.receiver === 'ops' && payload.groupLabels['alertname'] === 'Wide';
    await sink.waitUntil((all) => all.some(isFirstPage), 10_000);
    await post('Wide', '1', { endsAt: new Date().toISOString() });
    expect(await viewOf(id)).toMatchObject({ state: 'active', firing: 0 });
    expect((await dba('DELETE', `${ACKS}/${id}`)).status).toBe(403);
  });
});

it("offers the choice on the links of the incident and of a chat, but not on a narrower group's", async () => {
  const alert = await post('Linked', '1');
  const linkOf = async (receiver: string): Promise<string> => {
    const isOurs = ({ payload }: Delivery): boolean =>
      payload.receiver === receiver && payload.groupLabels['alertname'] === 'Linked';
    await sink.waitUntil((all) => all.some(isOurs), 10_000);
    const { routeLabels } = sink.deliveries.find(isOurs)?.payload as unknown as {
      readonly routeLabels: { readonly ack_url: string };
    };
    return server.url + new URL(routeLabels.ack_url).pathname;
  };
  const submit = (url: string, fields: Record<string, string>): Promise<HttpResponse> =>
    httpRequest(url, {
      method: 'POST',
      headers: { 'content-type': 'application/x-www-form-urlencoded' },
      body: new URLSearchParams({ by: 'ann', ...fields }).toString(),
    });
  const [incident, chat, narrower] = [
    await linkOf('ops'),
    await linkOf('wide'),
    await linkOf('chat'),
  ];
  expect((await httpRequest(chat)).text).toContain('name="include-new"');
  expect((await httpRequest(incident)).text).toContain('name="include-new"');
  expect((await httpRequest(narrower)).text).not.toContain('name="include-new"');
  const form = { alert, seen: String(Date.now()), 'include-new': 'on' };
  expect((await submit(narrower, form)).status).toBe(409);
  const { headers } = await submit(chat, form);
  const id = String(headers['location']).split('=')[1] ?? '';
  expect((await viewOf(id))?.includesNew).toEqual([{ alertname: 'Linked' }]);
  expect((await submit(narrower, { 'take-over': id, by: 'bob' })).status).toBe(409);
  expect((await submit(incident, { 'take-over': id, by: 'bob' })).status).toBe(303);
});

it('is chosen and shown on the command line', async () => {
  const authorized: typeof fetch = (url, init) => {
    const headers = new Headers(init?.headers);
    for (const [name, value] of Object.entries(bearer('admin'))) headers.set(name, value);
    return fetch(url, { ...init, headers });
  };
  const run = async (command: string, ...args: readonly string[]): Promise<string> => {
    const url = `--alertmanager.url=${server.url}`;
    const { out, err } = await runTestCli([command, url, ...args], { fetch: authorized });
    return out + err;
  };
  await post('Typed', '1');
  const lines = (await run('ack', '--include-new', 'Typed')).trimEnd().split('\n');
  expect(lines[0]).toMatch(/ until \S+, or until the group resolves: Typed$/);
  expect(lines[1]).toBe('  includes new alerts with alertname="Typed"');
  await post('Typed', '2');
  await hasIncluded(lines[2] ?? '');
  const listed = await run('acks');
  expect(listed).toContain('2 firing (1 acknowledged, 1 included)');
  expect(listed).toContain('  Typed pod="2" team="db" (included)\n');
  const explained = await run('explain', 'alertname=Typed', 'pod=2', 'team=db');
  expect(explained).toContain('Included in the acknowledgement by');
  expect(await run('ack', '--include-new', '--update=x', '--for=1h')).toContain(
    'requires matchers',
  );
});
