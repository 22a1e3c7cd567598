import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import type {
  PreviewResponse,
  SilencesResponse,
  SilenceView,
} from '../../src/contract/silences.ts';
import { AccessFiles, bearer, clientOf } from '../support/access.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';

type Labels = Record<string, string>;

const HOUR_MS = 3_600_000;
const CONFIG = '{ route: { receiver: nobody }, receivers: [{ name: nobody }] }';

jest.setTimeout(60_000);
let server: Server;

beforeAll(async () => {
  server = await startServer({ program: tocsinProgram(), config: CONFIG });
});
afterAll(() => server.stop());

async function call<T>(method: string, path: string, body?: unknown): Promise<T> {
  const { text } = await clientOf(server.url, {})(method, `/api/${path}`, body);
  return JSON.parse(text || 'null') as T;
}

const matchersOf = (labels: Labels): object[] =>
  Object.entries(labels).map(([name, value]) => ({ name, operator: '=', value }));
const save = (body: object): Promise<SilenceView> => call('POST', 'ext/v1/silences', body);

/** Each test has its own cluster, which is also its key. */
function requestOf(cluster: string, labels: Labels): object {
  const matchers = matchersOf({ cluster, ...labels });
  return { key: cluster, matchers, machine: 'any-domain', durationMs: HOUR_MS, comment: 'Reboot' };
}

async function unexpired(cluster: string, query = ''): Promise<readonly SilenceView[]> {
  const path = `ext/v1/silences?state=active&state=pending&filter=cluster%3D${cluster}${query}`;
  return (await call<SilencesResponse>('GET', path)).page;
}

/** Fires one alert for each key, which is its name. */
function fire(cluster: string, alerts: Record<string, Labels>): Promise<unknown> {
  const posted = Object.entries(alerts).map(([alertname, labels]) => ({
    labels: { alertname, cluster, ...labels },
  }));
  return call('POST', 'v2/alerts', posted);
}

const namesOf = (alerts: readonly { readonly labels: Labels }[] = []): readonly string[] =>
  alerts.map(({ labels }) => labels['alertname'] ?? '').sort();

async function notifying(cluster: string): Promise<readonly string[]> {
  return namesOf(await call('GET', `v2/alerts?silenced=false&filter=cluster%3D${cluster}`));
}

async function uncovered(cluster: string, labels: Labels): Promise<readonly string[]> {
  const request = { matchers: matchersOf({ cluster, ...labels }), machine: 'any-domain' };
  const { machine } = await call<PreviewResponse>('POST', 'ext/v1/silences/preview', request);
  return namesOf(machine?.page);
}

describe('silencing a machine', () => {
  it('mutes the alerts that fire later under its other names', async () => {
    await save(requestOf('later', { node: 'fu-1' }));
    await fire('later', {
      Short: { instance: 'fu-1:9100' },
      Qualified: { instance: 'fu-1.example.org:9100' },
      Other: { instance: 'fu-10:9100' },
    });
    expect(await notifying('later')).toEqual(['Other']);
    expect(await unexpired('later', '&collapse=related')).toMatchObject([
      { alerts: 2, matcherSets: [[{}, { name: 'node' }]], related: [{}] },
    ]);
  });

  it('previews each of its alerts that will still notify', async () => {
    await fire('listed', {
      Kubelet: { instance: 'fv-1:10250', node: 'fv-1' },
      Rabbit: { instance: 'fv-1:15692', node: 'rabbit@fv-1' },
      Shop: { instance: 'fv-1:9113', host: 'shop.example.com' },
    });
    expect(await uncovered('listed', { instance: 'fv-1:9100' })).toEqual(['Rabbit', 'Shop']);
    await save(requestOf('listed', { instance: 'fv-1:9100' }));
    expect(await notifying('listed')).toEqual(['Rabbit', 'Shop']);
  });

  it('neither mutes nor lists a machine with the same NUMA node', async () => {
    const numa = { job: 'node', node: '0' };
    await fire('numa', {
      Own: { ...numa, instance: 'n-1:9100' },
      Other: { ...numa, instance: 'n-2:9100' },
    });
    const matchers = matchersOf({ cluster: 'numa', instance: 'n-1:9100' });
    const preview = await call<PreviewResponse>('POST', 'ext/v1/silences/preview', { matchers });
    expect(preview.addresses?.map(({ name }) => name)).toEqual(['n-1', 'n-1']);
    expect(await uncovered('numa', { instance: 'n-1:9100' })).toEqual([]);
    const ofNumaNode = { matchers: matchersOf({ cluster: 'numa', node: '0' }) };
    expect(await call('POST', 'ext/v1/silences/preview', ofNumaNode)).toEqual(
      expect.not.objectContaining({ addresses: expect.anything() }),
    );
    await save(requestOf('numa', { instance: 'n-1:9100' }));
    expect(await notifying('numa')).toEqual(['Other']);
  });

  it('mutes no domain if its name fires in two', async () => {
    await fire('two', { Eu: { instance: 'db.eu.org:9100' }, Us: { instance: 'db.us.org:9100' } });
    expect(await uncovered('two', { node: 'db' })).toEqual(['Eu', 'Us']);
    await save(requestOf('two', { node: 'db' }));
    expect(await notifying('two')).toEqual(['Eu', 'Us']);
  });

  it('changes nothing when it is repeated', async () => {
    await save(requestOf('again', { instance: 'a:9100' }));
    const first = await unexpired('again');
    await save(requestOf('again', { instance: 'a:9100' }));
    expect([first.length, await unexpired('again')]).toEqual([3, first]);
  });
});

