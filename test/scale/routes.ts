// Every route of the OpenAPI document. One that needs no query or body is covered without being listed.
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { DAY_MS } from '../../src/base/duration.ts';
import { after } from './company.ts';
import { EXT } from './installation.ts';
import { grafanaMessage, type Preparation, type Samples } from './samples.ts';

type Sample<T> = (samples: Samples) => T | Promise<T>;

interface Request {
  /** Replaces the route's pattern. */
  readonly path?: string;
  readonly query?: string;
  readonly body?: object;
}

/** The values of path parameters, by the segment before them. */
const PARAMETERS: Readonly<Record<string, Sample<string>>> = {
  absences: () => randomUUID(),
  acknowledgements: async (samples) => (await samples.acknowledgement()).id,
  alerts: (samples) => samples.fingerprint(),
  changes: (samples) => samples.overrideId(),
  'expected-alerts': () => 'watchdog',
  groups: (samples) => samples.groupId(),
  named: () => 'migration',
  overrides: (samples) => samples.overrideId(),
  receivers: () => 't1-chat',
  schedules: () => 't1',
  silences: (samples) => samples.silenceId(),
  sources: () => 'grafana',
  swaps: () => randomUUID(),
};

const by = 'ada';
const matchers = [{ name: 'team', operator: '=', value: 't30' }];
const absence =
  (person: string): Sample<Request> =>
  () => ({
    body: { person, endsAt: after(30 * DAY_MS), createdBy: by },
  });
const override =
  (end: string): Sample<Request> =>
  (samples) => ({
    path: `/schedules/t1/overrides/${randomUUID()}${end}`,
    body: samples.override(),
  });
const swap =
  (schedule: string, end: string): Sample<Request> =>
  async (samples) => ({
    path: `/schedules/${schedule}/swaps/${randomUUID()}${end}`,
    body: await samples.swap(schedule),
  });
const expiry: Sample<Request> = async (samples) => ({ body: { ids: [await samples.silenceId()] } });

const REQUESTS: Readonly<Record<string, Sample<Request>>> = {
  'PUT /absences/{id}': absence('p4-1'),
  'POST /absences/{id}/preview': absence('p4-2'),
  'POST /acknowledgements': async (samples) => ({
    body: { alerts: await samples.fingerprints(), by },
  }),
  'POST /acknowledgements/preview': async (samples) => ({
    body: { remove: (await samples.acknowledgement()).id },
  }),
  'DELETE /acknowledgements/{id}/alerts/{fingerprint}': async (samples) => {
    const { id, alerts } = await samples.acknowledgement();
    return { path: `/acknowledgements/${id}/alerts/${alerts[0]}` };
  },
  'POST /acknowledgements/{id}/updates': () => ({ body: { by, comment: 'Replacing the disk' } }),
  'GET /alerts/group': async ({ at }) => {
    const { page } = await at.request<{ page: { id: string }[] }>('GET', `${EXT}/alerts`);
    return { query: `id=${encodeURIComponent(page[0]?.id ?? '')}` };
  },
  'POST /alerts/{fingerprint}/resolve': async (samples) => {
    await samples.at.request('POST', `${EXT}/sources/grafana`, grafanaMessage());
    const fingerprint = await samples.fingerprint(['alertname=Grafana']);
    return { path: `/alerts/${fingerprint}/resolve`, body: { by } };
  },
  'POST /escalations': async (samples) => {
    const body = { alerts: await samples.fingerprints(), by };
    const path = `${EXT}/escalations/preview`;
    const { id } = await samples.at.request<{ id: string }>('POST', path, body);
    return { body: { ...body, preview: id } };
  },
  'POST /escalations/preview': async (samples) => ({
    body: { alerts: await samples.fingerprints(), by },
  }),
  'DELETE /expected-alerts/{name}': async ({ at }) => {
    await at.postAlerts([{ labels: { alertname: 'Watchdog', cluster: 'a' } }]);
    return { query: 'label=cluster%3Da' };
  },
  'GET /explain': async (samples) => ({ query: `fingerprint=${await samples.fingerprint()}` }),
  'POST /explain': () => ({ body: { labels: { team: 't1', severity: 'critical' } } }),
  'GET /labels/values': () => ({ query: 'name=instance' }),
  'GET /matchers': () => ({ query: 'text=team%3Dt1' }),
  'PUT /schedules/{name}/overrides/{id}': override(''),
  'POST /schedules/{name}/overrides/{id}/preview': override('/preview'),
  'POST /schedules/{name}/pages': () => ({ body: { id: randomUUID(), message: 'Help', by } }),
  'PUT /schedules/{name}/swaps/{id}': swap('t2', ''),
  'POST /schedules/{name}/swaps/{id}/preview': swap('t3', '/preview'),
  'POST /silences': () => ({
    body: { key: randomUUID(), matchers, durationMs: DAY_MS, createdBy: by, comment: 'Migration' },
  }),
  'POST /silences/expire': expiry,
  'POST /silences/expire/preview': expiry,
  'PUT /silences/named/{name}': () => ({
    body: { matchers: ['team="t31"'], ends_at: after(DAY_MS) },
  }),
  'POST /silences/preview': () => ({ body: { matchers } }),
  'PUT /sources/{name}': () => ({ body: grafanaMessage() }),
  'POST /sources/{name}': () => ({ body: grafanaMessage() }),
};

/** Needs a phone provider that reports the outcome of a call. */
const UNREACHABLE = ['GET /receivers/calls/{id}'];

export function routeOperations(): [name: string, Preparation][] {
  const document = new URL('../../config/schema/openapi.json', import.meta.url);
  const { paths } = JSON.parse(readFileSync(document, 'utf8')) as { paths: Record<string, object> };
  return Object.entries(paths)
    .flatMap(([pattern, methods]) =>
      Object.keys(methods).map((method) => [method.toUpperCase(), pattern] as const),
    )
    .filter((route) => !UNREACHABLE.includes(route.join(' ')))
    .map(([method, pattern]) => [
      `${method} ${pattern}`,
      async (samples) => {
        const {
          path,
          query = '',
          body,
        } = (await REQUESTS[`${method} ${pattern}`]?.(samples)) ?? {};
        const url = `${EXT}${path ?? (await pathOf(pattern, samples))}?${query}`;
        return () => samples.at.request(method, url, body);
      },
    ]);
}

async function pathOf(pattern: string, samples: Samples): Promise<string> {
  const segments = pattern.split('/');
  const path: string[] = [];
  for (const [i, segment] of segments.entries()) {
    const sample = segment.startsWith('{') ? PARAMETERS[segments[i - 1] ?? ''] : () => segment;
    if (sample === undefined) throw new Error(`no sample value for ${segment}`);
    path.push(await sample(samples));
  }
  return path.join('/');
}
