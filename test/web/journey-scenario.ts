// Runs the journey of journey.spec.ts inside its namespaces, and reports what the server recorded. The arguments are an `Engine` and
// a directory.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { AccessFiles, clientOf } from '../support/access.ts';
import { getJson } from '../support/http.ts';
import { reportResult } from '../support/namespaces.ts';
import { startServer, tocsinProgram } from '../support/servers.ts';
import { type Engine, WebDriverSession } from './webdriver.ts';
import { World } from './world.ts';

export interface Outcome {
  readonly silences: unknown;
  readonly acknowledgements: unknown;
  /** The status of a request with the session cookie, before and after the sign-out. */
  readonly sessionStatuses: readonly number[];
}

const TIMEOUT_MS = 60_000;
const TAB = '\uE004';
const ENTER = '\uE007';
/** WebKit gets the layout for phones, at the smallest width of its window. */
const WINDOWS = { firefox: { width: 1280, height: 900 }, webkit: { width: 450, height: 844 } };

const engine = process.argv[2] as Engine;
const directory = process.argv[3] ?? '';

async function type(browser: WebDriverSession, selector: string, keys: string): Promise<void> {
  // WebDriver does not scroll to a field that is in the viewport, even if the sticky buttons of a phone cover it.
  await browser.evaluate(
    `document.querySelector('${selector}')?.scrollIntoView({ block: 'center' })`,
  );
  await browser.click(selector);
  await browser.press(keys);
}

/**
 * Types the hour, the minute and `A` or `P`. Use one key for each, because WebKit forgets the first of two digits after
 * a second, which a busy machine can take.
 */
async function typeTime(
  browser: WebDriverSession,
  label: string,
  segments: readonly string[],
): Promise<void> {
  // A click would select the segment in the middle of the field.
  await browser.evaluate(`document.querySelector('[aria-label="${label}"]').focus()`);
  // Firefox moves to the next segment by itself.
  await browser.press(segments.join(engine === 'firefox' ? '' : TAB));
}

async function list(browser: WebDriverSession, world: World): Promise<void> {
  await browser.open(world.at(''));
  for (const name of ['BackupLate', 'DiskFull', 'HostDown'])
    await browser.waitForText('main', name);
  await browser.click('.nav a[href="#/status"]');
  await browser.waitForText('main h1', 'Status');
  await browser.click('.nav > button');
  await browser.click('.nav-menu a[href="#/acknowledgements"]');
  await browser.waitForText('main', 'Nothing is acknowledged');
}

async function silence(browser: WebDriverSession): Promise<void> {
  await browser.click('.nav a[href="#/alerts"]');
  await browser.click('[data-silence][aria-label*=BackupLate]');
  await browser.click('.when [aria-expanded]');
  await typeTime(browser, 'Starts: time', ['9', '7', 'P']);
  await typeTime(browser, 'Ends: time', ['6', '8', 'A']);
  await browser.waitForText('.when-summary', '(9h 1m');
  await type(browser, 'input[autocomplete=username]', `grace${ENTER}`);
  await browser.waitForText('.facts', 'grace');
}

async function acknowledge(browser: WebDriverSession, world: World): Promise<void> {
  await browser.click('.nav a[href="#/alerts"]');
  await browser.click('[data-acknowledge][aria-label*=DiskFull]');
  await browser.click('dialog [type=submit]:not([aria-disabled=true])');
  await browser.waitForText('main', 'Acknowledged by grace');
  await browser.open(world.at('#/acknowledgements'));
  await browser.waitForText('.silence', 'DiskFull');
}

async function followLink(browser: WebDriverSession, world: World): Promise<void> {
  const linkOf = (): string | undefined =>
    world.sink.deliveries
      .map(
        ({ payload }) => payload as unknown as Record<string, Record<string, string> | undefined>,
      )
      .find(({ groupLabels }) => groupLabels?.['alertname'] === 'HostDown')?.['routeLabels']?.[
      'ack_url'
    ];
  await world.sink.waitUntil(() => linkOf() !== undefined, TIMEOUT_MS);
  await browser.open(world.server.url + new URL(linkOf() ?? '').pathname);
  await type(browser, '#acknowledge [name=by]', 'linus');
  await browser.click('#acknowledge button');
  await browser.waitForText('.done', 'Acknowledged');
}

/** Signs out of a wall display's cached password, and then in and out with the form. */
async function signInAndOut(browser: WebDriverSession): Promise<number[]> {
  const files = new AccessFiles("access: { grants: [{ to: ['basic:emergency'], role: admin }] }");
  const { url } = await startServer({
    program: tocsinProgram(),
    config: 'route: { receiver: r }\nreceivers: [{ name: r }]',
    flags: files.flags,
    readyMs: TIMEOUT_MS,
  });
  const signOut = async (): Promise<void> => {
    await browser.click('[aria-label="Account: emergency"]');
    await browser.click('.account button');
    await browser.waitForText('.sign-in', 'User name');
  };
  await browser.open(`${url.replace('//', '//emergency:secret@')}/`);
  await signOut();
  await browser.open(`${url}/#/status`);
  await type(browser, '[name=username]', `emergency${TAB}secret${ENTER}`);
  await browser.waitForText('main h1', 'Status');
  const { value } = (await browser.command('GET', 'cookie/tocsin_session')) as { value: string };
  const session = clientOf(url, { cookie: `tocsin_session=${value}` });
  const before = await session('GET', '/api/v2/alerts');
  await signOut();
  const after = await session('GET', '/api/v2/alerts');
  files.remove();
  return [before.status, after.status];
}

await reportResult(async (): Promise<Outcome> => {
  const extensions = join(directory, 'extensions.yml');
  writeFileSync(join(directory, 'link.key'), 'k'.repeat(32));
  writeFileSync(extensions, 'acknowledge: { link_key_file: link.key }');
  const world = await World.start({
    flags: [`--config.extensions=${extensions}`],
    readyMs: TIMEOUT_MS,
  });
  const endsAt = new Date(Date.now() + 3_600_000).toISOString();
  await world.post(
    ['BackupLate', 'DiskFull', 'HostDown'].map((alertname) => ({
      labels: { alertname, instance: 'db-1', severity: 'critical' },
      endsAt,
    })),
  );
  const browser = await WebDriverSession.start(engine, directory);
  await browser.command('POST', 'window/rect', WINDOWS[engine]);
  await list(browser, world);
  await silence(browser);
  await acknowledge(browser, world);
  await followLink(browser, world);
  return {
    sessionStatuses: await signInAndOut(browser),
    silences: await getJson(`${world.server.url}/api/v2/silences`),
    acknowledgements: await getJson(`${world.server.url}/api/ext/v1/acknowledgements`),
  };
});
