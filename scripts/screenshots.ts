// Takes the screenshots that the documentation uses: npm run screenshots -- [--to=DIRECTORY] [--all] [NAME...]
// With --all, takes every view in light, dark, phone and Chinese variants, for a visual review.
import { mkdirSync } from 'node:fs';
import { parseArgs } from 'node:util';
import type { Page } from 'playwright-core';
import { type Looks, TestBrowser } from '../test/web/browser.ts';
import type { World } from '../test/web/world.ts';
import { seedDemo, startDemo } from './demo/start-demo.ts';

const { values, positionals: wanted } = parseArgs({
  allowPositionals: true,
  options: { to: { type: 'string', default: 'docs/images' }, all: { type: 'boolean' } },
});
const directory = values.to;
const DOCUMENTED = ['alerts', 'alerts-dark', 'notifications', 'new-silence', 'routes', 'on-call'];
const SIZE = { width: 1280, height: 800 };
const PHONE = { width: 390, height: 800 };
const VARIANTS: Readonly<Record<string, Looks>> = {
  '': {},
  '-dark': { dark: true },
  '-phone': { phone: true },
  '-phone-dark-zh': { phone: true, dark: true, language: 'zh-CN' },
};

interface Picture {
  readonly name: string;
  readonly hash: string;
  /** Selector that appears once the view has loaded. */
  readonly ready: string;
  readonly prepare?: (page: Page) => Promise<void>;
}

async function openFirst(page: Page): Promise<void> {
  await page.locator('.alert', { hasText: 'HighErrorRate' }).locator('[data-main]').click();
  await page.locator('.cells', { hasText: 'payment-gateway' }).first().waitFor();
}

async function openAlert(page: Page): Promise<void> {
  await page.getByRole('link', { name: /Details|详情/ }).click();
  await page.locator('.around li').first().waitFor();
}

async function openAcknowledgeDialog(page: Page): Promise<void> {
  await page.locator('.alert', { hasText: 'HighErrorRate' }).locator('[data-acknowledge]').click();
  await page.getByRole('dialog').waitFor();
}

/** Clicks the first match of each selector, then waits for `ready`. */
function clicking(selectors: readonly string[], ready: string): (page: Page) => Promise<void> {
  return async (page) => {
    for (const selector of selectors) await page.locator(selector).first().click();
    await page.locator(ready).first().waitFor();
  };
}

async function selectOwnName(page: Page): Promise<void> {
  await page.locator('.my-shifts select').selectOption('alice');
  await page.locator('.schedule-shifts').nth(1).waitFor();
}

const CALENDAR = { hash: '#/on-call', ready: '.shift-calendar' };
const SHIFT = '.shift-bar[title^=bob]';
const ON_CALL_PICTURES: readonly Picture[] = [
  { name: 'on-call', ...CALENDAR },
  { name: 'shift', ...CALENDAR, prepare: clicking([SHIFT], 'dialog') },
  {
    name: 'cover',
    ...CALENDAR,
    prepare: clicking([SHIFT, 'dialog .button'], '.change-preview li'),
  },
  {
    name: 'swap',
    ...CALENDAR,
    prepare: clicking([SHIFT, 'dialog .button + .button'], '.change-preview li'),
  },
  { name: 'feeds', ...CALENDAR, prepare: clicking(['text=/^(Subscribe|订阅)$/'], 'dialog input') },
  { name: 'shift-list', hash: '#/on-call?view=list', ready: '.schedule-shifts' },
  { name: 'my-shifts', hash: '#/on-call?view=mine', ready: '.my-shifts', prepare: selectOwnName },
];

function pictures(silence: string): readonly Picture[] {
  const one = encodeURIComponent('{alertname="CheckoutConversionDrop"}');
  const index = encodeURIComponent('{alertname="DatabaseConnectionsExhausted"}');
  const disks = encodeURIComponent('{alertname="DiskWillFillIn4Hours", cluster="us-east-1"}');
  return [
    { name: 'alerts', hash: '#/alerts', ready: '.alert', prepare: openFirst },
    {
      name: 'alert',
      hash: `#/alerts?filter=${one}`,
      ready: '.panel',
      prepare: openAlert,
    },
    { name: 'firings', hash: '#/notifications?rows=firings', ready: '.firing' },
    { name: 'notifications', hash: '#/notifications', ready: '.notification' },
    {
      name: 'acknowledge',
      hash: '#/alerts',
      ready: '.alert',
      prepare: openAcknowledgeDialog,
    },
    { name: 'acknowledgements', hash: '#/acknowledgements', ready: '.silence' },
    { name: 'silences', hash: '#/silences', ready: '.silence' },
    { name: 'silence', hash: `#/silences/${silence}`, ready: '.preview-list' },
    {
      name: 'new-silence',
      hash: `#/silences/new?filter=${disks}&scope=group&comment=${encodeURIComponent('The volumes are being enlarged')}`,
      ready: '.preview-list',
    },
    {
      name: 'routes',
      hash: '#/routes?labels=team%3D%22data%22,%20severity%3D%22critical%22',
      ready: '.node-taken',
    },
    { name: 'explain', hash: `#/explain?labels=${index}`, ready: '.in-short' },
    ...ON_CALL_PICTURES,
    { name: 'status', hash: '#/status', ready: '.config' },
    { name: 'settings', hash: '#/settings', ready: '.settings' },
  ];
}

async function take(browser: TestBrowser, world: World, picture: Picture): Promise<void> {
  const { name, hash, ready, prepare } = picture;
  for (const [suffix, looks] of Object.entries(VARIANTS)) {
    if (values.all !== true && !DOCUMENTED.includes(name + suffix)) continue;
    const path = `${directory}/${name}${suffix}.png`;
    const { page } = await browser.open(world.at(hash), looks);
    await page.setViewportSize(looks.phone === true ? PHONE : SIZE);
    await page.locator(ready).first().waitFor();
    await prepare?.(page);
    await page.mouse.move(0, 0);
    await page.evaluate('document.fonts.ready.then(() => undefined)');
    await page.screenshot({ path });
    console.log(path);
    await page.close();
  }
}

mkdirSync(directory, { recursive: true });
await using cleanup = new AsyncDisposableStack();
const demo = await startDemo(cleanup);
const { world, phones } = demo;
// One receiver fails, so that the screenshots show the failure banner.
world.sink.respond = ({ path }) => (path === '/data-pager' ? 410 : 200);
const silence = await seedDemo(demo);
await world.silence(
  { cluster: 'staging' },
  { hours: 30, comment: 'Load test until tomorrow', createdBy: 'ada' },
);
await world.silence(
  { alertname: 'CertificateExpiresSoon', team: 'platform' },
  { hours: 100, comment: 'Das neue Zertifikat ist bestellt', createdBy: 'linus' },
);
await world.sink.waitUntil(
  (all) => all.filter(({ path }) => path === '/data-pager').length >= 3,
  30_000,
);
await phones.waitFor('alice', 'call');

const browser = cleanup.adopt(new TestBrowser(), (each) => each.close());
for (const picture of pictures(silence))
  if (wanted.length === 0 || wanted.includes(picture.name)) await take(browser, world, picture);
