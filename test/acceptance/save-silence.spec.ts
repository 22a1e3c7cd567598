import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import type {
  PlannedSilenceView,
  PlannedSilencesResponse,
} from '../../src/contract/planned-silences.ts';
import type { SilenceDetail, SilencesResponse, SilenceView } from '../../src/contract/silences.ts';
import { clientOf } from '../support/access.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';

const HOUR_MS = 3_600_000;
const CONFIG = `
route: { receiver: nobody }
receivers: [{ name: nobody }]
inhibit_rules: [{ source_matchers: [alertname=Source], target_matchers: [alertname=Inhibited] }]`;

jest.setTimeout(60_000);
let server: Server;

const start = (): Promise<Server> => startServer({ program: tocsinProgram(), config: CONFIG });

beforeAll(async () => {
  server = await start();
});
afterAll(() => server.stop());

async function call<T>(method: string, path: string, body?: unknown, to = server): Promise<T> {
  const { text } = await clientOf(to.url, {})(method, `/api/${path}`, body);
  return JSON.parse(text || 'null') as T;
}

const is = (name: string, value: string): object => ({ name, operator: '=', value });
const inHours = (hours: number): string => new Date(Date.now() + hours * HOUR_MS).toISOString();
const save = (body: object, to?: Server): Promise<SilenceView> =>
  call('POST', 'ext/v1/silences', body, to);

/** Each test has its own `job`, which is also its key. */
function requestOf(job: string, ...more: object[]): object {
  return {
    key: job,
    matchers: [is('job', job), ...more],
    durationMs: HOUR_MS,
    createdBy: 'ada',
    comment: job,
  };
}

async function statesOf(job: string): Promise<readonly string[]> {
  const { page } = await call<SilencesResponse>('GET', `ext/v1/silences?filter=job%3D${job}`);
  return page.map(({ state }) => state);
}

describe('a repeated request', () => {
  it('changes nothing, and is audited once', async () => {
    const [first, concurrent] = await Promise.all([
      save(requestOf('same')),
      save(requestOf('same')),
    ]);
    expect(Date.parse(first.endsAt) - Date.parse(first.startsAt)).toBe(HOUR_MS);
    expect([concurrent, await save(requestOf('same'))]).toEqual([first, first]);
    expect(await statesOf('same')).toEqual(['active']);
    expect((await call<SilenceDetail>('GET', `ext/v1/silences/${first.id}`)).audit).toHaveLength(1);
  });

  it('has the same ID on a replica that has not heard of the first', async () => {
    const other = await start();
    try {
      expect((await save(requestOf('peer'), other)).id).toBe((await save(requestOf('peer'))).id);
    } finally {
      await other.stop();
    }
  });

  it('edits the silence of the first if the user has changed the form', async () => {
    const { id } = await save(requestOf('changed'));
    expect(await save({ ...requestOf('changed'), comment: 'new' })).toMatchObject({
      id,
      comment: 'new',
    });
    const narrower = requestOf('changed', is('pod', 'a'));
    expect(await save(narrower)).toEqual(await save(narrower));
    expect(await statesOf('changed')).toEqual(['active', 'expired']);
  });

  it('replaces an edited silence once', async () => {
    const { id } = await save(requestOf('edit'));
    const edit = { ...requestOf('edit', is('pod', 'a')), key: 'second form', id };
    expect(await save(edit)).toEqual(await save(edit));
    expect(await statesOf('edit')).toEqual(['active', 'expired']);
  });

  it('does not revive a silence that someone has expired', async () => {
    const { id } = await save(requestOf('ended'));
    await call('POST', 'ext/v1/silences/expire', { ids: [id] });
    const ended = { code: 409, reason: { type: 'silenceExpired' } };
    expect(await save(requestOf('ended'))).toMatchObject(ended);
    expect(await save({ key: 'extend', id, endsAt: inHours(3) })).toMatchObject(ended);
    expect(await statesOf('ended')).toEqual(['expired']);
  });

  it('creates each related silence once', async () => {
    const request = { ...requestOf('pair'), also: [[is('job', 'pair'), is('pod', 'a')]] };
    await save(request);
    await save(request);
    const [a, b, ...more] = (await call<SilencesResponse>('GET', 'ext/v1/silences?search=pair'))
      .page;
    expect([a?.related, b?.related, more]).toMatchObject([[{ id: b?.id }], [{ id: a?.id }], []]);
  });
});

