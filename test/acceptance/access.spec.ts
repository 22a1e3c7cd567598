import { request as nodeRequest } from 'node:http';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { ApiModule } from '../../src/api/api.module.ts';
import type { OpenApiDocument } from '../../src/api/ext/openapi/openapi-document.ts';
import type { AcknowledgementView } from '../../src/contract/acknowledgements.ts';
import type { AuditResponse } from '../../src/contract/audit.ts';
import type { EscalationPreview } from '../../src/contract/incident-actions.ts';
import { routesOfModule } from '../../src/api/http/routes.ts';
import { DAY_MS, HOUR_MS } from '../../src/base/duration.ts';
import { runTestCli } from '../../src/cli/testing/run-cli.ts';
import {
  AccessFiles,
  type ApiCall,
  basic,
  bearer,
  clientOf,
  keyOf,
  silenceBody,
  type TestMatcher,
} from '../support/access.ts';
import { eventually } from '../support/eventually.ts';
import { httpRequest, type HttpResponse } from '../support/http.ts';
import { freePort } from '../support/ports.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';

const UNREACHABLE = `http://127.0.0.1:${await freePort()}`;
const CONFIG = `
route:
  receiver: nobody
  group_by: [alertname]
  routes: [{ matchers: ['alertname="Foreign"'], receiver: web, group_wait: 0s }]
receivers:
  - { name: nobody }
  - { name: substitute }
  - { name: web, webhook_configs: [{ url: '${UNREACHABLE}/web' }] }
  - { name: lead, webhook_configs: [{ url: '${UNREACHABLE}/lead' }] }
time_intervals: [{ name: weekends, time_intervals: [{ weekdays: [saturday] }] }]
`;
const RULES = `
silence_rules: { max_duration: 1d, comment_pattern: '\\S', require_one_of: [alertname, instance] }
`;
/** Enables every optional route. Nothing listens on the issuer's port, so the provider is down. */
const EXTENSIONS = `${RULES}
acknowledge: { link_key_file: link.key }
relay: {}
sources: [{ name: grafana, kind: grafana, token_file: source.key }]
receivers: [{ name: web, follow_ups: [{ unless: acknowledged, after: 1h, receiver: lead }] }]
schedules:
  - name: web
    location: UTC
    matchers: ['team="web"']
    page_labels: { team: web }
    substitutes: [substitute]
    rotations: [{ start: '2020-01-06T09:00', members: [nobody] }]
page: { views: [{ name: Confidential, matchers: ['team="db"'] }] }
access:
  tokens:
    - { name: viewer, token_file: viewer.key }
    - { name: responder, token_file: responder.key }
    - { name: sender, token_file: sender.key }
    - { name: reloader, token_file: reloader.key }
    - { name: admin, token_file: admin.key }
    - { name: ungranted, token_file: ungranted.key }
  proxy: { from: [127.0.0.1/32], groups_header: X-Forwarded-Groups }
  oidc:
    issuer: ${UNREACHABLE}
    client_id: tocsin
    client_secret_file: client.key
    session_key_file: session.key
  grants:
    - { to: [signed-in, 'token:viewer'], role: viewer }
    - { to: ['token:responder'], role: responder }
    - { to: ['token:sender'], role: sender }
    - { to: ['token:reloader'], role: reloader }
    - { to: ['token:admin', 'basic:emergency'], role: admin }
    - { to: ['group:数据库'], role: responder, matchers: ['team="db"'] }
`;
const EXT = '/api/ext/v1';

const files = new AccessFiles(EXTENSIONS);
const storage = join(files.directory, 'data');
let server: Server;
let admin: ApiCall;
/** A responder for `team="db"`, signed in at the proxy. */
let dba: ApiCall;

const latin1 = (text: string): string => Buffer.from(text).toString('latin1');
const DBA = { 'x-forwarded-user': latin1('王芳'), 'x-forwarded-groups': latin1('ops, 数据库') };
const as = (credentials: Record<string, string | string[]>): ApiCall =>
  clientOf(server.url, credentials);
const equal = (name: string, value: string): TestMatcher => ({ name, operator: '=', value });
const DISK = equal('alertname', 'DiskFull');
const DB = [DISK, equal('team', 'db')];

// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- responses are untyped
function json<T>({ status, text }: HttpResponse): T {
  if (status >= 300) throw new Error(`unexpected response: ${status} ${text}`);
  return JSON.parse(text) as T;
}

beforeAll(async () => {
  server = await startServer({
    program: tocsinProgram(),
    config: CONFIG,
    storage,
    flags: [...files.flags, '--web.allow-origin=https://karma.example.com'],
  });
  admin = as(bearer('admin'));
  dba = as(DBA);
});
afterAll(async () => {
  await server.stop();
  files.remove();
});

describe('every route', () => {
  const CLIENTS = ['anonymous', 'ungranted', 'viewer', 'responder', 'reloader', 'sender', 'admin'];
  const READERS = 'viewer responder admin';
  /** Allowed callers per route, independent of the declarations. Unlisted reads allow `READERS`. */
  const ALLOWED: Readonly<Record<string, readonly string[]>> = {
    [CLIENTS.join(' ')]: [
      'GET /-/healthy',
      'GET /-/ready',
      'GET /-/login',
      'POST /-/login',
      'GET /-/callback',
      'POST /-/logout',
      'GET /sign-in',
      'GET /ack/{token}',
      'POST /ack/{token}',
      'GET /calendar/{token}.ics',
    ],
    [READERS]: [
      `POST ${EXT}/explain`,
      `POST ${EXT}/silences/preview`,
      `POST ${EXT}/silences/expire/preview`,
      `POST ${EXT}/acknowledgements/preview`,
      `POST ${EXT}/escalations/preview`,
      `POST ${EXT}/schedules/{name}/overrides/{id}/preview`,
      `POST ${EXT}/schedules/{name}/swaps/{id}/preview`,
      `POST ${EXT}/absences/{id}/preview`,
    ],
    'viewer responder sender admin': ['GET /metrics'],
    'responder admin': [
      'POST /api/v2/silences',
      'DELETE /api/v2/silence/{silenceID}',
      'DELETE /api/v1/silence/{id}',
      `POST ${EXT}/silences`,
      `POST ${EXT}/silences/expire`,
      `PUT ${EXT}/silences/named/{name}`,
      `PUT ${EXT}/schedules/{name}/overrides/{id}`,
      `PUT ${EXT}/schedules/{name}/swaps/{id}`,
      `PUT ${EXT}/absences/{id}`,
      `DELETE ${EXT}/schedules/{name}/changes/{id}`,
      `DELETE ${EXT}/schedules/{name}/overrides/{id}`,
      `DELETE ${EXT}/silences/named/{name}`,
      `POST ${EXT}/acknowledgements`,
      `POST ${EXT}/acknowledgements/{id}/updates`,
      `DELETE ${EXT}/acknowledgements/{id}`,
      `DELETE ${EXT}/acknowledgements/{id}/alerts/{fingerprint}`,
      `POST ${EXT}/alerts/{fingerprint}/resolve`,
      `POST ${EXT}/escalations`,
      `POST ${EXT}/schedules/{name}/pages`,
    ],
    'responder sender admin': ['POST /api/v1/alerts', 'POST /api/v1/silences'],
    'reloader sender admin': ['POST /-/reload'],
    'sender admin': [
      'POST /api/v2/alerts',
      'POST /{client}/webhook',
      `POST ${EXT}/sources/{name}`,
      `PUT ${EXT}/sources/{name}`,
    ],
    admin: [`POST ${EXT}/receivers/{name}/test`, `DELETE ${EXT}/expected-alerts/{name}`],
  };

  it.each(routesOfModule(ApiModule).map((route) => [route.method, route.path, route] as const))(
    '%s %s admits exactly its roles',
    async (method, path, { role, consumes }) => {
      const [listed] =
        Object.entries(ALLOWED).find(([, all]) => all.includes(`${method} ${path}`)) ?? [];
      const allowed = (listed ?? (method === 'GET' ? READERS : 'unlisted')).split(' ');
      expect(role).toBeDefined();
      expect(allowed).not.toEqual(['unlisted']);
      const outcomes = [];
      for (const client of CLIENTS) {
        const type = consumes === 'form' ? 'application/x-www-form-urlencoded' : 'application/json';
        const { status } = await httpRequest(server.url + path.replaceAll(/\{\w+\}/g, 'x'), {
          method,
          headers: { 'content-type': type, ...(client !== 'anonymous' && bearer(client)) },
          ...(method !== 'GET' && { body: '{}' }),
        });
        outcomes.push(`${client}: ${status === 401 || status === 403 ? status : 'allowed'}`);
      }
      const denied = (client: string): number => (client === 'anonymous' ? 401 : 403);
      expect(outcomes).toEqual(
        CLIENTS.map(
          (client) => `${client}: ${allowed.includes(client) ? 'allowed' : denied(client)}`,
        ),
      );
    },
  );

  it('of the OpenAPI document rejects a responder of another team, unless it only reads', async () => {
    const requests = await requestsOfWebTeam();
    const { paths } = json<OpenApiDocument>(await admin('GET', `${EXT}/openapi.json`));
    const documented = Object.entries(paths).flatMap(([path, operations]) =>
      Object.keys(operations).map((method) => `${method.toUpperCase()} ${EXT}${path}`),
    );
    const declared = routesOfModule(ApiModule).map(({ method, path }) => `${method} ${path}`);
    // The test above checks anonymous users and viewers on the declared routes.
    expect(declared).toEqual(expect.arrayContaining(documented));

    const outcomes: Record<string, string> = {};
    const expected: Record<string, string> = {};
    for (const route of new Set([...documented, ...(ALLOWED['responder admin'] ?? [])])) {
      const [method = '', path = ''] = route.split(' ');
      const [target = path.replaceAll(/\{\w+\}/g, 'web'), body] = requests[route] ?? [];
      const { status, text } = await dba(
        method,
        target,
        body ?? (method === 'GET' ? undefined : {}),
      );
      const reason = text.includes('outside your scope') ? 'out of scope' : `${status}`;
      const isRead = method === 'GET' || ALLOWED[READERS]?.includes(route) === true;
      outcomes[route] = isRead && status !== 401 && status !== 403 ? 'allowed' : reason;
      const mayRespond = ALLOWED['responder admin']?.includes(route) === true;
      expected[route] = isRead ? 'allowed' : mayRespond ? 'out of scope' : '403';
    }
    // API v1 is removed.
    expect(outcomes).toEqual({ ...expected, 'DELETE /api/v1/silence/{id}': '410' });
  });

  /** Creates objects of the web team. Returns a valid request that changes one, for each route of responders. */
  async function requestsOfWebTeam(): Promise<
    Record<string, [target?: string | undefined, body?: object]>
  > {
    const inHours = (hours: number): string => new Date(Date.now() + hours * HOUR_MS).toISOString();
    const labels = { alertname: 'Foreign', team: 'web' };
    await admin('POST', `${EXT}/sources/grafana`, {
      alerts: [{ status: 'firing', fingerprint: 'foreign', labels }],
    });
    const alerts = json<{ fingerprint: string }[]>(
      await admin('GET', '/api/v2/alerts?filter=alertname%3DForeign'),
    ).map(({ fingerprint }) => fingerprint);
    const preview = async (): Promise<EscalationPreview> =>
      json(await admin('POST', `${EXT}/escalations/preview`, { alerts }));
    await eventually(async () => (await preview()).alerts.length > 0, 'a step to escalate to');
    const { id } = json<AcknowledgementView>(
      await admin('POST', `${EXT}/acknowledgements`, { alerts }),
    );
    const ack = `${EXT}/acknowledgements/${id}`;
    const silence = silenceBody([equal('alertname', 'Other'), equal('team', 'web')]);
    const { silenceID } = json<{ silenceID: string }>(
      await admin('POST', '/api/v2/silences', silence),
    );
    const named = { matchers: ['alertname="Other"', 'team="web"'], comment: 'known' };
    json(await admin('PUT', `${EXT}/silences/named/web`, named));
    const override = { member: 'substitute', endsAt: inHours(1) };
    json(await admin('PUT', `${EXT}/schedules/web/overrides/web`, override));
    const swap = {
      first: { member: 'substitute', endsAt: inHours(0.5) },
      second: { member: 'nobody', startsAt: inHours(2), endsAt: inHours(3) },
    };
    return {
      'POST /api/v2/silences': [undefined, silence],
      'DELETE /api/v2/silence/{silenceID}': [`/api/v2/silence/${silenceID}`],
      [`POST ${EXT}/silences`]: [undefined, { key: 'web', id: silenceID, comment: 'mine' }],
      [`POST ${EXT}/silences/expire`]: [undefined, { ids: [silenceID] }],
      [`PUT ${EXT}/silences/named/{name}`]: [undefined, named],
      [`PUT ${EXT}/schedules/{name}/overrides/{id}`]: [undefined, override],
      [`PUT ${EXT}/schedules/{name}/swaps/{id}`]: [`${EXT}/schedules/web/swaps/swap`, swap],
      [`PUT ${EXT}/absences/{id}`]: [
        `${EXT}/absences/ill`,
        { person: 'nobody', endsAt: inHours(5) },
      ],
      [`POST ${EXT}/schedules/{name}/pages`]: [undefined, { id: 'a', message: 'Help' }],
      [`POST ${EXT}/acknowledgements`]: [undefined, { alerts }],
      [`POST ${EXT}/acknowledgements/{id}/updates`]: [`${ack}/updates`, { takeOver: true }],
      [`DELETE ${EXT}/acknowledgements/{id}`]: [ack],
      [`DELETE ${EXT}/acknowledgements/{id}/alerts/{fingerprint}`]: [`${ack}/alerts/${alerts[0]}`],
      [`POST ${EXT}/alerts/{fingerprint}/resolve`]: [`${EXT}/alerts/${alerts[0]}/resolve`],
      [`POST ${EXT}/escalations`]: [undefined, { alerts, preview: (await preview()).id }],
    };
  }
});

