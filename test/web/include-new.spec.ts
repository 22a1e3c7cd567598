import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import type { AcknowledgementsResponse } from '../../src/contract/acknowledgements.ts';
import { getJson } from '../support/http.ts';
import type { Delivery } from '../support/webhook-sink.ts';
import { TestBrowser } from './browser.ts';
import { Hand } from './hand.ts';
import { World } from './world.ts';

jest.setTimeout(40_000);
const OPTION = 'Include new alerts with the same name and severity';
const browser = new TestBrowser();
let directory: string;
let world: World;

const fire = (alertname: string, pod: string): Promise<void> =>
  world.post([{ labels: { alertname, pod, namespace: 'shop', severity: 'critical' } }]);

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'tocsin-include-new-'));
  const extensions = join(directory, 'extensions.yml');
  await writeFile(join(directory, 'link.key'), 'k'.repeat(32));
  await writeFile(
    extensions,
    `acknowledge: { link_key_file: link.key }
receivers: [{ name: ops, follow_ups: [{ unless: acknowledged, after: 1h, receiver: chat }] }]`,
  );
  world = await World.start({
    config: (sink) => `
route:
  receiver: ops
  group_by: [alertname, namespace]
  group_wait: 100ms
  routes: [{ receiver: chat, matchers: [alertname=Plain] }]
receivers:
  - { name: ops, webhook_configs: [{ url: '${sink.url()}' }] }
  - { name: chat, webhook_configs: [{ url: '${sink.url()}' }] }`,
    flags: [`--config.extensions=${extensions}`],
  });
  for (const name of ['CrashLooping', 'NotReady', 'Plain']) await fire(name, 'cart-1');
}, 60_000);

afterAll(async () => {
  await browser.close();
  await world.stop();
  await rm(directory, { recursive: true, force: true });
});

it('includes new alerts from the dialog, which offers that only for an incident', async () => {
  const hand = await Hand.open(browser, world, '#/alerts');
  const { page } = hand;
  const dialog = page.getByRole('dialog');
  const openDialog = async (name: string): Promise<void> => {
    await hand.line(name).hover();
    await hand.press(hand.line(name).locator('[data-acknowledge]'));
    await dialog.getByLabel('Acknowledged by').fill('ann');
  };
  await openDialog('Plain');
  expect(await dialog.getByLabel(OPTION).count()).toBe(0);
  await hand.press(dialog.getByRole('button', { name: 'Cancel' }));
  await openDialog('CrashLooping');
  expect(await dialog.getByLabel(OPTION).isChecked()).toBe(false);
  await dialog.getByLabel(OPTION).check();
  await hand.press(dialog.getByRole('button', { name: 'Acknowledge for 12h' }));
  await page.getByText('Alert acknowledged').waitFor();

  await page.goto(world.at('#/acknowledgements'));
  const labels = 'alertname=CrashLooping, severity=critical, namespace=shop';
  await page.getByText(`Includes new alerts of this incident with ${labels}`).waitFor();
  await fire('CrashLooping', 'cart-2');
  await page.getByText('1 new alert included').waitFor();

  const { acknowledgements } = (await getJson(
    `${world.server.url}/api/ext/v1/acknowledgements`,
  )) as AcknowledgementsResponse;
  await page.goto(world.at(`#/alerts/${acknowledgements[0]?.page[1]?.fingerprint}`));
  await page.getByText(/^Acknowledged by ann .* included as a new alert$/).waitFor();
  await page.getByText('Included in the acknowledgement by ann').waitFor();
});

it("includes new alerts from a notification's link", async () => {
  const isOurs = ({ payload }: Delivery): boolean =>
    payload.groupLabels['alertname'] === 'NotReady';
  await world.sink.waitUntil((all) => all.some(isOurs), 20_000);
  const { routeLabels } = world.sink.deliveries.find(isOurs)?.payload as unknown as {
    readonly routeLabels: { readonly ack_url: string };
  };
  const link = world.server.url + new URL(routeLabels.ack_url).pathname;
  const { page, pageErrors } = await browser.open(link, { phone: true });
  await page.getByLabel(OPTION).check();
  await page.locator('#acknowledge').getByLabel('Your name').fill('grace');
  // Joins while the form is open.
  await fire('NotReady', 'cart-2');
  await page.getByRole('button', { name: 'Acknowledge' }).click();
  await page.getByText('All firing alerts are acknowledged.').waitFor();
  await page.getByText('1 alert joined later. Includes new alerts of this incident').waitFor();
  expect(pageErrors).toEqual([]);
  await page.close();
});
