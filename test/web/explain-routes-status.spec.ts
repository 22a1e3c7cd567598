import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import type { Page } from 'playwright-core';
import type { StatusResponse } from '../../src/contract/status.ts';
import { httpRequest } from '../support/http.ts';
import { TestBrowser } from './browser.ts';
import { SOME_ALERTS, World } from './world.ts';

jest.setTimeout(30_000);
const browser = new TestBrowser();
let world: World;

beforeAll(async () => {
  world = await World.start();
  await world.post(SOME_ALERTS);
  await world.silence({ alertname: 'DiskFull' });
  await world.sink.waitUntil((all) => all.length >= 2, 10_000);
}, 60_000);

afterAll(async () => {
  await browser.close();
  await world.stop();
});

async function open(hash: string): Promise<Page> {
  const { page } = await browser.open(world.at(hash));
  return page;
}

const plain = async (of: ReturnType<Page['locator']>): Promise<string> =>
  (await of.innerText()).replace(/\s+/g, ' ');

describe('the Explain page', () => {
  it('shows the route, group, timers and recent notifications of a listed alert', async () => {
    const page = await open('#/alerts');
    await page
      .locator('.alert', { hasText: 'web-1' })
      .getByRole('link', { name: /^Explain/ })
      .click();
    await page.getByText('Routed to 1 receiver').waitFor();
    await page.getByText('firing', { exact: true }).waitFor();
    const route = page.locator('.explained');
    expect(await route.getByRole('heading').first().innerText()).toBe('on-call');
    expect(await plain(route)).toMatch(
      /First notification after 1s, updates at most every 5s, repeats every 1h/,
    );
    expect(await plain(page.locator('.timeline'))).toMatch(/Sent to on-call First notification/);
    const steps = await page.locator('.step').allInnerTexts();
    expect(steps[0]).toMatch(/Root route/);
    expect(steps.join(' ')).toMatch(/severity="critical"/);
    expect(steps.join(' ').replace(/\s+/g, ' ')).toMatch(
      /service=~"db\|cache" does not match: no label "service"/,
    );
    await page.close();
  });

  it('highlights the matching path in the routing tree', async () => {
    const page = await open(
      '#/explain?labels=%7Bseverity%3D%22critical%22%2Cservice%3D%22db%22%7D',
    );
    await page.locator('.node-taken').waitFor();
    expect(await page.locator('.node-taken').innerText()).toContain('database');
    expect(await page.locator('.node-passed-on').count()).toBe(2);
    expect(await page.locator('.node-unseen').innerText()).toContain('team="night"');
    await page.close();
  });

  it('asks for a choice if the labels match several alerts', async () => {
    const page = await open('#/explain');
    await page.getByRole('combobox').fill('alertname=InstanceDown');
    await page.getByRole('combobox').press('Enter');
    await page.getByText('3 firing alerts match. Which one?').waitFor();
    expect(await page.getByText(/not fir(e|ing)/).count()).toBe(0);
    await page.locator('.candidates').getByRole('link', { name: /web-2/ }).click();
    await page.getByRole('button', { name: 'Edit: instance="web-2"' }).waitFor();
    await page.locator('.explain-head').waitFor();
    expect(await page.locator('.explain-head').innerText()).toBe('firing');
    expect(await page.locator('.explained h3').innerText()).toBe('on-call');
    await page.close();
  });

  it('resolves a partial label set to its only matching alert, unless an exact match is requested', async () => {
    const page = await open(`#/explain?labels=${encodeURIComponent('{alertname="DiskFull"}')}`);
    await page.locator('.verdict', { hasText: 'Silenced' }).waitFor();
    await page.getByText('Showing the only firing alert with these labels').waitFor();
    const otherLabels = await page.locator('.explain-head').innerText();
    expect(otherLabels).toContain('db-1');
    expect(otherLabels).not.toContain('DiskFull');
    await page.getByRole('link', { name: 'Explain an alert with these labels only' }).click();
    await page.locator('.explained', { hasText: 'team' }).waitFor();
    await page.getByText('not firing', { exact: true }).waitFor();
    await page.close();
  });

  it('explains labels that no alert has', async () => {
    const page = await open('#/explain');
    await page.getByRole('combobox').fill('severity=page, team=night');
    await page.getByRole('combobox').press('Enter');
    await page.getByText('not firing', { exact: true }).waitFor();
    await page.getByText('Muted during').first().waitFor();
    expect(await page.locator('.explained').innerText()).toMatch(/team/);
    await page.close();
  });

  it.each([
    ['a silence', 'db-1', 'Silenced'],
    ['another alert', 'slow', 'Inhibited'],
  ])('names what mutes the alert: %s', async (_, text, verdict) => {
    const page = await open('#/alerts?silenced=true&inhibited=true');
    await page
      .locator('.alert', { hasText: text })
      .getByRole('link', { name: /^Explain/ })
      .click();
    await page.locator('.verdict', { hasText: verdict }).waitFor();
    await page.locator('.muted-now, .inhibition').getByRole('link').click();
    await page.getByRole('heading', { level: 1 }).waitFor();
    await page.close();
  });
});

