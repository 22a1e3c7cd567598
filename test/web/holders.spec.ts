// A row whose alerts are with two teams, and taking one back.
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { AccessFiles } from '../support/access.ts';
import { WebhookSink } from '../support/webhook-sink.ts';
import { TestBrowser } from './browser.ts';
import { World } from './world.ts';

const CONFIG = `
route:
  receiver: platform
  group_by: [alertname]
  group_wait: 0s
  group_interval: 10s
  routes: [{ receiver: db, matchers: [team=db] }]
receivers: [{ name: platform }, { name: db }]`;
const extensionsOf = (phones: WebhookSink): string => `
people: [{ name: alice }, { name: dan }]
contact_methods: [{ name: push, webhook_configs: [{ url: '${phones.url()}\${person.name}' }] }]
receivers:
  - { name: platform, escalation: { steps: [{ by: push, to: alice }] } }
  - { name: db, escalation: { steps: [{ by: push, to: dan }] } }
`;

jest.setTimeout(180_000);
const browser = new TestBrowser();
let phones: WebhookSink;
let files: AccessFiles;
let world: World;

beforeAll(async () => {
  phones = await WebhookSink.start();
  files = new AccessFiles(extensionsOf(phones));
  const flags = [`--config.extensions=${files.directory}/extensions.yml`];
  world = await World.start({ config: () => CONFIG, flags });
});

afterAll(async () => {
  await browser.close();
  await world.stop();
  await phones.close();
  files.remove();
});

const paged = (person: string): Promise<unknown> =>
  phones.waitUntil((all) => all.some(({ path }) => path === `/${person}`), 60_000);

it("acknowledges only the user's alert, and takes the other one back", async () => {
  await world.post([{ labels: { alertname: 'Mix', instance: 'h1' } }]);
  await paged('alice');
  const alertPage = world.at(`#/alerts/${phones.deliveries[0]?.payload.alerts[0]?.fingerprint}`);
  const { page } = await browser.open(alertPage);
  const dialog = page.getByRole('dialog');
  const reassign = async (to: string, effect: string): Promise<void> => {
    await page.getByRole('button', { name: 'Reassign' }).click();
    await dialog.getByLabel('Your name').fill('alice');
    await dialog.getByLabel('Team or person').selectOption(to);
    await dialog.getByText(effect).waitFor();
    await dialog.getByRole('button', { name: 'Reassign' }).click();
  };
  await reassign('team:db', 'Notifies dan (push) now.');
  await page.getByText('Reassigned to db by alice: Mix').waitFor();
  await paged('dan');
  await page.locator('.timeline').getByText('Reassigned to db by alice').waitFor();
  await page
    .getByText(/Returns to platform in .* unless acknowledged/)
    .first()
    .waitFor();

  await world.post([{ labels: { alertname: 'Mix', instance: 'h2' } }]);
  await page.goto(world.at('#/alerts?filter={team="db"}'));
  await page
    .getByRole('link', { name: '1 alert outside this filter was reassigned to db.' })
    .waitFor();

  await page.goto(world.at('#/alerts'));
  await page.getByText('Reassigned to db by alice · 1 of 2 alerts').waitFor();
  await page.locator('[data-acknowledge]').first().click();
  await dialog.getByText('Stops the escalation of db for these alerts.').waitFor();
  await dialog.getByRole('heading', { name: 'Acknowledge 1 alert' }).waitFor();
  await dialog.getByRole('button', { name: /^Acknowledge/ }).click();
  await dialog.waitFor({ state: 'hidden' });
  const response = await page.request.get(world.at('api/ext/v1/acknowledgements'));
  expect(await response.json()).toMatchObject({
    acknowledgements: [{ page: [{ labels: { instance: 'h2' } }] }],
  });

  await page.goto(alertPage);
  await page.getByRole('button', { name: 'Acknowledge', exact: true }).click();
  await dialog.getByText('Include 1 alert that is with db').waitFor();
  await dialog.getByRole('heading', { name: 'Acknowledge 1 alert' }).waitFor();
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await reassign('person:alice', 'Stops the escalation of db for these alerts.');
  await page.getByText('Returned to platform by alice: Mix').waitFor();
  await page.locator('.timeline').getByText('Returned to platform by alice').waitFor();
});
