// Daily tasks with the alerts of kube-prometheus, whose labels often describe the exporter and not the node.
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import type { Page } from 'playwright-core';
import { getJson } from '../support/http.ts';
import { type Looks, TestBrowser } from './browser.ts';
import { Hand } from './hand.ts';
import { type PostedAlert, World } from './world.ts';

type Labels = PostedAlert['labels'];

const KUBE_STATE_METRICS = {
  job: 'kube-state-metrics',
  instance: '10.42.0.4:8080',
  pod: 'kps-kube-state-metrics-7d9f6-x2k4p',
};
const NODE_EXPORTER = {
  job: 'node-exporter',
  instance: '10.0.1.9:9100',
  pod: 'kps-prometheus-node-exporter-q8w4z',
};

function alertOf(alertname: string, object: string, labels: Labels): PostedAlert {
  return {
    labels: { alertname, cluster: 'eu-1', namespace: 'monitoring', severity: 'warning', ...labels },
    annotations: {
      summary: 'A node has a problem.',
      description: `${object} has had a problem for 15 minutes.`,
      runbook_url: `https://runbooks.example/${alertname}`,
    },
  };
}

const nodeAlert = (alertname: string, node: string, labels: Labels = {}): PostedAlert =>
  alertOf(alertname, node, { ...KUBE_STATE_METRICS, node, ...labels });

const ALERTS = [
  nodeAlert('KubeNodeNotReady', 'worker-7', { severity: 'critical' }),
  nodeAlert('KubeletPlegDurationHigh', 'worker-7', {
    job: 'kubelet',
    instance: '10.0.1.7:10250',
    pod: 'kubelet-7',
  }),
  nodeAlert('KubeNodeUnreachable', 'worker-7', { cluster: 'us-1' }),
  nodeAlert('KubeNodePressure', 'worker-8'),
  nodeAlert('KubeNodePressure', 'worker-9'),
  ...['/', '/var'].map((mountpoint) =>
    alertOf('NodeFilesystemSpaceFillingUp', mountpoint, { ...NODE_EXPORTER, mountpoint }),
  ),
  alertOf('NodeMemoryHighUtilization', NODE_EXPORTER.instance, NODE_EXPORTER),
];

jest.setTimeout(60_000);
const browser = new TestBrowser();
let world: World;

beforeAll(async () => {
  world = await World.start({
    config: (sink) => `route: { receiver: team, group_by: [namespace], group_wait: 100ms }
receivers: [{ name: team, webhook_configs: [{ url: "${sink.url('/team')}" }] }]`,
  });
  await world.post(ALERTS);
  await world.sink.waitUntil((all) => all.length > 0, 30_000);
}, 60_000);

afterAll(async () => {
  await browser.close();
  await world.stop();
});

const open = (hash: string, looks?: Looks): Promise<Hand> => Hand.open(browser, world, hash, looks);

describe('an expanded alert', () => {
  it('has buttons only for actions, and does not repeat its row', async () => {
    const hand = await open('#/alerts?filter=alertname%3DKubeNodeNotReady');
    const panel = hand.page.locator('.panel');
    await panel.getByText('Expires in').waitFor();
    expect(await panel.locator('.button').allInnerTexts()).toEqual(['Acknowledge', 'Silence']);
    expect(await panel.locator('.panel-links a').allInnerTexts()).toEqual([
      'Runbook',
      'Explain',
      'Details',
    ]);
    expect(await hand.page.getByText('worker-7 has had a problem').count()).toBe(1);
    await hand.page.close();
  });

  it('underlines label values, which filter the list', async () => {
    const { page } = await open('#/alerts?filter=alertname%3DKubeNodeNotReady');
    const value = page.locator('.label-list').getByRole('button', { name: 'worker-7' });
    expect(await value.evaluate((one) => getComputedStyle(one).textDecorationLine)).toBe(
      'underline',
    );
    await value.click();
    await page.waitForURL(/worker-7/);
    await page.close();
  });
});

describe('a notification of a namespace', () => {
  it('names its alerts and their objects', async () => {
    const { page } = await open('#/notifications');
    const row = page.locator('.notification').last();
    expect(await row.locator('.alert-summary').innerText()).toBe(
      'KubeNodeNotReady: worker-7 has had a problem for 15 minutes. and 7 more',
    );
    await row.locator('[data-main]').click();
    await page.getByRole('link', { name: 'KubeNodePressure · worker-8' }).waitFor();
    await page.close();
  });
});