describe('authentication', () => {
  it.each([
    ['no credentials', {}, 401],
    ['the wrong role', bearer('viewer'), 403],
  ])('rejects a request with %s before reading its body', async (_, credentials, expected) => {
    const headers = { ...credentials, 'content-type': 'application/json', 'content-length': 30e6 };
    const request = nodeRequest(`${server.url}/api/v2/alerts`, { method: 'POST', headers });
    const status = await new Promise((resolve, reject) => {
      request.on('response', ({ statusCode }) => resolve(statusCode)).on('error', reject);
      request.write('[');
    });
    request.destroy();
    expect(status).toBe(expected);
  });

  it.each([
    ['token', bearer('unknown')],
    ['password', basic('emergency', 'wrong')],
    ['scheme', { authorization: 'Negotiate x' }],
    ['repeated user header', { 'x-forwarded-user': ['a', 'b'] }],
  ])('never treats an invalid %s as anonymous', async (_, credentials) => {
    expect((await as(credentials)('GET', '/-/login')).status).toBe(401);
  });

  it('ignores proxy headers from an untrusted address, whatever X-Forwarded-For says', async () => {
    const headers = { ...DBA, 'x-forwarded-for': '127.0.0.1' };
    const status = await new Promise((resolve, reject) => {
      nodeRequest(`${server.url}${EXT}/me`, { headers, localAddress: '127.0.0.2', agent: false })
        .on('response', (response) => resolve(response.resume().statusCode))
        .on('error', reject)
        .end();
    });
    expect(status).toBe(401);
  });

  it('prefers the proxy header to a token, and reports subjects, grants and rules', async () => {
    expect(json(await as({ ...DBA, ...bearer('admin') })('GET', `${EXT}/me`))).toEqual({
      user: '王芳',
      subjects: ['proxy:王芳', 'group:ops', 'group:数据库', 'signed-in', 'anyone'],
      grants: [
        { role: 'viewer', matchers: [] },
        { role: 'responder', matchers: [{ ...equal('team', 'db'), text: 'team="db"' }] },
      ],
      rules: {
        maxDurationMs: DAY_MS,
        commentPattern: '\\S',
        requireOneOf: ['alertname', 'instance'],
      },
    });
  });

  it("accepts a source's token only for that source", async () => {
    const source = as(bearer('source'));
    expect((await source('POST', `${EXT}/sources/grafana`, { alerts: [] })).status).toBe(200);
    expect((await source('POST', '/api/v2/alerts', [])).status).toBe(401);
  });

  it('serves the web UI to anyone, but shared views only to viewers', async () => {
    const anonymous = await as({})('GET', '/');
    expect([anonymous.status, anonymous.text.includes('Confidential')]).toEqual([200, false]);
    expect((await dba('GET', '/')).text).toContain('Confidential');
  });

  it('counts rejected senders', async () => {
    const count = async (): Promise<number> =>
      Number(
        /^tocsin_web_refused_senders_total (\d+)/m.exec((await admin('GET', '/metrics')).text)?.[1],
      );
    const before = await count();
    for (const credentials of [{}, bearer('unknown'), bearer('viewer')])
      await as(credentials)('POST', '/api/v2/alerts', []);
    await as({})('POST', '/-/reload');
    await as({})('GET', '/api/v2/alerts');
    expect(await count()).toBe(before + 4);
  });

  it('logs the received and the expected subjects of a rejected request', async () => {
    await as({ 'x-forwarded-user': 'ann', 'x-forwarded-groups': 'staff|sre' })('POST', '/-/reload');
    await eventually(
      () => Promise.resolve(server.program.output.includes('staff|sre')),
      'the warning',
    );
    expect(server.program.output).toMatch(
      /request rejected.* route=\/-\/reload .*received_subjects=.*group:staff\|sre.* expected_subjects=.*token:reloader/,
    );
  });
});

