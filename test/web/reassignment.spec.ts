// Reassigning an incident on three replicas with access control, from a phone and in the web UI.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import type { Page } from 'playwright-core';
import { Cluster } from '../support/cluster.ts';
import type { Replica } from '../support/replica.ts';
import { tocsinProgram } from '../support/servers.ts';
import { type WebhookPayload, WebhookSink } from '../support/webhook-sink.ts';
import { TestBrowser } from './browser.ts';

const MAIN = `
route:
  receiver: ops
  group_by: [alertname]
  group_wait: 1s
  group_interval: 10s
  routes: [{ receiver: db, matchers: [team=db] }]
receivers: [{ name: ops }, { name: db }]
`;
const rotationOf = (member: string): string =>
  `location: UTC, rotations: [{ start: '2020-01-06T09:00', members: [${member}] }]`;
const extensionsOf = (phones: WebhookSink): string => `
acknowledge: { link_key_file: link.key }
access:
  proxy: { from: [127.0.0.1] }
  grants:
    - { to: ['proxy:alice'], role: responder, matchers: [team=ops] }
    - { to: ['proxy:dave'], role: responder, matchers: [team=db] }
    - { to: [anyone], role: viewer }
    - { to: [anyone], role: sender }
people: [{ name: alice }, { name: dave }, { name: erin }]
contact_methods: [{ name: push, webhook_configs: [{ url: '${phones.url()}\${person.name}' }] }]
schedules: [{ name: ops, ${rotationOf('alice')} }, { name: db, ${rotationOf('dave')} }]
receivers:
  - { name: ops, escalation: { schedule: ops, steps: [{ by: push }] } }
  - { name: db, escalation: { schedule: db, steps: [{ by: push }, { after: 1h, by: push, to: erin }] } }
`;
const ALERT = { labels: { alertname: 'SlowCheckout', team: 'ops' } };

type Push = WebhookPayload & { readonly routeLabels: Record<'ack_url' | 'follow_up', string> };

jest.setTimeout(180_000);
const browser = new TestBrowser();
const cluster = new Cluster(MAIN);
let phones: WebhookSink;

const pushesTo = (person: string): readonly Push[] =>
  phones.deliveries
    .filter(({ path }) => path === `/${person}`)
    .map(({ payload }) => payload as Push);

async function pushTo(person: string, status = 'firing'): Promise<Push> {
  const find = (): Push | undefined => pushesTo(person).find((each) => each.status === status);
  await phones.waitUntil(() => find() !== undefined, 60_000);
  return find() as Push;
}

async function openLink({ routeLabels }: Push, replica: Replica | undefined): Promise<Page> {
  const { pathname, search } = new URL(routeLabels.ack_url);
  return (await browser.open(`${replica?.server.url}${pathname}${search}`, { phone: true })).page;
}

beforeAll(async () => {
  phones = await WebhookSink.start();
  const extensions = join(cluster.directory, 'extensions.yml');
  await writeFile(extensions, extensionsOf(phones));
  await writeFile(join(cluster.directory, 'link.key'), 'k'.repeat(32));
  cluster.flags = [`--config.extensions=${extensions}`];
  for (let i = 0; i < 3; i++) await cluster.start(tocsinProgram());
  await cluster.together();
});

afterAll(async () => {
  await browser.close();
  await cluster[Symbol.asyncDispose]();
  await phones.close();
});

it('wakes the other team once, although the replica that accepted the request is killed', async () => {
  const [first, second, third] = cluster.replicas as [Replica, Replica, Replica];
  await cluster.postAlerts([ALERT]);
  const page = await pushTo('alice');

  const phone = await openLink(page, first);
  await phone.getByRole('link', { name: 'db', exact: true }).tap();
  await phone.getByText('Notifies dave (push) of 1 alert now.').waitFor();
  await phone.getByLabel('Note (optional)').fill('Replica lag');
  await phone.getByRole('button', { name: 'Reassign to db' }).tap();
  await phone.getByText('Alerts reassigned.').waitFor();
  const { routeLabels } = await pushTo('dave');
  expect(routeLabels.follow_up).toBe('reassigned by alice: Replica lag');
  await phone.close();
  await cluster.kill(first);

  // The alert is outside dave's scope.
  const { page: web } = await browser.open('about:blank');
  await web.setExtraHTTPHeaders({ 'x-forwarded-user': 'dave' });
  await web.goto(second.server.url);
  await web.getByText('Reassigned to db by alice').first().waitFor();
  expect(await web.locator('[data-silence]').first().getAttribute('aria-disabled')).toBe('true');
  await web.locator('[data-acknowledge]').first().click();
  await web
    .getByRole('dialog')
    .getByRole('button', { name: /^Acknowledge/ })
    .click();
  await web.getByRole('dialog').waitFor({ state: 'hidden' });
  const again = await openLink(page, third);
  await again.getByText(/dave acknowledged 1 alert/).waitFor();

  await web.goto(`${second.server.url}/#/alerts/${page.alerts[0]?.fingerprint}`);
  await web.getByRole('button', { name: 'Reassign' }).click();
  const dialog = web.getByRole('dialog');
  await dialog.getByLabel('Team or person').selectOption('person:erin');
  await dialog.getByText('Ends the acknowledgement by dave.').waitFor();
  await dialog.getByRole('button', { name: 'Reassign' }).click();
  await pushTo('erin');

  await cluster.postAlerts([{ ...ALERT, endsAt: new Date().toISOString() }]);
  const people = ['alice', 'dave', 'erin'];
  for (const person of people) await pushTo(person, 'resolved');
  expect(people.map((person) => pushesTo(person).map(({ status }) => status))).toEqual(
    people.map(() => ['firing', 'resolved']),
  );
});

it("names the reassigned alerts in the target's scope", async () => {
  const replica = cluster.replicas.at(-1) as Replica;
  const alertOn = (instance: string): typeof ALERT => {
    const labels = { alertname: 'Mix', team: 'ops', instance };
    return { labels };
  };
  const find = (person: string): Push | undefined =>
    pushesTo(person).find(({ alerts }) => alerts[0]?.labels['alertname'] === 'Mix');
  await cluster.postAlerts([alertOn('h1')]);
  await phones.waitUntil(() => find('alice') !== undefined, 60_000);
  const phone = await openLink(find('alice') as Push, replica);
  await phone.getByRole('link', { name: 'db', exact: true }).tap();
  await phone.getByLabel('Your name').fill('alice');
  await phone.getByRole('button', { name: 'Reassign to db' }).tap();
  await phone.getByText('Alerts reassigned.').waitFor();
  await cluster.postAlerts([alertOn('h2')]);

  const { page: web } = await browser.open('about:blank');
  await web.setExtraHTTPHeaders({ 'x-forwarded-user': 'dave' });
  await web.goto(`${replica.server.url}/#/alerts?filter={alertname="Mix"}`);
  await web.getByText('Reassigned to db by alice · 1 of 2 alerts').waitFor();
  await web.locator('[data-acknowledge]').first().click();
  await web.getByRole('dialog').getByText('team="db", and on those reassigned to you.').waitFor();
});