describe('an edit', () => {
  it('keeps the omitted fields, and the start of an active silence instead of one in the past', async () => {
    const { id, startsAt } = await save({ ...requestOf('keep'), annotations: { ticket: '1' } });
    const endsAt = inHours(5);
    expect(await save({ key: 'k', id, startsAt: inHours(-1), endsAt })).toMatchObject({
      id,
      startsAt,
      endsAt,
      comment: 'keep',
      createdBy: 'ada',
      annotations: { ticket: '1' },
    });
  });

  it('gives an open-ended maintenance window an end on a whole hour', async () => {
    const plan = { matchers: ['job="open"'] };
    const { next } = await call<PlannedSilenceView>('PUT', 'ext/v1/silences/named/open', plan);
    const endsAt = `${inHours(3).slice(0, 13)}:00:00.000Z`;
    await save({ key: 'open', id: next[0]?.id, endsAt });
    const { planned } = await call<PlannedSilencesResponse>('GET', 'ext/v1/silences/planned');
    await call('DELETE', 'ext/v1/silences/named/open');
    expect(planned).toMatchObject([{ next: [{ state: 'active', endsAt }] }]);
  });

  it('of the matchers of a running maintenance window is listed as its replacement, until that expires', async () => {
    const plan = { matchers: ['job="window"'], comment: 'weekly' };
    const { next } = await call<PlannedSilenceView>('PUT', 'ext/v1/silences/named/window', plan);
    const planned = async (): Promise<PlannedSilencesResponse['planned']> =>
      (await call<PlannedSilencesResponse>('GET', 'ext/v1/silences/planned')).planned;
    const first = await save({ key: 'window', id: next[0]?.id, matchers: [is('job', 'other')] });
    expect(await planned()).toMatchObject([
      { next: [{ state: 'replaced', replacedBy: first.id }] },
    ]);
    const { id } = await save({ key: 'again', id: first.id, matchers: [is('job', 'third')] });
    expect(await planned()).toMatchObject([{ next: [{ state: 'replaced', replacedBy: id }] }]);
    await call('POST', 'ext/v1/silences/expire', { ids: [id] });
    expect(await planned()).toMatchObject([{ next: [{ state: 'skipped' }] }]);
  });
});

it.each<[object, string]>([
  [{ matchers: undefined }, 'missing required field "matchers"'],
  [{ durationMs: undefined }, 'missing required field "endsAt"'],
  [{ endsAt: '2099-01-01T00:00:00Z' }, 'invalid durationMs: expected either it or endsAt'],
  [{ startsAt: 'noon' }, 'invalid startsAt: expected RFC 3339'],
  [{ durationMs: undefined, endsAt: '2020-01-01T00:00:00Z' }, 'expected a time in the future'],
  [{ matchers: [{ name: 'job', operator: '=~', value: '(' }] }, 'invalid regular expression'],
])('rejects %j', async (changes, message) => {
  expect(await save({ ...requestOf('invalid'), ...changes })).toMatchObject({
    code: 400,
    message: expect.stringContaining(message),
  });
});

it('counts only the alerts that nothing else mutes as unmuted by an expiry, each once', async () => {
  const labels = ['Free', 'Twice', 'Inhibited', 'Source'].map((alertname) => ({
    job: 'count',
    alertname,
  }));
  await call(
    'POST',
    'v2/alerts',
    labels.map((each) => ({ labels: each })),
  );
  const all = await save(requestOf('count'));
  const one = await save({ ...requestOf('count', is('alertname', 'Twice')), key: 'twice' });
  const preview = (...ids: string[]): Promise<object> =>
    call('POST', 'ext/v1/silences/expire/preview', { ids });
  expect(await preview(one.id)).toEqual({ unmuted: 0, stillMuted: 1 });
  expect(await preview(all.id)).toEqual({ unmuted: 2, stillMuted: 2 });
  expect(await preview(all.id, one.id)).toEqual({ unmuted: 3, stillMuted: 1 });
});
