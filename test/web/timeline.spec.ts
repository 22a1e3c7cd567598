import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Locator } from 'playwright-core';
import type { ExplainedRoute, ExplainResponse } from '../../src/contract/explain.ts';
import { eventually } from '../support/eventually.ts';
import { getJson } from '../support/http.ts';
import { TestBrowser } from './browser.ts';
import { World } from './world.ts';

jest.setTimeout(60_000);
const browser = new TestBrowser();
const labels = { alertname: 'DiskFull', severity: 'critical' };
let directory: string;
let world: World;
let alertPage: string;

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'tocsin-timeline-'));
  const extensions = join(directory, 'extensions.yml');
  const rule = '{ unless: delivered, after: 1s, receiver: lead }';
  await writeFile(
    extensions,
    `receivers: [{ name: pager, follow_ups: [${rule}] }, { name: chat, mute_action: ignore }]`,
  );
  world = await World.start({
    flags: [`--config.extensions=${extensions}`],
    config: (sink) => `
route:
  receiver: chat
  group_by: [alertname]
  group_wait: 1s
  group_interval: 2s
  routes:
    - { receiver: pager, continue: true }
    - { receiver: gateway, continue: true }
    - { receiver: mixed, continue: true }
    - { receiver: chat }
receivers:
  - { name: pager, webhook_configs: [{ url: '${sink.url('/pager')}' }] }
  - { name: gateway, webhook_configs: [{ url: '${sink.url('/gateway')}' }] }
  - { name: chat, webhook_configs: [{ url: '${sink.url('/chat')}' }] }
  - name: mixed
    webhook_configs: [{ url: '${sink.url('/chat')}' }, { url: '${sink.url('/pager')}' }]
  - { name: lead, webhook_configs: [{ url: '${sink.url('/lead')}' }] }
`,
  });
  world.sink.respond = ({ path }) => ({ '/pager': 400, '/gateway': 504 })[path] ?? 200;
  await world.post([{ labels }]);
  await world.sink.waitUntil((all) => new Set(all.map(({ path }) => path)).size === 4, 20_000);
  await world.acknowledge('DiskFull', { comment: '正在扩容' });
  const alerts = (await getJson(`${world.server.url}/api/v2/alerts`)) as { fingerprint: string }[];
  alertPage = world.at(`#/alerts/${alerts[0]?.fingerprint}`);
}, 60_000);

afterAll(async () => {
  await browser.close();
  await world.stop();
  await rm(directory, { recursive: true });
});

const shows = (within: Locator, text: RegExp): Promise<void> =>
  within.filter({ hasText: text }).first().waitFor({ timeout: 20_000 });

async function expectDeliveries(deliveries: Locator): Promise<void> {
  await shows(deliveries, /^pager was not notified: .*400/);
  await shows(deliveries, /^gateway may have been notified: the service did not confirm it/);
  await shows(deliveries, /^chat was notified at \d\d:\d\d/);
}