describe('while the OIDC provider is down', () => {
  it('logs the network error', async () => {
    await as({})('GET', '/-/login');
    await eventually(
      () => Promise.resolve(server.program.output.includes('OIDC discovery failed')),
      'the warning',
    );
    expect(server.program.output).toMatch(/OIDC discovery failed.* err="Get .*ECONNREFUSED/);
  });

  it('offers the emergency password, whose session cannot renew itself', async () => {
    const page = await as({})('GET', '/-/login?next=%23/silences');
    expect([page.status, page.text]).toEqual([503, expect.stringContaining('with=password')]);
    const path = '/-/login?with=password&next=//example.com';
    const { headers } = await as(basic('emergency'))('GET', path);
    expect(headers.location).toBe('../#//example.com');
    const session = as({ cookie: headers['set-cookie']?.[0]?.split(';')[0] ?? '' });
    expect(json(await session('GET', `${EXT}/me`))).toMatchObject({ user: 'emergency' });
    expect((await session('GET', path)).status).toBe(401);
  });
});

describe('silences', () => {
  async function create(client: ApiCall, body: object): Promise<{ createdBy: string; id: string }> {
    const { silenceID } = json<{ silenceID: string }>(
      await client('POST', '/api/v2/silences', body),
    );
    return json(await admin('GET', `/api/v2/silence/${silenceID}`));
  }

  it('store and audit the verified author', async () => {
    const { id, createdBy } = await create(dba, silenceBody(DB));
    const { entries } = json<AuditResponse>(await admin('GET', `${EXT}/audit?target=${id}`));
    expect(createdBy).toBe('王芳');
    expect(entries).toMatchObject([{ by: '王芳', subject: 'proxy:王芳' }]);
  });

  it('name both the claimed author and the token, also after an edit', async () => {
    const token = as(bearer('responder'));
    const { id, createdBy } = await create(token, silenceBody(DB));
    expect(createdBy).toBe('claimed (via responder)');
    expect(await create(token, silenceBody(DB, { id, createdBy }))).toMatchObject({ createdBy });
  });

  it('outside the scope are rejected with the matcher to add', async () => {
    const { status, text } = await dba('POST', '/api/v2/silences', silenceBody([DISK]));
    expect([status, JSON.parse(text)]).toEqual([
      403,
      'silence is outside your scope: add team="db"; for other alerts, even those reassigned to you, ask their team or an admin',
    ]);
  });

  it("of another team's alert are rejected with the team to ask", async () => {
    const body = silenceBody([DISK, equal('team', 'web')]);
    const { status, text } = await dba('POST', '/api/v2/silences', body);
    expect([status, JSON.parse(text)]).toEqual([
      403,
      'silence is outside your scope: ask a responder for team="web" or an admin to create it; you can silence only alerts with team="db", even after a reassignment',
    ]);
  });

  const inDays = (days: number): string => new Date(Date.now() + days * DAY_MS).toISOString();
  const soon = inDays(0.5);
  const retraction = { 'tocsin/retracted': `${inDays(0)} ${inDays(999)} ${soon}` };
  it.each([
    ['max_duration', silenceBody(DB, { endsAt: inDays(2) })],
    ['max_duration', silenceBody(DB, { endsAt: soon, annotations: retraction })],
    ['comment_pattern', silenceBody(DB, { comment: ' ' })],
    ['require_one_of', silenceBody([equal('team', 'db'), { ...DISK, operator: '!=' }])],
  ])('must follow %s, unless an admin creates them', async (rule, body) => {
    const { status, text } = await dba('POST', '/api/v2/silences', body);
    expect([status, text]).toEqual([400, expect.stringContaining(rule)]);
    expect((await admin('POST', '/api/v2/silences', body)).status).toBe(200);
  });

  it.each([
    ['max_duration', { comment: 'open-ended' }],
    ['max_duration', { comment: 'recurring', time_intervals: ['weekends'] }],
    ['comment_pattern', { ends_at: soon }],
  ])('with a name must follow %s: %j', async (rule, fields) => {
    const body = { matchers: ['alertname="X"', 'team="db"'], ...fields };
    const { status, text } = await dba('PUT', `${EXT}/silences/named/window`, body);
    expect([status, text]).toEqual([400, expect.stringContaining(rule)]);
  });

  it('with a name are not audited as expired by their creator when another user deletes them', async () => {
    const path = `${EXT}/silences/named/deleted`;
    const body = { matchers: ['alertname="X"', 'team="db"'], comment: '换盘', ends_at: soon };
    const { next } = json<{ next: { id: string }[] }>(await dba('PUT', path, body));
    await admin('DELETE', path);
    const { entries } = json<AuditResponse>(
      await admin('GET', `${EXT}/audit?target=${next[0]?.id ?? ''}`),
    );
    expect(entries).toMatchObject([
      { action: 'silence expired', by: 'tocsin' },
      { action: 'silence created', by: '王芳' },
    ]);
  });

  interface Stored {
    readonly id: string;
    readonly createdBy: string;
  }
  const edit = (stored: Stored, changes: object): Promise<HttpResponse> =>
    dba('POST', '/api/v2/silences', { ...stored, ...changes });

  it('with a name are audited with their times', async () => {
    const [first, second] = [1, 2].map((days) =>
      new Date(Date.now() + days * DAY_MS).toISOString(),
    );
    for (const end of [first, second])
      json(
        await admin('PUT', `${EXT}/silences/named/extended`, { matchers: ['a="b"'], ends_at: end }),
      );
    const { entries } = json<AuditResponse>(await admin('GET', `${EXT}/audit?target=extended`));
    expect(entries[0]).toMatchObject({ before: { endsAt: first }, after: { endsAt: second } });
  });

  it('keep their creator when another user extends them, and the audit log names that user', async () => {
    const stored = await create(admin, silenceBody(DB));
    const { id, createdBy } = stored;
    expect(await create(dba, { ...stored, endsAt: soon })).toMatchObject({ id, createdBy });
    const { entries } = json<AuditResponse>(await admin('GET', `${EXT}/audit?target=${id}`));
    expect(entries[0]).toMatchObject({ action: 'silence changed', by: '王芳' });
  });

  it.each([
    ['comment', { comment: 'forged' }],
    ['creator', { createdBy: 'forged' }],
    ['annotations', { annotations: { 'tocsin/until': 'resolved' } }],
    ['matchers', { ...silenceBody([...DB, equal('a', 'b')]), createdBy: 'claimed (via admin)' }],
    ['start', { startsAt: inDays(0.01) }],
  ])('are attributed to the user who changes their %s', async (_, changes) => {
    const stored = await create(admin, silenceBody(DB));
    expect(await create(dba, { ...stored, ...changes })).toMatchObject({ createdBy: '王芳' });
  });

  it('are attributed to the user who recreates them by their ID', async () => {
    const stored = await create(admin, silenceBody(DB));
    await admin('DELETE', `/api/v2/silence/${stored.id}`);
    await eventually(
      async () => (await admin('GET', `/api/v2/silence/${stored.id}`)).text.includes('expired'),
      'the expiry',
    );
    expect(await create(dba, stored)).toMatchObject({ createdBy: '王芳' });
  });

  describe('of a maintenance window that require_one_of would reject', () => {
    async function plan(name: string, team: string, startsInDays = -1): Promise<Stored> {
      const body = {
        matchers: [`team="${team}"`],
        starts_at: inDays(startsInDays),
        ends_at: inDays(0.2),
      };
      const { next } = json<{ next: { id: string }[] }>(
        await admin('PUT', `${EXT}/silences/named/${name}`, body),
      );
      return json(await admin('GET', `/api/v2/silence/${next[0]?.id ?? ''}`));
    }

    it('can be extended while they are active', async () => {
      const stored = await plan('extended', 'db');
      const { id, createdBy } = stored;
      const extended = await create(dba, { ...stored, endsAt: soon });
      expect(extended).toMatchObject({ id, createdBy, endsAt: soon });
    });

    it.each([
      ['max_duration', { endsAt: inDays(1.1) }],
      ['require_one_of', { comment: 'other work' }],
      ['require_one_of', { id: '' }],
      ['require_one_of', { startsAt: inDays(0.1) }],
      ['require_one_of', { annotations: { 'tocsin/until': 'resolved' } }],
    ])('must follow %s with %j', async (rule, changes) => {
      const { status, text } = await edit(await plan('edited', 'db'), changes);
      expect([status, text]).toEqual([400, expect.stringContaining(rule)]);
    });

    it('cannot be extended outside the scope or before they start, nor can an ordinary silence', async () => {
      const others = [
        await plan('foreign', 'web'),
        await plan('pending', 'db', 0.1),
        await create(admin, silenceBody([equal('team', 'db')])),
      ];
      const responses = await Promise.all(others.map((each) => edit(each, { endsAt: soon })));
      expect(responses.map(({ status }) => status)).toEqual([403, 400, 400]);
    });
  });

  it('of another team cannot be skipped before they are created', async () => {
    const body = { matchers: ['team="web"'], starts_at: inDays(9), ends_at: inDays(10) };
    const { next } = json<{ next: { id: string }[] }>(
      await admin('PUT', `${EXT}/silences/named/later`, body),
    );
    const ids = next.map(({ id }) => id);
    expect((await dba('POST', `${EXT}/silences/expire`, { ids })).status).toBe(403);
  });
});

describe('alerts', () => {
  const fingerprints = new Map<string, string>();
  const ACKS = `${EXT}/acknowledgements`;

  beforeAll(async () => {
    // A request for a group skips the alerts that earlier tests have silenced.
    const silences = json<{ id: string }[]>(await admin('GET', '/api/v2/silences'));
    for (const { id } of silences) await admin('DELETE', `/api/v2/silence/${id}`);
    const alerts = ['db', 'web'].map((team) => ({
      status: 'firing',
      fingerprint: team,
      labels: { alertname: 'Down', team },
    }));
    await admin('POST', `${EXT}/sources/grafana`, { alerts });
    const listed = json<{ fingerprint: string; labels: { team: string } }[]>(
      await admin('GET', '/api/v2/alerts?filter=alertname%3DDown'),
    );
    for (const { labels, fingerprint } of listed) fingerprints.set(labels.team, fingerprint);
  });

  it('outside the scope cannot be acknowledged by name', async () => {
    const { status, text } = await dba('POST', ACKS, { alerts: [...fingerprints.values()] });
    expect([status, text]).toEqual([403, expect.stringContaining('expected team=')]);
  });

  it('of a group are narrowed to the scope', async () => {
    const { text } = await admin('GET', `${EXT}/alerts/${fingerprints.get('db')}`);
    const { groups } = JSON.parse(text) as { groups: { id: string }[] };
    const made = json<AcknowledgementView>(
      await dba('POST', ACKS, { group: groups[0]?.id, by: 'x' }),
    );
    expect([made.by, made.page.map(({ labels }) => labels['team'])]).toEqual(['王芳', ['db']]);
    expect((await dba('DELETE', `${ACKS}/${made.id}`)).status).toBe(204);
  });

  it('cannot be unacknowledged or taken over together with alerts outside the scope', async () => {
    const { id } = json<AcknowledgementView>(
      await admin('POST', ACKS, { alerts: [...fingerprints.values()] }),
    );
    expect((await dba('DELETE', `${ACKS}/${id}`)).status).toBe(403);
    expect((await dba('POST', `${ACKS}/${id}/updates`, { takeOver: true })).status).toBe(403);
  });

  it('can be resolved only within the scope', async () => {
    const resolve = async (team: string): Promise<number> =>
      (await dba('POST', `${EXT}/alerts/${fingerprints.get(team)}/resolve`, {})).status;
    expect([await resolve('web'), await resolve('db')]).toEqual([403, 204]);
  });
});

describe('CORS', () => {
  it.each([
    ['https://karma.example.com', 'https://karma.example.com'],
    ['https://other.example.com', undefined],
  ])('allows %s: %s', async (origin, expected) => {
    const preflight = await as({
      origin,
      'access-control-request-method': 'GET',
      'access-control-request-headers': 'authorization',
    })('OPTIONS', '/api/v2/alerts');
    const read = await as({ origin, ...bearer('viewer') })('GET', '/api/v2/alerts');
    const allowed = [preflight, read].map(({ headers }) => headers['access-control-allow-origin']);
    expect(allowed).toEqual([expected, expected]);
  });
});

async function exportWarnings(): Promise<string> {
  const output = join(files.directory, 'export');
  const { code, err } = await runTestCli([
    'export',
    `--storage.path=${storage}`,
    `--output=${output}`,
    '--force',
  ]);
  if (code !== 0) throw new Error(err);
  return err;
}

it('tocsin export warns that Alertmanager does not accept tokens', async () => {
  expect(await exportWarnings()).toContain('Alertmanager rejects alerts sent with a bearer token');
});

describe('a reload', () => {
  const reload = async (): Promise<number> =>
    (await as(basic('emergency'))('POST', '/-/reload')).status;
  const read = async (name: string): Promise<number> =>
    (await as(bearer(name))('GET', `${EXT}/me`)).status;

  it('rotates a token, and keeps the previous configuration if a token is invalid', async () => {
    files.write('viewer.key', `${keyOf('next')}\n${keyOf('viewer')}\n`);
    expect([await reload(), await read('next'), await read('viewer')]).toEqual([200, 200, 200]);
    files.write('viewer.key', 'short');
    expect([await reload(), await read('next')]).toEqual([500, 200]);
    files.write('viewer.key', keyOf('next'));
    expect([await reload(), await read('viewer')]).toEqual([200, 401]);
  });

  it('that fails does not show the error to the reloader role', async () => {
    files.write('viewer.key', 'short');
    const failure = async (name: string): Promise<string> =>
      (await as(bearer(name))('POST', '/-/reload')).text;
    expect(await failure('sender')).toContain('viewer.key');
    expect(await failure('reloader')).toBe('failed to reload config: see the server log\n');
  });

  it('that removes access leaves passwords and applies silence rules to everyone', async () => {
    files.writeExtensions(RULES);
    expect([await reload(), await read('admin')]).toEqual([200, 401]);
    const body = silenceBody(DB, { comment: '' });
    expect((await as(basic('emergency'))('POST', '/api/v2/silences', body)).status).toBe(400);
    await eventually(async () => (await exportWarnings()) === '', 'an export without a warning');
  });

  it('that removed access is logged once, and audited', async () => {
    const { entries } = json<AuditResponse>(await as(basic('emergency'))('GET', `${EXT}/audit`));
    expect(entries.find(({ action }) => action === 'configuration reloaded')).toMatchObject({
      before: { accessControl: true },
      after: { accessControl: false },
    });
    expect(server.program.output.match(/level=WARN msg="access control is disabled/g)).toHaveLength(
      1,
    );
  });
});
