// A failing node with kube-prometheus's rules: its alerts name it by `node` or by `instance`, and they inhibit those of another node.
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import type { Page } from 'playwright-core';
import { getJson } from '../support/http.ts';
import { TestBrowser } from './browser.ts';
import { type PostedAlert, World } from './world.ts';

type Labels = PostedAlert['labels'];

const alertOf = (alertname: string, labels: Labels): PostedAlert => ({
  labels: { alertname, cluster: 'eu-1', namespace: 'monitoring', severity: 'warning', ...labels },
});
const stateMetrics = (node: string): Labels => ({
  job: 'kube-state-metrics',
  instance: '10.42.0.4:8080',
  node,
});
const nodeExporter = (address: string, mountpoint: string): Labels => ({
  job: 'node-exporter',
  instance: `${address}:9100`,
  pod: `kps-prometheus-node-exporter-${address.slice(-1)}`,
  mountpoint,
});

const FULL = 'NodeFilesystemAlmostOutOfSpace';
const SOURCE = alertOf(FULL, { ...nodeExporter('10.0.1.3', '/var'), severity: 'critical' });
const TARGET = alertOf(FULL, nodeExporter('10.0.1.30', '/'));
const ALERTS = [
  alertOf('KubeNodeNotReady', stateMetrics('worker-3')),
  alertOf('KubeNodeUnreachable', stateMetrics('worker-3')),
  alertOf('KubeletPlegDurationHigh', {
    job: 'kubelet',
    instance: '10.0.1.3:10250',
    node: 'worker-3',
  }),
  SOURCE,
  alertOf('NodeFilesystemFilesFillingUp', nodeExporter('10.0.1.3', '/')),
  alertOf('KubeNodePressure', stateMetrics('worker-4')),
  TARGET,
];

jest.setTimeout(60_000);
let browser: TestBrowser;
let world: World;

beforeEach(async () => {
  browser = new TestBrowser();
  world = await World.start({
    config: (sink) => `route: { receiver: team, group_by: [namespace], group_wait: 100ms }
inhibit_rules:
  - { source_matchers: [alertname=Watchdog], target_matchers: [severity=info] }
  - source_matchers: [severity=critical]
    target_matchers: [severity=~"warning|info"]
    equal: [namespace, alertname, zone]
receivers: [{ name: team, webhook_configs: [{ url: "${sink.url('/team')}" }] }]`,
  });
  await world.post(ALERTS);
  await world.sink.waitUntil((all) => all.length > 0, 30_000);
}, 60_000);

afterEach(async () => {
  await browser.close();
  await world.stop();
});

async function open(hash: string): Promise<Page> {
  return (await browser.open(world.at(hash), { phone: true })).page;
}

describe('Explain', () => {
  it('names the inhibit rule, its equal values and the source, once, also after the alerts have ended', async () => {
    const page = await open('#/explain?labels=instance%3D%2210.0.1.30:9100%22');
    const text = async (): Promise<string> =>
      (await page.locator('.inhibition').innerText()).replace(/\s+/g, ' ');
    await page.locator('.timeline-text', { hasText: 'inhibited' }).waitFor();
    expect(await text()).toMatch(
      /^ ?Inhibited by \w+ · 10\.0\.1\.3:9100 \(\/var\) Rule inhibit_rules\[1\] .*namespace.*monitoring.*zone \(missing in both\)$/,
    );
    expect((await page.locator('main').innerText()).match(/10\.0\.1\.3:/g)).toHaveLength(1);
    expect(await page.locator('main').evaluate(({ scrollWidth }) => scrollWidth)).toBe(390);

    const endsAt = new Date().toISOString();
    await world.post([SOURCE, TARGET].map((alert) => ({ ...alert, endsAt })));
    await page.reload();
    await page.locator('.candidate').click();
    expect(await text()).toMatch(/Was inhibited by .*\(\/var\) Current rule inhibit_rules\[1\]/);
  });
});