describe('the routes page', () => {
  it('draws the tree with receivers, timings, groups and counts', async () => {
    const page = await open('#/routes');
    await page.locator('.node').first().waitFor();
    const nodes = await page.locator('.node').allInnerTexts();
    expect(nodes).toHaveLength(4);
    expect(nodes[1]).toMatch(/severity="critical"[\s\S]*on-call[\s\S]*2 groups · 4 alerts/);
    expect(await page.locator('.node-timings').allInnerTexts()).toEqual([
      expect.stringMatching(/^by alertname, cluster\s+wait 1s · interval 5s · repeat 1h$/),
      'repeat 2h',
      expect.stringMatching(/^\s*Muted during always$/),
    ]);
    await page.close();
  });

  it('shows where a label set is routed', async () => {
    const page = await open('#/routes');
    await page.getByRole('combobox').fill('severity=critical, service=cache');
    await page.getByRole('combobox').press('Enter');
    await page.locator('.node-taken', { hasText: 'database' }).waitFor();
    await page.getByText('Routed to').waitFor();
    await page.close();
  });

  it('names every reason for a mute', async () => {
    const labels = 'alertname=DiskFull, team=night, severity=warning, cluster=asia';
    const page = await open(`#/routes?labels=${encodeURIComponent(labels)}`);
    const reasons = /inhibited by .*silenced by ada.*muted during always/;
    await page.locator('.in-short', { hasText: reasons }).waitFor();
    await page.close();
  });

  it('follows the labels as they are typed', async () => {
    const page = await open('#/routes?labels=severity%3Dcritical');
    await page.getByText('on-call would be notified').waitFor();
    await page.getByRole('combobox').fill('service="cache');
    await page.getByText('Routed to').waitFor({ state: 'detached' });
    await page.getByRole('combobox').fill('service="cache"');
    await page.getByText('database would be notified').waitFor();
    await page.close();
  });

  it('explains the entered labels, and not a firing alert that has more', async () => {
    const page = await open('#/routes?labels=alertname%3DClusterDown');
    await page.getByText('team would be notified').waitFor();
    await page.locator('.try-labels').getByRole('link', { name: 'Explain' }).click();
    await page.locator('.explained h3', { hasText: 'team' }).waitFor();
    await page.close();
  });
});

describe.each(['explain', 'routes'])('a label set under #/%s', (path) => {
  it('has the verdict of the server although it is not firing', async () => {
    const page = await open(`#/${path}`);
    for (const [labels, verdict] of [
      ['alertname=New', 'team would be notified'],
      ['alertname=DiskFull, a=b', 'team would not be notified: silenced by ada: storage is being'],
      ['severity=warning, cluster=asia, a=b', 'team would not be notified: inhibited'],
      ['team=night, a=b', 'team would not be notified: muted during always'],
    ] as const) {
      await page.goto(world.at(`#/${path}?labels=${encodeURIComponent(labels)}`));
      await page.locator('.in-short', { hasText: verdict }).waitFor();
    }
    await page.close();
  });

  it.each(['severity!=critical', 'severity=~"critical"', 'a=c'])('rejects %s', async (text) => {
    const page = await open(`#/${path}?labels=a%3Db`);
    await page.locator('.in-short').waitFor();
    await page.getByRole('combobox').fill(text);
    await page.getByRole('combobox').press('Enter');
    await page.getByRole('alert').getByText('Use name="value" here').waitFor();
    expect(await page.locator('.in-short').count()).toBe(0);
    await page.close();
  });
});

describe('the status page', () => {
  it('shows version, cluster, counts and the configuration without its secrets', async () => {
    const page = await open('#/status');
    await page.getByRole('heading', { name: 'Server' }).waitFor();
    const text = await page.locator('.page').innerText();
    expect(text).toMatch(/7 in 5 groups/);
    expect(text).toContain('group_by');
    expect(text).toContain('Not clustered');
    expect(text).not.toContain(world.sink.url('/team'));
    await page.close();
  });

  it('shows how far back the history reaches, and why', async () => {
    const page = await open('#/status');
    await page.getByText('Entries are kept for 62').waitFor();
    await page.route('**/ext/v1/status', async (route) => {
      const status = (await (await route.fetch()).json()) as StatusResponse;
      const prunedUntil = new Date(Date.now() - 48.1 * 3_600_000).toISOString();
      const history = {
        ...status.history,
        prunedUntil,
        prunedBy: 'volume',
        volumeBytes: 21 * 2 ** 20,
      };
      await route.fulfill({ json: { ...status, history } });
    });
    await page.reload();
    const fact = page.locator('dd', { hasText: 'deleted to fit the volume' });
    expect(await plain(fact)).toMatch(/^Since .*\(2d ago\) .* of 21 MiB/);
    await page.close();
  });

  it('shows why the last reload failed, until one succeeds', async () => {
    const good = '# as it was\n';
    const page = await open('#/status');
    await page.getByRole('heading', { name: 'Server' }).waitFor();
    await world.server.writeConfig('route:\n  receiver: nobody\n');
    await httpRequest(`${world.server.url}/-/reload`, { method: 'POST' });
    await page.getByText('Last reload failed').waitFor({ timeout: 20_000 });
    expect(await page.getByRole('alert').innerText()).toMatch(/nobody/);
    await world.server.writeConfig(`${good}route:\n  receiver: team\nreceivers:\n  - name: team\n`);
    await httpRequest(`${world.server.url}/-/reload`, { method: 'POST' });
    await page.getByText('Last reload failed').waitFor({ state: 'detached', timeout: 20_000 });
    await page.close();
  });
});