describe('the toolbars on a phone', () => {
  /** The controls that are outside the screen, or whose text is larger than that of the Filters button. */
  const misfits = (page: Page): Promise<readonly string[]> =>
    page.locator('.alerts-top :is(.tool, .state-toggle):visible').evaluateAll((all) => {
      const [size] = all.map((one) => getComputedStyle(one).fontSize);
      return all
        .filter(
          (one) =>
            one.getBoundingClientRect().right > window.innerWidth ||
            getComputedStyle(one).fontSize !== size,
        )
        .map(({ textContent }) => textContent);
    });

  it.each(['#/alerts', '#/notifications', '#/review'])('fit the screen at %s', async (hash) => {
    const { page } = await open(hash, { phone: true });
    await page.setViewportSize({ width: 360, height: 640 });
    const filters = page.getByRole('button', { name: 'Filters', exact: true });
    const receiver = page.getByRole('combobox', { name: 'Receiver', exact: true });
    await filters.waitFor();
    expect(await receiver.isVisible()).toBe(false);
    await filters.click();
    await receiver.selectOption('team');
    await page.locator('.select-active').waitFor();
    expect(await misfits(page)).toEqual([]);
    // An active filter stays visible.
    await filters.click();
    expect(await receiver.isVisible()).toBe(true);
    await page.close();
  });
});

describe('unused features', () => {
  it('have no tab and no filter', async () => {
    const hand = await open('#/alerts');
    const { page } = hand;
    await page.locator('option', { hasText: 'team' }).waitFor({ state: 'attached' });
    await hand.line('KubeNodeNotReady').waitFor();
    const tabs = page.locator('.nav > a > span:first-of-type');
    expect(await tabs.allInnerTexts()).toEqual([
      'Alerts',
      'Silences',
      'Notifications',
      'Status',
      'Routes',
    ]);
    expect(await page.getByRole('button', { name: 'Time-muted' }).count()).toBe(0);
    await world.acknowledge('KubeNodeUnreachable');
    await tabs.getByText('Acknowledgements').waitFor();
    await page.close();
  });
});

describe('the silence form', () => {
  const scopes = (page: Page): Promise<string[]> => page.locator('.scope > span').allInnerTexts();

  it('offers the instance that the alerts of a row share', async () => {
    const hand = await open('#/alerts', { language: 'zh-CN', phone: true });
    await hand.press(hand.line('NodeFilesystemSpaceFillingUp').locator('[data-silence]'));
    await hand.press(hand.page.getByRole('button', { name: '实例 10.0.1.9:9100 3' }));
    await hand.page.locator('.scope-note', { hasText: 'NodeMemoryHighUtilization' }).waitFor();
    await hand.page.close();
  });

  it('does not offer the instance of kube-state-metrics', async () => {
    const hand = await open('#/alerts');
    await hand.press(hand.line('KubeNodePressure').locator('[data-silence]'));
    await hand.page.locator('.scope-note', { hasText: 'node' }).waitFor();
    expect(await scopes(hand.page)).toEqual([
      'This group',
      'Similar alerts',
      'All KubeNodePressure',
    ]);
    await hand.page.close();
  });

  it('silences a node in three clicks, and only in its cluster', async () => {
    const hand = await open('#/alerts');
    const { page } = hand;
    await hand.press(hand.line('KubeNodeNotReady').locator('[data-silence]'));
    await page.getByRole('button', { name: 'This alert 1', pressed: true }).waitFor();
    await hand.press(page.getByRole('button', { name: 'Node worker-7 2' }));
    await page.locator('.scope-note', { hasText: 'KubeletPlegDurationHigh' }).waitFor();
    const preview = page.getByRole('region', { name: 'Affected alerts' });
    await preview.getByText('2 of 8 alerts').waitFor();
    expect(await preview.locator('.mono').allInnerTexts()).toEqual(['worker-7', 'worker-7']);
    await page.getByLabel('Created by').fill('ada');
    await page.getByLabel('Comment').fill('Replacing the disk');
    await hand.press(page.getByRole('button', { name: 'Silence 2 alerts for 2h' }));
    await page.locator('.facts').getByText('ada').waitFor();

    expect(hand.presses).toBe(3);
    const inCluster = `${world.server.url}/api/v2/silences?filter=cluster%3Deu-1`;
    expect(await getJson(inCluster)).toEqual(await getJson(`${world.server.url}/api/v2/silences`));
    expect(await getJson(`${inCluster}&filter=node%3Dworker-7`)).toMatchObject([
      { matchers: [{ name: 'cluster' }, { name: 'node' }] },
    ]);
    await page.close();
  });
});