describe("a machine's silences", () => {
  const on = (day: number): object => ({
    durationMs: undefined,
    startsAt: `2099-01-${day}T20:00:00.000Z`,
    endsAt: `2099-01-${day}T22:00:00.000Z`,
  });

  it('move to a later and an earlier time, and expire, together', async () => {
    const { id } = await save({ ...requestOf('move', { node: 'a' }), ...on(15) });
    for (const day of [22, 11]) {
      await save({ key: `move ${day}`, id, ...on(day) });
      const { startsAt, endsAt } = on(day) as SilenceView;
      const moved = { startsAt, endsAt, related: [{}] };
      expect(await unexpired('move')).toMatchObject([moved, moved]);
    }
    await call('POST', 'ext/v1/silences/expire', { ids: [id] });
    expect(await unexpired('move')).toEqual([]);
  });

  it('stay together when a later start replaces them', async () => {
    const { id } = await save(requestOf('postpone', { node: 'a' }));
    await save({ key: 'postponed', id, ...on(15) });
    const postponed = { state: 'pending', related: [{}] };
    expect(await unexpired('postpone')).toMatchObject([postponed, postponed]);
  });

  it('move to another machine together', async () => {
    const { id } = await save(requestOf('other', { node: 'a' }));
    await save({ ...requestOf('other', { node: 'b' }), key: 'to b', id });
    await fire('other', {
      A1: { node: 'a' },
      A2: { instance: 'a:9100' },
      B1: { node: 'b' },
      B2: { instance: 'b:9100' },
    });
    expect(await notifying('other')).toEqual(['A1', 'A2']);
  });

  it('can be added to an active silence and removed again, which keeps its ID', async () => {
    const { id } = await save({ ...requestOf('toggle', { node: 'a' }), machine: 'none' });
    await save({ key: 'on', id, machine: 'exact' });
    expect(await unexpired('toggle')).toMatchObject([{ related: [{}] }, { related: [{}] }]);
    await save({ key: 'off', id, machine: 'none' });
    expect(await unexpired('toggle')).toMatchObject([{ id }]);
  });

  it.each<[string, (stored: { readonly matchers: readonly object[] }) => object]>([
    ['end', () => ({ endsAt: '2099-01-16T00:00:00Z' })],
    ['node', ({ matchers }) => ({ matchers: [matchers[0], { ...matchers[1], value: 'b' }] })],
  ])('lose one whose %s is changed through API v2', async (cluster, change) => {
    const { id, updatedAt } = await save({ ...requestOf(cluster, { node: 'a' }), ...on(15) });
    const stored = await call<{ matchers: object[] }>('GET', `v2/silence/${id}`);
    expect(stored).toMatchObject({ updatedAt, annotations: { 'tocsin/related': id } });
    const edit = { ...stored, ...change(stored) };
    const { silenceID } = await call<{ silenceID: string }>('POST', 'v2/silences', edit);
    expect((await unexpired(cluster)).map(({ related }) => related)).toEqual([
      undefined,
      undefined,
    ]);
    await call('POST', 'ext/v1/silences/expire', { ids: [silenceID] });
    expect(await unexpired(cluster)).toMatchObject([{ matcherSets: [expect.any(Array)] }]);
  });
});

it("keeps a machine's silences within the grant, and saves none if they exceed a limit together", async () => {
  const files = new AccessFiles(`access:
  tokens: [{ name: db, token_file: db.key }, { name: node, token_file: node.key }]
  grants:
    - { to: ['token:node'], role: responder, matchers: ['node="a"'] }
    - { to: ['token:db'], role: responder, matchers: ['team="db"'] }
    - { to: [anyone], role: sender }`);
  const flags = [...files.flags, '--silences.max-silences=3'];
  const limited = await startServer({ program: tocsinProgram(), config: CONFIG, flags });
  try {
    const client = clientOf(limited.url, bearer('db'));
    const post = async (key: string, labels: Labels): Promise<number> =>
      (await client('POST', '/api/ext/v1/silences', requestOf(key, labels))).status;
    expect(await post('outside', { node: 'a' })).toBe(403);
    expect(await post('fits', { node: 'a', team: 'db' })).toBe(200);
    expect(await post('exceeds', { node: 'b', team: 'db' })).toBe(400);
    const { text } = await client('GET', '/api/v2/silences');
    const inGrant = {
      matchers: expect.arrayContaining([expect.objectContaining({ name: 'team' })]),
    };
    expect(JSON.parse(text)).toMatchObject([inGrant, inGrant]);

    // This grant covers the silence of the node, but not that of its instance.
    const partial = clientOf(limited.url, bearer('node'));
    const listed = await partial('GET', '/api/ext/v1/silences?collapse=related');
    const { page } = JSON.parse(listed.text) as SilencesResponse;
    expect(page).toMatchObject([{ outOfScope: true }]);
    const ids = page.map(({ id }) => id);
    const detail = await partial('GET', `/api/ext/v1/silences/${ids[0]}`);
    expect(JSON.parse(detail.text)).toMatchObject({ outOfScope: true });
    expect((await partial('POST', '/api/ext/v1/silences/expire', { ids })).status).toBe(403);
  } finally {
    await limited.stop();
    files.remove();
  }
});
