import { afterAll, afterEach, beforeAll, expect, it, jest } from '@jest/globals';
import type { Page } from 'playwright-core';
import { AccessFiles, clientOf } from '../support/access.ts';
import { TestBrowser } from './browser.ts';
import { World } from './world.ts';

const extensionsOf = (scope: string): string => `
access:
  grants: [{ to: [anyone], role: responder, matchers: [team=${scope}] }, { to: [anyone], role: sender }]
silence_rules: { max_duration: 4h }
schedules:
  - { name: db, page_labels: { team: db }, location: UTC, rotations: [{ start: '2020-01-06T09:00', members: [database] }] }
`;

jest.setTimeout(60_000);
const browser = new TestBrowser();
const files = new AccessFiles(extensionsOf('db'));
let world: World;
let page: Page;

beforeAll(async () => {
  world = await World.start({ flags: [`--config.extensions=${files.directory}/extensions.yml`] });
});

afterEach(() => page.close());

afterAll(async () => {
  await browser.close();
  await world.stop();
  files.remove();
});

async function errorOfSubmit(): Promise<string> {
  await page.locator('button[type=submit]').click();
  return page.getByRole('dialog').getByRole('alert').last().innerText();
}

async function openPageDialog(): Promise<void> {
  ({ page } = await browser.open(world.at('#/on-call'), { language: 'zh-CN' }));
  await page.getByRole('button', { name: '呼叫团队' }).click();
  await page.getByRole('dialog').getByText('team').waitFor();
  for (const field of await page.getByRole('dialog').getByRole('textbox').all())
    await field.fill('王芳');
}

it('introduces an error without a reason in Chinese', async () => {
  await openPageDialog();
  await page.route('**/db/pages', (route) => route.fulfill({ status: 503, json: 'disk full' }));
  expect(await errorOfSubmit()).toBe('服务器未能完成请求：disk full');
});

it('explains in Chinese that the preview of a page is outdated', async () => {
  await openPageDialog();
  await world.silence({ team: 'db' });
  expect(await errorOfSubmit()).toBe('未呼叫：接收者已变化。请核对后重试。');
});

it.each(['review', 'on-call?view=report'])(
  'explains invalid working hours in Chinese on %s',
  async (path) => {
    ({ page } = await browser.open(world.at(`#/${path}`), { language: 'zh-CN' }));
    await page.getByRole('textbox', { name: '工作时间' }).fill('9-5');
    await page.keyboard.press('Enter');
    expect(await page.getByRole('alert').last().innerText()).toContain('工作时间格式无效');
  },
);

it('offers no duration that the silence rules reject', async () => {
  ({ page } = await browser.open(world.at('#/silences/new')));
  await page.getByText('Maximum duration').waitFor();
  const presets = await page.locator('.preset[aria-pressed]').allInnerTexts();
  expect(presets).toEqual(['30m', '1h', '2h', '4h']);
});

it('explains in Chinese that a reload has narrowed the scope', async () => {
  await world.post([{ labels: { alertname: 'DiskFull', team: 'db' } }]);
  ({ page } = await browser.open(world.at('#/alerts?silenced=true'), { language: 'zh-CN' }));
  await page.locator('[data-acknowledge]').first().click();
  await page.getByRole('dialog').getByRole('textbox').first().fill('王芳');
  files.write('extensions.yml', extensionsOf('web'));
  await clientOf(world.server.url, {})('POST', '/-/reload');
  expect(await errorOfSubmit()).toBe('你没有权限执行此操作。');
});
