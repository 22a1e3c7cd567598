// The extension API tells each client what its scope excludes.
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { AcknowledgementsResponse } from '../../src/contract/acknowledgements.ts';
import type { AlertsResponse, GroupAlertsResponse } from '../../src/contract/alerts.ts';
import type { SilencesResponse } from '../../src/contract/silences.ts';
import { LabelSet } from '../../src/labels/label-set.ts';
import { AccessFiles, clientOf, silenceBody } from '../support/access.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';

const files = new AccessFiles(`
access:
  proxy: { from: [127.0.0.1] }
  grants:
    - { to: ['proxy:dan'], role: responder, matchers: ['team=~"[[:alpha:]]b"'] }
    - { to: ['proxy:wendy'], role: responder, matchers: [team=web] }
    - { to: ['proxy:admin'], role: admin }
    - { to: [anyone], role: viewer }
page: { views: [{ name: Database, matchers: [team=db] }, { name: Web, matchers: [team=web] }] }
silences: [{ name: nightly, matchers: [team=web, job=backup] }]
`);
const MIXED_DB = { alertname: 'Mixed', team: 'db' };
const MIXED_WEB = { alertname: 'Mixed', team: 'web' };
const OTHERS = ['net', 'ops'].map((team) => ({ alertname: 'Others', team }));
const LIST = 'alerts?group_by=alertname';
const equal = (name: string, value: string) => ({ name, operator: '=', value });
let server: Server;

const as = (user: string, headers = {}) =>
  clientOf(server.url, { 'x-forwarded-user': user, ...headers });

async function read<T>(user: string, path: string, body?: object): Promise<T> {
  const { status, text } = await as(user)(body ? 'POST' : 'GET', `/api/ext/v1/${path}`, body);
  if (status >= 300) throw new Error(`${path}: ${status} ${text}`);
  return JSON.parse(text) as T;
}

const marksOf = (views: readonly { readonly outOfScope?: unknown }[]): readonly boolean[] =>
  views.map(({ outOfScope }) => outOfScope !== undefined);

beforeAll(async () => {
  server = await startServer({
    program: tocsinProgram(),
    config: 'route: { receiver: team, group_wait: 1h }\nreceivers: [{ name: team }]',
    flags: [`--config.extensions=${files.directory}/extensions.yml`],
  });
  const alerts = [MIXED_DB, MIXED_WEB, ...OTHERS].map((labels) => ({ labels }));
  await as('admin')('POST', '/api/v2/alerts', alerts);
}, 60_000);

afterAll(async () => {
  await server.stop();
  files.remove();
});

it('marks the alerts and groups of one cached list for each client', async () => {
  const marks = async (user: string) => {
    const { page } = await read<AlertsResponse>(user, LIST);
    const mixed = await read<GroupAlertsResponse>(
      user,
      `alerts/group?group_by=alertname&id=${page[0]?.id}`,
    );
    expect(marksOf(mixed.page)).toEqual(marksOf(page[0]?.alerts ?? []));
    return { groups: marksOf(page), mixed: marksOf(mixed.page) };
  };
  const unmarked = { groups: [false, false], mixed: [false, false] };
  expect(await Promise.all(['dan', 'wendy', 'admin', 'viewer'].map(marks))).toEqual([
    { groups: [false, true], mixed: [false, true] },
    { groups: [false, true], mixed: [true, false] },
    unmarked,
    unmarked,
  ]);
});

it("does not confirm another client's ETag", async () => {
  const { headers } = await as('dan')('GET', `/api/ext/v1/${LIST}`);
  const statusOf = async (user: string) =>
    (await as(user, { 'if-none-match': headers.etag })('GET', `/api/ext/v1/${LIST}`)).status;
  expect(await Promise.all(['dan', 'wendy', 'admin'].map(statusOf))).toEqual([304, 200, 200]);
});

it.each([MIXED_DB, MIXED_WEB])(
  'marks %j exactly if it rejects an acknowledgement',
  async (labels) => {
    const { fingerprint } = LabelSet.of(labels);
    const paths = [`alerts/${fingerprint}`, `explain?fingerprint=${fingerprint}`];
    const views = await Promise.all(paths.map((path) => read<object>('dan', path)));
    const { status } = await as('dan')('POST', '/api/ext/v1/acknowledgements', {
      alerts: [fingerprint],
    });
    expect(status).toBe(labels === MIXED_DB ? 201 : 403);
    expect(marksOf(views)).toEqual([status === 403, status === 403]);
  },
);

it('marks the alerts of an acknowledgement', async () => {
  const alerts = OTHERS.map((labels) => LabelSet.of(labels).fingerprint);
  const { id } = await read<{ id: string }>('admin', 'acknowledgements', { alerts });
  const { acknowledgements } = await read<AcknowledgementsResponse>('dan', 'acknowledgements');
  expect(marksOf(acknowledgements.find((each) => each.id === id)?.page ?? [])).toEqual([
    true,
    true,
  ]);
});

it('marks the silences that the client may not change, but not in API v2', async () => {
  const body = silenceBody([equal('team', 'web'), equal('job', 'api')]);
  await as('admin')('POST', '/api/v2/silences', body);
  const marks = async (user: string) => {
    const { page } = await read<SilencesResponse>(user, 'silences?filter=job%3Dapi');
    const { planned } = await read<{ planned: object[] }>(user, 'silences/planned');
    return marksOf([...page, await read<object>(user, `silences/${page[0]?.id}`), ...planned]);
  };
  expect(await marks('dan')).toEqual([true, true, true]);
  expect(await marks('wendy')).toEqual([false, false, false]);
  expect((await as('dan')('GET', '/api/v2/silences')).text).not.toContain('outOfScope');
});

it('previews what a silence is missing, or whom to ask', async () => {
  const preview = (name: string, value: string) =>
    read('wendy', 'silences/preview', { matchers: [equal(name, value)] });
  expect(await preview('alertname', 'Mixed')).toMatchObject({
    forbidden: true,
    missing: [equal('team', 'web')],
  });
  expect(await preview('team', 'db')).toMatchObject({ forbidden: true, owner: 'team="db"' });
});

it('lists the shared views that are in scope', async () => {
  const { text } = await as('dan')('GET', '/');
  expect(text.replaceAll('&quot;', '"')).toContain('"viewsInScope":["Database"]');
  expect((await as('admin')('GET', '/')).text).not.toContain('viewsInScope');
});
