// What a responder whose scope is one team can do beyond it.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import type { Page } from 'playwright-core';
import { clientOf, silenceBody } from '../support/access.ts';
import { WebhookSink } from '../support/webhook-sink.ts';
import { TestBrowser } from './browser.ts';
import { World } from './world.ts';

// The receiver `alice` must not be reachable through the person of that name.
const config = (sink: WebhookSink): string => `
route: { receiver: ops, group_by: [team], group_wait: 0s, routes: [{ receiver: chat, matchers: [team=chat] }] }
receivers:
  - { name: chat }
  - { name: ops, webhook_configs: [{ url: '${sink.url()}' }] }
  - { name: alice, webhook_configs: [{ url: '${sink.url()}' }] }
`;
const ROTATION = "location: UTC, rotations: [{ start: '2020-01-06T09:00', members: [bob] }]";
const extensionsOf = (phones: WebhookSink): string => `
access:
  proxy: { from: [127.0.0.1] }
  grants:
    - { to: ['proxy:a.smith', 'proxy:bob'], role: responder, matchers: [team=ops] }
    - { to: [anyone], role: viewer }
    - { to: ['proxy:prometheus'], role: sender }
people: [{ name: alice, user: a.smith }, { name: bob, user: b.meyer }]
contact_methods: [{ name: call, webhook_configs: [{ url: '${phones.url()}\${person.name}' }] }]
schedules:
  - { name: open, page_labels: { team: db }, any_responder_can_page: true, ${ROTATION} }
  - { name: closed, page_labels: { team: web }, ${ROTATION} }
receivers:
  - { name: ops, escalation: { schedule: open, steps: [{ by: call }, { after: 1h, by: call, to: alice }] } }
`;

jest.setTimeout(60_000);
const browser = new TestBrowser();
let directory: string;
let phones: WebhookSink;
let world: World;

async function openAs(user: string, hash: string): Promise<Page> {
  const { page } = await browser.open('about:blank');
  await page.setExtraHTTPHeaders({ 'x-forwarded-user': user });
  await page.goto(world.at(hash));
  return page;
}

const openAsAlice = (hash: string): Promise<Page> => openAs('a.smith', hash);

async function statusOf(user: string, path: string, body = {}): Promise<number> {
  const client = clientOf(world.server.url, { 'x-forwarded-user': user });
  return (await client('POST', `/api/ext/v1/${path}`, body)).status;
}

const callsTo = (person: string): number =>
  phones.deliveries.filter(({ path }) => path === `/${person}`).length;

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'tocsin-responder-'));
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

it('pages another team only if its schedule allows it', async () => {
  const page = await openAsAlice('#/on-call');
  const buttonOf = (name: string) =>
    page.getByRole('region', { name, exact: true }).getByRole('button', { name: 'Page team' });
  await buttonOf('open').click();
  expect(await buttonOf('closed').getAttribute('aria-disabled')).toBe('true');
  await page.getByLabel('Message').fill('Replica lag');
  await page.getByRole('button', { name: 'Send page' }).click();
  await phones.waitUntil(() => callsTo('bob') === 1, 20_000);
  await page.close();

  const request = { id: '1', message: 'Help' };
  expect(await statusOf('a.smith', 'schedules/closed/pages', request)).toBe(403);
  expect(await statusOf('b.meyer', 'schedules/open/pages', request)).toBe(403);
});

it('resolves their own page of another team, but not that of a colleague', async () => {
  const client = clientOf(world.server.url, { 'x-forwarded-user': 'a.smith' });
  const { text } = await client('POST', '/api/ext/v1/schedules/open/pages', {
    id: 'own',
    message: 'Help',
  });
  const { fingerprint } = JSON.parse(text) as { fingerprint: string };
  const path = `alerts/${fingerprint}/resolve`;
  expect(await statusOf('bob', path)).toBe(403);
  expect(await statusOf('a.smith', path, { startedBy: '2020-01-01T00:00:00Z' })).toBe(409);
  const page = await openAsAlice(`#/alerts/${fingerprint}`);
  await page.getByRole('button', { name: 'Resolve' }).click();
  const request = page.waitForRequest(/resolve$/);
  await page.getByRole('dialog').getByRole('button', { name: 'Resolve' }).click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  expect(await statusOf('a.smith', path, (await request).postDataJSON() as object)).toBe(204);
  await page.close();
});

it('tests their own contact methods, and nothing else', async () => {
  const page = await openAsAlice('#/status');
  const buttons = page.getByRole('table', { name: 'Receivers' }).getByRole('button');
  await buttons.click();
  await page.getByRole('dialog').getByRole('button', { name: /^Send/ }).click();
  await phones.waitUntil(() => callsTo('alice') === 1, 20_000);
  await page.close();

  expect(await statusOf('a.smith', 'receivers/alice/test')).toBe(200);
  expect([callsTo('alice'), world.sink.deliveries.length]).toEqual([2, 0]);
  for (const [user, name] of [
    ['a.smith', 'bob'],
    ['a.smith', 'ops'],
    ['bob', 'bob'],
    ['b.meyer', 'bob'],
  ] as const)
    expect(await statusOf(user, `receivers/${name}/test`)).toBe(403);
});

it('is warned of a silence that the server would reject, although it names the label', async () => {
  const page = await openAsAlice(`#/silences/new?filter=${encodeURIComponent('{team=~"ops|db"}')}`);
  await page.getByRole('alert').getByText('You may not create a silence').waitFor();
  await page.close();
});

it('starts a silence with the matchers of their scope', async () => {
  for (const query of ['', '?filter=alertname%3DDown']) {
    const page = await openAsAlice(`#/silences/new${query}`);
    await page.getByRole('button', { name: 'Edit: team="ops"' }).waitFor();
    await page.close();
  }
});

it('escalates a group whose first 100 alerts have no escalation', async () => {
  const alerts = Array.from({ length: 101 }, (_, i) => ({
    labels: { alertname: 'Mixed', instance: `web-${100 + i}`, team: i < 100 ? 'chat' : 'ops' },
  }));
  await clientOf(world.server.url, { 'x-forwarded-user': 'prometheus' })(
    'POST',
    '/api/v2/alerts',
    alerts,
  );
  const page = await openAs(
    'bob',
    '#/alerts?customGrouping=true&group=alertname&filter=alertname%3DMixed',
  );
  await page.getByRole('button', { name: 'Reassign' }).waitFor();
  await page.getByRole('button', { name: 'Escalate now' }).click();
  await page.getByRole('dialog').getByText('1 of 101 alerts').waitFor();
  await page.close();
});

it("is shown with their sign-in ID in a silence's audit log", async () => {
  const alice = clientOf(world.server.url, { 'x-forwarded-user': 'a.smith' });
  const body = silenceBody([{ name: 'team', operator: '=', value: 'ops' }]);
  const { text } = await alice('POST', '/api/v2/silences', body);
  const { silenceID } = JSON.parse(text) as { silenceID: string };
  const page = await openAsAlice(`#/silences/${silenceID}`);
  const row = page.getByRole('table', { name: 'History' }).getByRole('row', { name: /Created/ });
  expect(await row.innerText()).toMatch(/alice.*proxy:a\.smith/s);
  await page.close();
});
