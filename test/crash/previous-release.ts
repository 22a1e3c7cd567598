// The scenario behind the fixtures of earlier releases; see fixtures/README.md.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { getJson } from '../support/http.ts';

export const RELEASES = ['ac3e5e2', 'd24e23d1'] as const;
export type Release = (typeof RELEASES)[number];

/** About 57 years, so that nothing in the fixtures expires. */
const LONG = '500000h';

export const ALERTS = ['Acknowledged', 'Escalating'].map((alertname) => ({
  labels: { alertname, cluster: '华东-1' },
  startsAt: '2026-01-01T00:00:00Z',
  endsAt: '2100-01-01T00:00:00Z',
}));

export function configOf(webhookUrl: string): string {
  return `
route: { receiver: chat, group_by: [alertname], group_wait: 1s, group_interval: 2s, repeat_interval: ${LONG} }
receivers:
  - { name: chat, webhook_configs: [{ url: '${webhookUrl}' }] }
  - { name: phone, webhook_configs: [{ url: '${webhookUrl}' }] }
`;
}

/** Writes the extensions file to `directory`. */
export function flagsOf(directory: string): string[] {
  const file = join(directory, 'extensions.yml');
  const escalation = `{ unless: acknowledged, after: ${LONG}, receiver: phone }`;
  const rotation = "{ start: '2026-01-05T09:00', every: 1w, members: [chat, phone] }";
  writeFileSync(
    file,
    `
receivers: [{ name: chat, follow_ups: [${escalation}] }]
schedules: [{ name: ops, location: UTC, rotations: [${rotation}] }]
`,
  );
  return [`--config.extensions=${file}`, `--data.retention=${LONG}`, `--history.retention=${LONG}`];
}

type Snapshot = Readonly<Record<string, readonly string[]>>;

interface Fixture {
  /** What the release reported before it was killed. */
  readonly snapshot: Snapshot;
  /** Base64, by name. */
  readonly files: Readonly<Record<string, string>>;
}

/** Unpacks a fixture's files into `directory`. */
export function unpack(release: Release, name: 'sqlite' | 'postgres', directory: string): Snapshot {
  const packed = readFileSync(new URL(`./fixtures/${release}-${name}.json.br`, import.meta.url));
  const { snapshot, files } = JSON.parse(brotliDecompressSync(packed).toString()) as Fixture;
  mkdirSync(directory, { recursive: true });
  for (const [file, content] of Object.entries(files))
    writeFileSync(join(directory, file), content, 'base64');
  // Release ac3e5e2 has neither overrides nor updates of acknowledgements.
  return {
    overrides: ['[[]]'],
    updates: ['[null]'],
    ...snapshot,
    escalations: (snapshot['escalations'] ?? []).map(withoutMilliseconds),
  };
}

/** The ID of the group of the alert `Escalating`. */
export const ESCALATING_GROUP = '4a1f43682bc6d8d4';

/** Due times are converted from the monotonic clock, so they vary by a millisecond between requests. */
function withoutMilliseconds(text: string): string {
  return text.replace(/\.\d{3}Z/g, 'Z');
}

/** Earlier releases did not repeat the schedule's name in each override. */
function withoutSchedules(text: string): string {
  return text.replaceAll('{"schedule":"ops",', '{');
}

async function escalationsOf(url: string): Promise<unknown> {
  const group = await getJson(`${url}/api/ext/v1/groups/${ESCALATING_GROUP}`);
  return (group as { readonly followUps?: unknown }).followUps;
}

/** The stored state as the API reports it: the chosen fields of each item, sorted. */
export async function snapshotOf(url: string): Promise<Snapshot> {
  const list = async (path: string, key: string, fields: readonly string[]): Promise<string[]> => {
    const body = (await getJson(`${url}/api/${path}`)) as Record<string, unknown>;
    const items = (key === '' ? body : body[key]) as Record<string, unknown>[];
    return items.map((item) => JSON.stringify(fields.map((field) => item[field]))).sort();
  };
  const since = 'from=2026-01-01T00:00:00Z';
  return {
    silences: await list('v2/silences', '', ['id', 'matchers', 'endsAt', 'comment']),
    named: await list('ext/v1/silences/planned', 'planned', ['name', 'matchers']),
    acknowledgements: await list('ext/v1/acknowledgements', 'acknowledgements', [
      'id',
      'by',
      'comment',
    ]),
    updates: await list('ext/v1/acknowledgements', 'acknowledgements', ['updates']),
    overrides: (await list('ext/v1/schedules', 'schedules', ['overrides'])).map(withoutSchedules),
    escalations: [withoutMilliseconds(JSON.stringify(await escalationsOf(url)))],
    notifications: await list(`ext/v1/history?${since}&outcome=sent`, 'flushes', ['id', 'at']),
    audit: await list(`ext/v1/audit?${since}&by=Zo%C3%AB`, 'entries', ['at', 'action']),
  };
}
