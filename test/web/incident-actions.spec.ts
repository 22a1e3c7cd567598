import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import type { Page } from 'playwright-core';
import { type CliResult, runTestCli } from '../../src/cli/testing/run-cli.ts';
import { eventually } from '../support/eventually.ts';
import { postJson } from '../support/http.ts';
import { type WebhookPayload, WebhookSink } from '../support/webhook-sink.ts';
import { TestBrowser } from './browser.ts';
import { World } from './world.ts';

const config = (sink: WebhookSink): string => `
route: { receiver: ops, group_by: [alertname], group_wait: 0s }
receivers: [{ name: ops, webhook_configs: [{ url: '${sink.url()}' }] }]
`;
const ROTATION = "location: UTC, rotations: [{ start: '2020-01-06T09:00', members: [alice] }]";
const extensionsOf = (sink: WebhookSink): string => `
acknowledge: { link_key_file: link.key }
people: [{ name: alice }, { name: bob }, { name: carol }]
contact_methods: [{ name: call, webhook_configs: [{ url: '${sink.url()}\${person.name}' }] }]
schedules:
  - { name: ops, page_labels: { team: ops }, ${ROTATION} }
  - { name: web, page_labels: { alertname: WebPage }, ${ROTATION} }
  - { name: 数据库, page_labels: { alertname: DatabasePage }, ${ROTATION} }
receivers:
  - name: ops
    escalation:
      schedule: ops
      steps: [{ by: call }, { after: 1h, by: call, to: bob }, { after: 1h, by: call, to: carol }]
`;

type Call = WebhookPayload & { readonly routeLabels: Record<'ack_url' | 'follow_up', string> };

jest.setTimeout(60_000);
const browser = new TestBrowser();
let directory: string;
let phones: WebhookSink;
let world: World;

async function callTo(person: string, alertname: string): Promise<Call> {
  const find = (): WebhookPayload | undefined =>
    phones.deliveries.find(
      ({ path, payload }) =>
        path === `/${person}` && payload.groupLabels['alertname'] === alertname,
    )?.payload;
  await phones.waitUntil(() => find() !== undefined, 20_000);
  return find() as Call;
}

/** The mock phone has the call before the server has recorded it and scheduled the next step. */
async function firstCall(alertname: string): Promise<Call> {
  const call = await callTo('alice', alertname);
  const alerts = call.alerts.map(({ fingerprint }) => fingerprint);
  const preview = world.at('api/ext/v1/escalations/preview');
  await eventually(
    async () => (await postJson(preview, { alerts })).text.includes('"bob"'),
    'the next step is pending',
  );
  return call;
}

async function fire(alertname: string): Promise<Call> {
  await world.post([{ labels: { alertname } }]);
  return firstCall(alertname);
}

async function openLink({ routeLabels }: Call): Promise<Page> {
  const { pathname, search } = new URL(routeLabels.ack_url);
  return (await browser.open(world.server.url + pathname + search, { phone: true })).page;
}

function tocsin(...args: readonly string[]): Promise<CliResult> {
  return runTestCli([...args, `--alertmanager.url=${world.server.url}`, '--by=dan'], { fetch });
}

const lastLine = ({ out }: CliResult): string => out.trimEnd().split('\n').at(-1) ?? '';

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'tocsin-actions-'));
  phones = await WebhookSink.start();
  const extensions = join(directory, 'extensions.yml');
  await writeFile(join(directory, 'link.key'), 'k'.repeat(32));
  await writeFile(extensions, extensionsOf(phones));
  world = await World.start({ config, flags: [`--config.extensions=${extensions}`] });
}, 60_000);

afterAll(async () => {
  await browser.close();
  await world.stop();
  await phones.close();
  await rm(directory, { recursive: true, force: true });
});

