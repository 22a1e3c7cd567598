// A responder of the last of several teams.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import type { Page } from 'playwright-core';
import { LabelSet } from '../../src/labels/label-set.ts';
import { clientOf } from '../support/access.ts';
import { WebhookSink } from '../support/webhook-sink.ts';
import { TestBrowser } from './browser.ts';
import { World } from './world.ts';

const TEAMS = ['api', 'db', 'net', 'web'];
const eachTeam = (text: (team: string) => string): string => `[${TEAMS.map(text).join()}]`;

const config = (sink: WebhookSink): string => `
route: { receiver: api, group_wait: 0s, routes: ${eachTeam((team) => `{ receiver: ${team}, matchers: [team=${team}] }`)} }
receivers: ${eachTeam((team) => `{ name: ${team}, webhook_configs: [{ url: '${sink.url()}' }] }`)}`;
const extensionsOf = (phones: WebhookSink): string => `
access:
  proxy: { from: [127.0.0.1] }
  grants:
    - { to: ['proxy:web-lead'], role: responder, matchers: [team=web] }
    - { to: ['proxy:admin'], role: admin }
keep_firing: [{ matchers: [alertname=Flap], for: 1h }]
page: { views: ${eachTeam((team) => `{ name: ${team}, receiver: ${team} }`)} }
people: ${eachTeam((team) => `{ name: ${team}-lead }`)}
contact_methods: [{ name: call, webhook_configs: [{ url: '${phones.url()}\${person.name}' }] }]
schedules: ${eachTeam((team) => `{ name: ${team}, location: UTC, rotations: [{ start: '2020-01-06T09:00', members: [${team}-lead] }] }`)}
receivers: ${eachTeam((team) => `{ name: ${team}, escalation: { schedule: ${team}, steps: [{ by: call }] } }`)}`;

jest.setTimeout(60_000);
const browser = new TestBrowser();
let directory: string;
let phones: WebhookSink;
let world: World;

async function open(hash: string): Promise<Page> {
  const { page } = await browser.open('about:blank');
  await page.setExtraHTTPHeaders({ 'x-forwarded-user': 'web-lead' });
  await page.goto(world.at(hash));
  return page;
}

async function postAsAdmin(path: string, body: unknown): Promise<string> {
  const admin = clientOf(world.server.url, { 'x-forwarded-user': 'admin' });
  const { status, text } = await admin('POST', path, body);
  if (status >= 300) throw new Error(`${path}: ${status} ${text}`);
  return text;
}

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'tocsin-teams-'));
  phones = await WebhookSink.start();
  const extensions = join(directory, 'extensions.yml');
  await writeFile(extensions, extensionsOf(phones));
  world = await World.start({ config, flags: [`--config.extensions=${extensions}`] });
}, 60_000);

afterAll(async () => {
  await browser.close();
  await world.stop();
  await phones.close();
  await rm(directory, { recursive: true, force: true });
});

it('sees their own schedule first, and filters the others', async () => {
  const page = await open('#/on-call');
  await page.locator('.schedule').first().and(page.getByLabel('web')).waitFor();
  await page.getByRole('searchbox').pressSequentially('DB-l');
  await page.getByRole('region', { name: 'web', exact: true }).waitFor({ state: 'detached' });
  expect(await page.locator('.schedule h2').allInnerTexts()).toEqual([
    expect.stringMatching(/^db/),
  ]);
  await page.close();
});

it('sees their own tab first', async () => {
  const page = await open('#/alerts');
  await page.locator('.view-tab').nth(1).getByText('web').waitFor();
  expect(await page.locator('.view-tab').count()).toBe(TEAMS.length + 1);
  await page.close();
});

it('is told whom to ask for a silence of a reassigned alert', async () => {
  const labels = { alertname: 'Down', team: 'db' };
  const { fingerprint } = LabelSet.of(labels);
  await postAsAdmin('/api/v2/alerts', [{ labels }]);
  await phones.waitUntil(() => phones.deliveries.some(({ path }) => path === '/db-lead'), 30_000);
  const request = { alerts: [fingerprint], to: 'web' };
  const preview = await postAsAdmin('/api/ext/v1/escalations/preview', request);
  const { id } = JSON.parse(preview) as { id: string };
  await postAsAdmin('/api/ext/v1/escalations', { ...request, preview: id });
  const page = await open(`#/alerts/${fingerprint}`);
  await page.getByTitle('ask a responder for team="db" or an admin').waitFor();
  await page.goto(world.at(`#/silences/new?filter=${encodeURIComponent('{team="db"}')}`));
  await page.getByText('ask a responder for team="db" or an admin').waitFor();
  expect(await page.getByText('must include').count()).toBe(0);
  await page.close();
});

it('sees when a recovered alert resolves, and resolves it now', async () => {
  const alert = { labels: { alertname: 'Flap', team: 'web' } };
  await postAsAdmin('/api/v2/alerts', [alert]);
  await postAsAdmin('/api/v2/alerts', [{ ...alert, endsAt: new Date().toISOString() }]);
  const page = await open('#/alerts');
  await page.getByText(/^recovered, resolves at \S+/).waitFor();
  await page.goto(world.at(`#/alerts/${LabelSet.of(alert.labels).fingerprint}`));
  await page.getByRole('heading', { name: /recovered, resolves at/ }).waitFor();
  await page.getByRole('button', { name: 'Resolve' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Resolve' }).click();
  await page.getByRole('heading', { name: /resolved/i }).waitFor();
  expect(await page.getByText(/recovered, resolves|no longer reported/).count()).toBe(0);
  await page.close();
});