describe('the timeline of an alert', () => {
  it('shows on the alert page what each receiver got, and who acknowledged', async () => {
    const { page, pageErrors } = await browser.open(alertPage);
    await expectDeliveries(page.locator('.delivery'));
    const events = page.locator('.timeline-event');
    await shows(events, /Sent to chat First notification/);
    await shows(events, /Sent to mixed webhook\[0\]First notification/);
    await shows(events, /Failed to notify pager.*400/);
    await shows(events, /Unknown whether gateway received it.*504/);
    await shows(events, /Acknowledged by ada.*正在扩容/);
    await shows(events, /Escalated to lead.*from pager: not delivered for 1s/);
    expect(await events.first().innerText()).toContain('Started firing');
    await page.getByText('Integrations and timers').click();
    await shows(page.locator('.group-details > div'), /^chat.*Repeats paused: acknowledged/);
    expect(pageErrors).toEqual([]);
    await page.close();
  });

  it('agrees with the list rows', async () => {
    const { page } = await browser.open(world.at('#/alerts'));
    const lines = page.locator('.who-line a');
    await shows(lines, /Not delivered: pager$/);
    await shows(lines, /Partly delivered: mixed$/);
    await shows(lines, /Delivery unknown: gateway$/);
    await shows(page.locator('.who-line'), /Notified: chat, lead$/);
    await page.close();
  });

  it('is consistent with the history, which gives the reason for an escalation', async () => {
    const { page } = await browser.open(world.at('#/notifications'));
    await shows(page.locator('.who'), /^lead.*Escalated from pager: not delivered for 1s/);
    await page.close();
  });

  it('fits a phone, in Chinese', async () => {
    const { page } = await browser.open(alertPage, { phone: true, language: 'zh-CN' });
    await shows(page.locator('.timeline-event'), /通知 pager 失败/);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    await page.close();
  });

  it('gives Explain the same answers after the alert has resolved', async () => {
    await world.post([{ labels, endsAt: new Date().toISOString() }]);
    const text = encodeURIComponent('{alertname="DiskFull",severity="critical"}');
    const { page } = await browser.open(world.at(`#/explain?labels=${text}`));
    await shows(page.locator('.timeline-event'), /Resolution sent to chat/);
    await expectDeliveries(page.locator('.in-short li'));
    await shows(page.locator('.timeline-event'), /Acknowledged by ada/);
    await page.close();
  });

  it('shows the firing period of a resolved alert instead of its age', async () => {
    const { page } = await browser.open(alertPage);
    await shows(page.locator('.alert-title'), /fired .*\d\d:\d\d to .*\d\d:\d\d \(\d+[sm]\)$/);
    await page.close();
  });

  it('gives the reason and the remedy if a receiver still has the previous firing', async () => {
    const backup = { alertname: 'BackupFailed' };
    const text = encodeURIComponent('{alertname="BackupFailed"}');
    await world.post([{ labels: backup }]);
    const { page } = await browser.open(world.at(`#/explain?labels=${text}`));
    const chat = async (): Promise<ExplainedRoute | undefined> => {
      const url = `${world.server.url}/api/ext/v1/explain?label=alertname=BackupFailed`;
      const { routes } = (await getJson(url)) as ExplainResponse;
      return routes.find(({ receiver }) => receiver === 'chat');
    };
    await shows(page.locator('.delivery'), /^chat was notified/);
    const id = await world.silence(backup);
    await world.post([{ labels: backup, endsAt: new Date().toISOString() }]);
    await eventually(
      async () => (await chat())?.group === undefined,
      'the muted resolution is flushed',
    );
    await fetch(`${world.server.url}/api/v2/silence/${id}`, { method: 'DELETE' });
    await world.post([{ labels: backup }]);
    await page.reload();
    const reason =
      /^chat was not notified of this firing.*previous firing.*send_resolved_when_muted/;
    await shows(page.locator('.delivery'), reason);
    await shows(page.locator('.timeline-event'), /Not sent to chat.*previous firing/);
    await page.goto(world.at('#/alerts'));
    await shows(page.locator('.who-line a'), /New firing not notified: chat$/);
    await page.close();
  });

  it('names the silence of a new firing, and links to the previous firing', async () => {
    await world.silence(labels);
    await world.post([{ labels }]);
    const { page } = await browser.open(alertPage);
    const muted = /^chat is not notified: silenced by ada: storage is being replaced/;
    await shows(page.locator('.delivery'), muted);
    await page.getByRole('link', { name: 'Previous firing' }).click();
    await expectDeliveries(page.locator('.delivery'));
    await page.getByRole('link', { name: 'Next firing' }).click();
    await shows(page.locator('.delivery'), muted);
    await page.close();
  });
});

it('keeps showing that an alert is unknown while it is refetched', async () => {
  const { page } = await browser.open(world.at('#/alerts/0000000000000000'));
  await page.locator('.state-icon').waitFor();
  const refetch = Promise.withResolvers();
  // Never responds.
  await page.route(/alerts\/0{16}\?/, refetch.resolve);
  await world.post([{ labels: { alertname: 'Other' } }]);
  await refetch.promise;
  await page.evaluate(() => new Promise(requestAnimationFrame));
  expect(await page.locator('.state-icon').count()).toBe(1);
  await page.close();
});

it('keeps showing a failure while the query is refetched, until it succeeds', async () => {
  const { page } = await browser.open('about:blank');
  await page.route('**/v1/routes', (route) => route.fulfill({ status: 500 }));
  await page.goto(world.at('#/routes'));
  const retry = page.locator('.state').getByRole('button');
  await retry.waitFor();
  const { promise: released, resolve: release } = Promise.withResolvers<undefined>();
  await page.route('**/v1/routes', (route) => released.then(() => route.continue()));
  await retry.click();
  await page.locator('.state-icon-bad .mantine-Loader-root').waitFor();
  release(undefined);
  await page.locator('.node').first().waitFor();
  await page.close();
});
