// A team that is paged only through its escalation steps, of which none pages the backup.
import { afterAll, afterEach, beforeAll, expect, it, jest } from '@jest/globals';
import type { Page } from 'playwright-core';
import { AccessFiles } from '../support/access.ts';
import { WebhookSink } from '../support/webhook-sink.ts';
import { TestBrowser } from './browser.ts';
import { World } from './world.ts';

const START = new Date(Date.now() - 86_400_000).toISOString().slice(0, 16);
const CONFIG = 'route: { receiver: db, group_wait: 0s }\nreceivers: [{ name: db }]';
/** Alice is on call. Bob's shifts conflict with the second step. */
const extensionsOf = (phones: WebhookSink): string => `
people: [{ name: alice }, { name: bob }, { name: dave }]
contact_methods: [{ name: sms, webhook_configs: [{ url: '${phones.url()}\${person.name}' }] }]
schedules: [{ name: db, location: UTC, rotations: [{ start: '${START}', every: 1w, members: [alice, bob, dave] }] }]
receivers:
  - { name: db, escalation: { schedule: db, steps: [{ by: sms }, { after: 1h, by: sms, to: bob }] } }
`;

jest.setTimeout(60_000);
const browser = new TestBrowser();
let phones: WebhookSink;
let files: AccessFiles;
let world: World;
let page: Page;

beforeAll(async () => {
  phones = await WebhookSink.start();
  files = new AccessFiles(extensionsOf(phones));
  const flags = [`--config.extensions=${files.directory}/extensions.yml`];
  world = await World.start({ config: () => CONFIG, flags });
});

afterEach(() => page.close());

afterAll(async () => {
  await browser.close();
  await world.stop();
  await phones.close();
  files.remove();
});

async function open(hash: string): Promise<void> {
  ({ page } = await browser.open(world.at(hash)));
}

it('does not claim in Routes that the team notifies nobody', async () => {
  await open('#/routes');
  const row = page.getByRole('row', { name: /^db/ });
  expect(await row.innerText()).not.toContain('nobody is notified');
});

it('lists no backup duty in My shifts', async () => {
  await open('#/on-call?view=mine');
  await page.getByLabel('Your name').selectOption('alice');
  await page.locator('.shift-details').first().waitFor();
  expect(await page.getByRole('heading', { name: 'Backup duty' }).count()).toBe(0);
});

it.each(['Past', 'Report'])('omits future conflicts from %s', async (name) => {
  await open('#/on-call');
  const conflicts = page.getByText('Schedule conflicts');
  await conflicts.waitFor();
  await page.getByRole('link', { name }).click();
  await page.locator('[aria-current=page]', { hasText: name }).waitFor();
  expect(await conflicts.count()).toBe(0);
});

it('does not claim that the next member has escalated a reassigned alert', async () => {
  await world.post([{ labels: { alertname: 'DiskFull' } }]);
  await phones.waitUntil((all) => all.length > 0, 20_000);
  await open(`#/alerts/${phones.deliveries[0]?.payload.alerts[0]?.fingerprint}`);
  await page.getByRole('button', { name: 'Reassign' }).click();
  await page.getByLabel('Team or person').selectOption('person:dave');
  await page.getByLabel('Your name').fill('ada');
  await page.getByText('Notifies dave (sms) now.').waitFor();
  await page.getByRole('dialog').getByRole('button', { name: 'Reassign' }).click();
  await phones.waitUntil((all) => all.some(({ path }) => path === '/dave'), 20_000);

  files.writeExtensions(extensionsOf(phones).replace('alice, bob', 'bob, alice'));
  await page.request.post(world.at('-/reload'));
  await page.reload();
  expect(await page.getByText('was skipped').innerText()).toContain('escalated or reassigned');
});