it('escalates from the alert page, and asks again if the effect has changed', async () => {
  const { alerts } = await fire('Down');
  const { page } = await browser.open(world.at(`#/alerts/${alerts[0]?.fingerprint}`));
  await page.getByRole('button', { name: 'Escalate now' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByText('Notifies bob (call) now.').waitFor();
  await dialog.getByLabel('Your name').and(page.locator(':focus')).fill('王芳');
  await dialog.getByRole('button', { name: 'Escalate now' }).click({ trial: true });
  await tocsin('ack', 'Down');
  await dialog.getByRole('button', { name: 'Escalate now' }).click();
  await dialog.getByText('Not escalated').waitFor();
  await dialog.getByText('Ends the acknowledgement by dan').waitFor();
  await dialog.getByText('Paging also restarts with alice (call).').waitFor();
  await dialog.getByRole('button', { name: 'Escalate now' }).click();
  expect((await callTo('bob', 'Down')).routeLabels.follow_up).toBe('requested by 王芳');
  await page.getByText('Escalated to bob (call) by 王芳').waitFor();
  await page.close();
});

it('offers Acknowledge, Escalate and shared links once for an expanded group, and escalates all of its alerts', async () => {
  await world.post(
    ['a', 'b'].map((pod) => ({
      labels: { alertname: 'Crashing', pod },
      annotations: {
        runbook: 'https://runbooks.example/',
        dashboard: `https://pods.example/${pod}`,
      },
    })),
  );
  await firstCall('Crashing');
  const { page } = await browser.open(world.at('#/alerts?filter=alertname%3DCrashing'));
  const list = page.locator('.alert-scroll');
  await list.getByText('Unacknowledged for').waitFor();
  await list.getByRole('button', { name: 'pod b' }).click();
  await list.locator('.panel .unanswered').waitFor();
  expect(await list.locator('.button-primary').allInnerTexts()).toEqual(['Acknowledge']);
  expect(await list.getByRole('link', { name: 'Runbook' }).count()).toBe(1);
  expect(await list.getByRole('link', { name: 'Dashboard' }).getAttribute('href')).toBe(
    'https://pods.example/b',
  );
  await list.getByRole('button', { name: 'pod b' }).click();
  await list.getByRole('button', { name: 'Escalate now' }).click();
  const dialog = page.getByRole('dialog', { name: 'Escalate this group?' });
  await dialog.getByText('2 of 2 alerts').waitFor();
  await dialog.getByLabel('Your name').fill('dan');
  await dialog.getByRole('button', { name: 'Escalate now' }).click();
  expect((await callTo('bob', 'Crashing')).alerts).toHaveLength(2);
  await page.close();
});

it("escalates from the link's page, and then offers the following step", async () => {
  const { routeLabels } = await fire('Slow');
  const { pathname, search } = new URL(routeLabels.ack_url);
  const { page, pageErrors } = await browser.open(world.server.url + pathname + search, {
    phone: true,
  });
  await page.getByText('Escalate to bob (call)').click();
  await page.getByRole('button', { name: 'Escalate now' }).click();
  await page.getByText('Escalated to the next step.').waitFor();
  await page.getByText('Escalate to carol (call)').waitFor();
  expect((await callTo('bob', 'Slow')).routeLabels.follow_up).toBe('requested by alice');
  expect(pageErrors).toEqual([]);
  await page.close();
});

it("skips the requester's step on the alert page, as they type their name", async () => {
  const { alerts } = await fire('Full');
  const { page } = await browser.open(world.at(`#/alerts/${alerts[0]?.fingerprint}`));
  await page.getByRole('button', { name: 'Escalate now' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByText('Notifies bob (call) now.').waitFor();
  await dialog.getByLabel('Your name').fill('bob');
  await dialog.getByText('Notifies carol (call) now.').waitFor();
  await dialog.getByRole('button', { name: 'Escalate now' }).click();
  expect((await callTo('carol', 'Full')).routeLabels.follow_up).toBe('requested by bob');
  await page.close();
});

it("asks again on the link's page if the name changes the next step", async () => {
  const page = await openLink(await fire('Stuck'));
  await page.getByText('Escalate to bob (call)').click();
  await page.locator('.escalate').getByLabel('Your name').fill('bob');
  await page.getByRole('button', { name: 'Escalate now' }).click();
  await page.getByText('your name changes the next step').waitFor();
  await page.getByText('Escalate to carol (call)').click();
  await page.getByRole('button', { name: 'Escalate now' }).click();
  await page.getByText('Escalated to the next step.').waitFor();
  expect((await callTo('carol', 'Stuck')).routeLabels.follow_up).toBe('requested by bob');
  await page.close();
});

it('resolves a manual page from its link, but no other alert', async () => {
  const other = await fire('Hot');
  const fingerprints = [];
  for (const message of ['Login fails', 'Search fails'])
    fingerprints.push(lastLine(await tocsin('page', 'web', message)));
  const page = await openLink(await callTo('alice', 'WebPage'));
  await page.getByText('Resolve a manual page').click();
  await page.getByRole('button', { name: 'Resolve: Login fails' }).click();
  await page.getByText('Page resolved.').waitFor();
  await page.getByText('1 alert firing').waitFor();
  const audit = await fetch(world.at(`api/ext/v1/audit?target=${fingerprints[0]}&by=alice`));
  expect(await audit.text()).toContain('alert resolved');

  const unrelated = await openLink(other);
  expect(await unrelated.getByText('Resolve a manual page').count()).toBe(0);
  for (const resolve of [fingerprints[1] ?? '', other.alerts[0]?.fingerprint ?? '']) {
    const body = new URLSearchParams({ by: 'alice', resolve });
    expect((await fetch(unrelated.url(), { method: 'POST', body })).status).toBe(409);
  }
  await Promise.all([page.close(), unrelated.close()]);
});

it('pages a team from the On call page, resolves the page, and warns of a silence', async () => {
  const { page } = await browser.open(world.at('#/on-call'));
  const button = page
    .getByRole('region', { name: 'ops', exact: true })
    .getByRole('button', { name: 'Page team' });
  await button.click();
  await page.getByText('Notifies alice (call) now.').waitFor();
  await page.getByLabel('Message').fill('<b>结账失败</b>');
  await page.getByLabel('Your name').fill('erin');
  await page.getByRole('button', { name: 'Send page' }).click();
  expect((await callTo('alice', 'ManualPage')).commonAnnotations['summary']).toBe(
    '<b>结账失败</b>',
  );
  await page.getByText('Paged by erin', { exact: true }).waitFor();
  expect(await page.getByText('source_alert_id').count()).toBe(0);
  await page.getByRole('button', { name: 'Resolve', exact: true }).click();
  await page.getByText('Ends the page and its escalation.').waitFor();
  await page.getByRole('button', { name: 'Resolve alert' }).click();
  await page.getByRole('heading', { level: 1, name: /resolved/ }).waitFor();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await world.silence({ team: 'ops' });
  await page.goBack();
  await button.click();
  await page.getByText('a silence would mute the page').waitFor();
  await page.close();
});

it('pages, escalates and resolves from the command line, with retries', async () => {
  const page = ['page', '数据库', 'Replica', 'lag', '--id=lag'];
  const paged = await tocsin(...page);
  expect(paged.out).toContain('Paging alice (call).');
  expect((await tocsin(...page)).out).toContain('This page already exists.');
  await firstCall('DatabasePage');
  const preview = `--preview=${lastLine(await tocsin('escalate', 'DatabasePage', '--dry-run'))}`;
  for (let i = 0; i < 2; i++)
    expect((await tocsin('escalate', 'DatabasePage', preview)).code).toBe(0);
  const repeated = await tocsin('escalate', 'DatabasePage');
  expect(repeated.out).toBe(
    'Already escalated to bob (call).\nWould escalate 1 alert to carol (call).\n',
  );
  const [confirmation = ''] = /--preview=\S+/.exec(repeated.err) ?? [];
  expect((await tocsin('escalate', 'DatabasePage', confirmation)).code).toBe(0);
  expect((await tocsin('escalate', 'DatabasePage')).err).toContain('no next step');
  expect((await tocsin('page', `--resolve=${lastLine(paged)}`)).out).toBe('Resolved.\n');
  const { out } = await tocsin('audit', `--target=${lastLine(paged)}`);
  expect(out.match(/team paged|alert escalated/g)?.sort()).toEqual([
    'alert escalated',
    'alert escalated',
    'team paged',
  ]);
});