describe('the silence form', () => {
  const silenced = async (): Promise<readonly string[]> => {
    const alerts = await getJson(`${world.server.url}/api/v2/alerts?active=false&inhibited=false`);
    return (alerts as PostedAlert[]).map(({ labels }) => labels['alertname'] ?? '').sort();
  };
  async function openForm(filter: string): Promise<Page> {
    const page = await open(`#/silences/new?filter=${encodeURIComponent(filter)}`);
    await page.getByLabel('Created by').fill('ada');
    await page.getByLabel('Comment').fill('Reboot');
    return page;
  }
  const OF_NODE = ['KubeNodeNotReady', 'KubeNodeUnreachable', 'KubeletPlegDurationHigh'];

  it("lists the alerts of a node's IP address as still notifying", async () => {
    const page = await openForm('{cluster="eu-1",node="worker-3"}');
    const uncovered = page.locator('.preview-uncovered');
    await uncovered.getByText('2 other alerts that name worker-3 or its address').waitFor();
    expect(await uncovered.locator('li strong').allInnerTexts()).toEqual([
      FULL,
      'NodeFilesystemFilesFillingUp',
    ]);
    await page.getByRole('button', { name: 'Silence 3 alerts for 2h' }).click();
    await page.locator('.facts').waitFor();
    expect(await silenced()).toEqual(OF_NODE);
  });

  it.each<[string, Labels, readonly string[]]>([
    ['in no domain by default', {}, ['A', 'B']],
    ['in the domain of its alert', { instance: 'fu-1.example.org:10250' }, ['A', 'B', 'C']],
    ['in any domain on request', {}, ['A', 'B', 'C', 'E']],
  ])("covers a node's later alerts %s", async (title, labels, expected) => {
    await world.post([alertOf('A', { node: 'fu-1', ...labels })]);
    const page = await openForm('node="fu-1"');
    await page.getByText('Also silences instance fu-1 on every port.').waitFor();
    if ('instance' in labels) await page.getByText('instance fu-1.example.org on every').waitFor();
    if (title.endsWith('on request')) await page.getByLabel('in any domain').check();
    await page.getByRole('button', { name: 'Silence 1 alert for 2h' }).click();
    await page.locator('.facts').waitFor();
    await world.post([
      alertOf('B', { instance: 'fu-1:9100' }),
      alertOf('C', { instance: 'fu-1.example.org:9100' }),
      alertOf('D', { instance: 'fu-10:9100' }),
      alertOf('E', { instance: 'fu-1.us.example.org:9100' }),
    ]);
    expect(await silenced()).toEqual(expected);
  });

  it('covers the whole machine of an instance, and other domains, only on request', async () => {
    await world.post([
      alertOf('A', { node: 'app-1' }),
      alertOf('B', { instance: 'app-1:9100' }),
      alertOf('C', { instance: 'app-1:9187' }),
      alertOf('D', { instance: 'app-1.us.example.org:9100' }),
    ]);
    const page = await openForm('instance="app-1:9100"');
    await page.getByRole('button', { name: 'Silence 1 alert for 2h' }).waitFor();
    await page.getByLabel('Silence the whole machine app-1').check();
    await page.getByRole('button', { name: 'Silence 3 alerts for 2h' }).waitFor();
    const anyDomain = page.getByLabel('in any domain, such as app-1.us.example.org');
    await anyDomain.check();
    await page.getByText('This also silences any other machine named app-1.').waitFor();
    await page.getByRole('button', { name: 'Silence 4 alerts for 2h' }).waitFor();
    await anyDomain.uncheck();
    await page.getByRole('button', { name: 'Silence 3 alerts for 2h' }).click();
    await page.locator('.facts').waitFor();
    expect(await silenced()).toEqual(['A', 'B', 'C']);
  });

  it('counts and names the alerts of the whole machine in the scope of a node', async () => {
    await world.post([alertOf('A', { node: 'app-1' }), alertOf('B', { instance: 'app-1:9100' })]);
    const page = await open('#/silences/new?scope=group&filter={alertname="A",node="app-1"}');
    await page.getByRole('button', { name: 'Node app-1 2' }).click();
    await page.getByText(/^Firing now: (A, B|B, A)$/).waitFor();
    await page.getByLabel('Silence the whole machine').uncheck();
    await page.getByRole('button', { name: 'Node app-1 1' }).waitFor();
  });

  it('covers no domain if the name was shown as ambiguous, even if it no longer is', async () => {
    const [eu, us] = [
      alertOf('Eu', { instance: 'db.eu.org' }),
      alertOf('Us', { instance: 'db.us.org' }),
    ];
    await world.post([eu]);
    const page = await openForm('node="db"');
    await page.getByLabel('in any domain').check();
    await world.post([us]);
    await page.getByText('db has alerts in several domains').waitFor();
    await page.route('**/v1/silences', async (route) => {
      await world.post([{ ...eu, endsAt: new Date().toISOString() }]);
      await route.continue();
    });
    await page.locator('button[type=submit]').click();
    await page.locator('.facts').waitFor();
    expect(await silenced()).toEqual([]);
  });

  it('saves only the matchers until it has shown the machine', async () => {
    const page = await open('#/silences/new?comment=Reboot');
    await page.route('**/silences/preview', () => undefined);
    await page.getByLabel('Created by').fill('ada');
    await page.getByRole('combobox', { name: 'Matchers' }).fill('node=db');
    await page.locator('button[type=submit]').click();
    await page.locator('.facts').waitFor();
    expect(await getJson(`${world.server.url}/api/v2/silences`)).toHaveLength(1);
  });

  it('creates one silence for only some alerts of a node', async () => {
    const page = await openForm('node="worker-3"');
    await page.getByLabel('Silence the whole machine').waitFor();
    await page.getByRole('combobox', { name: 'Matchers' }).fill('job=kubelet');
    await page.getByRole('button', { name: 'Silence 1 alert for 2h' }).click();
    await page.locator('.facts').waitFor();
    expect(await getJson(`${world.server.url}/api/v2/silences`)).toHaveLength(1);
  });
});
