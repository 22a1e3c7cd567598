// Takes the screenshots that the documentation uses: npm run screenshots -- [--to=DIRECTORY] [--all] [NAME...]
// With --all, takes every view in light, dark, phone and Chinese variants, for a visual review.
import { mkdirSync } from 'node:fs';
import { parseArgs } from 'node:util';
import type { Page } from 'playwright-core';
import { WebhookSink } from '../test/support/webhook-sink.ts';
import { type Looks, TestBrowser } from '../test/web/browser.ts';
import { createSilence, silenceOf } from './demo/api.ts';
import { startIncident } from './demo/incident.ts';
import { startDemo } from './demo/start-demo.ts';

const { values, positionals: wanted } = parseArgs({
  allowPositionals: true,
  options: { to: { type: 'string', default: 'docs/images' }, all: { type: 'boolean' } },
});
const directory = values.to;
const DOCUMENTED = [
  'demo',
  'alerts',
  'alerts-dark',
  'notifications',
  'new-silence',
  'routes',
  'on-call',
];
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

async function openFirstAndItsAlert(page: Page): Promise<void> {
  await openFirst(page);
  await page.locator('.cell-main').first().click();
  await page.locator('.panel .unanswered').waitFor();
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

async function postponeEnd(page: Page): Promise<void> {
  await page.locator('.when [aria-expanded]').click();
  await page.locator('input[type=time]').last().fill('23:30');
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
    { name: 'group-alert', hash: '#/alerts', ready: '.alert', prepare: openFirstAndItsAlert },
    {
      name: 'alert',
      hash: `#/alerts?filter=${one}`,
      ready: '.panel',
      prepare: openAlert,
    },
    { name: 'firings', hash: '#/notifications?rows=firings', ready: '.firing' },
    { name: 'notifications', hash: '#/notifications', ready: '.notification' },
    {
      name: 'notifications-today',
      hash: '#/notifications',
      ready: '.notification',
      prepare: clicking(['text=/^(Today|今天)$/'], '.span'),
    },
    { name: 'review', hash: '#/review', ready: 'table' },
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
      name: 'edit-silence',
      hash: `#/silences/${silence}/edit`,
      ready: '.preview-list',
      prepare: postponeEnd,
    },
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

async function take(browser: TestBrowser, url: string, picture: Picture): Promise<void> {
  const { name, hash, ready, prepare } = picture;
  for (const [suffix, looks] of Object.entries(VARIANTS)) {
    if (values.all !== true && !DOCUMENTED.includes(name + suffix)) continue;
    const path = `${directory}/${name}${suffix}.png`;
    const { page } = await browser.open(`${url}/${hash}`, looks);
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

/** The demo's page, after the tour has killed a replica. */
async function takeDemo(browser: TestBrowser): Promise<void> {
  await using cleanup = new AsyncDisposableStack();
  const { inbox, tour } = await startDemo(cleanup);
  for (const step of [0, 1, 2, 3]) await tour.run(step);
  await take(browser, inbox.url, {
    name: 'demo',
    hash: '',
    ready: '.replica-down',
    prepare: (page) => page.frameLocator('iframe').getByText('View alerts').waitFor(),
  });
}

async function takeWebUi(
  browser: TestBrowser,
  pagerStatus: number,
  isSelected: (name: string) => boolean,
): Promise<void> {
  if (wanted.length > 0 && !wanted.some((name) => name !== 'demo' && isSelected(name))) return;
  await using cleanup = new AsyncDisposableStack();
  const pager = cleanup.adopt(await WebhookSink.start(), (sink) => sink.close());
  pager.respond = () => pagerStatus;
  const demo = await startDemo(cleanup, {
    editConfig: (text) => text.replace(/http:\S+\/data-pager/, pager.url()),
  });
  await startIncident(demo);
  const replica = demo.cluster.firstRunning;
  await createSilence(
    replica,
    silenceOf(
      { cluster: 'staging' },
      { hours: 30, comment: 'Load test until tomorrow', createdBy: 'ada' },
    ),
  );
  const silence = await createSilence(
    replica,
    silenceOf(
      { alertname: 'CertificateExpiresSoon', team: 'platform' },
      { hours: 100, comment: 'Das neue Zertifikat ist bestellt', createdBy: 'linus' },
    ),
  );
  await pager.waitUntil(
    (all) =>
      pagerStatus === 200
        ? all.length > 0
        : all.filter(({ payload }) => payload.externalURL === replica.url).length >= 3,
    60_000,
  );
  await demo.phones.waitFor('alice', 'call');
  for (const picture of pictures(silence))
    if (isSelected(picture.name) && (wanted.length === 0 || wanted.includes(picture.name)))
      await take(browser, replica.url, picture);
}

mkdirSync(directory, { recursive: true });
const browser = new TestBrowser();
try {
  if (wanted.length === 0 || wanted.includes('demo')) await takeDemo(browser);
  // The README shows a healthy server. In the other views, a receiver fails, so that they include its errors.
  await takeWebUi(browser, 200, (name) => name === 'alerts');
  await takeWebUi(browser, 410, (name) => name !== 'alerts');
} finally {
  await browser.close();
}
