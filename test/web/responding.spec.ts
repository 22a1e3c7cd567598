// Acknowledging, withdrawing, escalating and resolving with large selections, other users and lost responses.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, it, jest } from '@jest/globals';
import type { Locator, Page } from 'playwright-core';
import type { WebhookSink } from '../support/webhook-sink.ts';
import { TestBrowser } from './browser.ts';
import { World } from './world.ts';

const config = (sink: WebhookSink): string => `
route:
  { receiver: none, group_by: [alertname], group_wait: 1s, routes: [{ matchers: [page=yes], receiver: first }] }
receivers:
  - { name: none }
  - { name: first, webhook_configs: [{ url: '${sink.url()}first' }] }
  - { name: second, webhook_configs: [{ url: '${sink.url()}second' }] }`;
const EXTENSIONS = `
acknowledge: { for: 2h }
receivers: [{ name: first, follow_ups: [{ unless: acknowledged, after: 1h, receiver: second }] }]`;

jest.setTimeout(90_000);
const browser = new TestBrowser();
let directory: string;
let world: World;
let page: Page;

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'tocsin-responding-'));
  const extensions = join(directory, 'extensions.yml');
  await writeFile(extensions, EXTENSIONS);
  world = await World.start({ config, flags: [`--config.extensions=${extensions}`] });
});

afterEach(() => page.close());

afterAll(async () => {
  await browser.close();
  await world.stop();
  await rm(directory, { recursive: true, force: true });
});

async function open(hash: string): Promise<void> {
  ({ page } = await browser.open(world.at(hash)));
}

function fire(alertname: string, count = 1, labels = {}): Promise<void> {
  return world.post(
    Array.from({ length: count }, (_, i) => ({ labels: { alertname, pod: `p${i}`, ...labels } })),
  );
}

const dialog = (): Locator => page.getByRole('dialog');

it('escalates all 1,000 alerts of a group', async () => {
  await fire('Storm', 1000, { page: 'yes' });
  const countAt = (path: string): number | undefined =>
    world.sink.deliveries.findLast((each) => each.path === path)?.payload.alerts.length;
  await world.sink.waitUntil(() => countAt('/first') === 1000, 30_000);
  await open('#/alerts?filter=alertname%3DStorm');
  await page.getByRole('button', { name: 'Escalate now' }).click();
  await dialog().getByLabel('Your name').fill('ann');
  await dialog().getByText('1,000 of 1,000 alerts').waitFor();
  await dialog().getByRole('button', { name: 'Escalate now' }).click();
  await world.sink.waitUntil(() => countAt('/second') !== undefined, 30_000);
  expect(countAt('/second')).toBe(1000);
});
