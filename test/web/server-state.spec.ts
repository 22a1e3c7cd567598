import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ExpectedAlertsResponse } from '../../src/contract/expected-alerts.ts';
import { freePort } from '../support/ports.ts';
import { TestBrowser } from './browser.ts';
import { World } from './world.ts';

const FILE = `expected_alerts:
  - name: prometheus
    matchers: [alertname="Watchdog"]
    group_by: [cluster]
    known: [{ cluster: us-1 }]
silence_rules: { comment_pattern: '\\S' }
`;

jest.setTimeout(60_000);
const directory = mkdtempSync(join(tmpdir(), 'tocsin-page-'));
const webFile = join(directory, 'web.yml');
const browser = new TestBrowser();
let world: World;

beforeAll(async () => {
  const file = join(directory, 'tocsin.yml');
  writeFileSync(file, FILE);
  writeFileSync(webFile, '');
  // Nothing listens on this port.
  const database = `postgres://tocsin@127.0.0.1:${await freePort()}/tocsin`;
  world = await World.start({
    flags: [
      `--config.extensions=${file}`,
      `--storage.url=${database}`,
      `--web.config.file=${webFile}`,
    ],
  });
  await world.post([{ labels: { alertname: 'Watchdog', cluster: 'eu-1', severity: 'info' } }]);
}, 60_000);

afterAll(async () => {
  await browser.close();
  await world.stop();
  rmSync(directory, { recursive: true });
});

describe('the web UI shows', () => {
  it('an invalid web configuration file on the status page', async () => {
    writeFileSync(webFile, 'basic_auth_user: {}');
    const { page } = await browser.open(world.at('#/status'));
    await page.getByText('Web configuration file not applied').waitFor();
    await page.getByText('field basic_auth_user not found').waitFor();
    writeFileSync(webFile, '');
    await page.close();
  });

  it('a warning on every page during a database outage, and the cause on the status page', async () => {
    const { page } = await browser.open('about:blank');
    // The server's clock is a minute further on.
    await page.route('**/v1/changes', async (route) => {
      const changes = (await (await route.fetch()).json()) as object;
      await route.fulfill({ json: { ...changes, now: new Date(Date.now() + 61_000) } });
    });
    await page.goto(world.at('#/alerts'));
    await page.locator('.alert').first().waitFor();
    const line = page.getByRole('alert').filter({ hasText: 'Changes not saved to the database' });
    await line.getByText(/for 1m · they are in effect, but only on this server/).waitFor();
    await line.getByRole('link', { name: 'Show status' }).click();
    await page.getByText(/^unavailable \(.*ECONNREFUSED/).waitFor();
    await page.getByText('Cannot write to the database').waitFor();
    await page.close();
  });

  it('a required comment in plain words, without a default that would satisfy the rule', async () => {
    const { page } = await browser.open(world.at('#/silences/new?scope=group&filter=a%3Db'));
    await page.getByText('A comment is required.').waitFor();
    expect(await page.getByLabel('Comment').inputValue()).toBe('');
    await page.close();
  });

  it('that a file has changed on disk, until it is reloaded', async () => {
    writeFileSync(join(directory, 'tocsin.yml'), `${FILE}# edited\n`);
    const { page } = await browser.open(world.at('#/status'));
    const note = page.getByText('The extensions file on disk differs from the running one.');
    await note.waitFor();
    await fetch(world.at('-/reload'), { method: 'POST' });
    await note.waitFor({ state: 'detached' });
    await page.close();
  });

  it('the severity filters in Chinese', async () => {
    const { page } = await browser.open(world.at('#/alerts'), { language: 'zh-CN' });
    const filters = page.getByRole('group', { name: '严重程度' });
    await filters.getByRole('button', { name: '提示' }).waitFor();
    await page.close();
  });

  it('when each expected alert was last received, and which ones are missing', async () => {
    const { page } = await browser.open(world.at('#/status'), { language: 'zh-CN' });
    const row = (source: string): ReturnType<typeof page.locator> =>
      page.getByRole('table', { name: '应持续收到的告警' }).getByRole('row', { name: source });
    await row('eu-1').locator('time').waitFor();
    expect(await row('us-1').innerText()).toContain('从未');
    // It is missing after five minutes.
    await page.route('**/expected-alerts', async (route) => {
      const { sources } = (await (await route.fetch()).json()) as ExpectedAlertsResponse;
      const missingSince = new Date(Date.now() - 3 * 60_000).toISOString();
      await route.fulfill({ json: { sources: sources.map((one) => ({ ...one, missingSince })) } });
    });
    await page.reload();
    await row('us-1').getByText('已缺失 3分').waitFor();
    await page.close();
  });
});
