import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import type { CDPSession, Page } from 'playwright-core';
import { httpRequest } from '../support/http.ts';
import { TestBrowser } from './browser.ts';
import { eventually } from '../support/eventually.ts';
import { type PostedAlert, World } from './world.ts';

const ALERTS = 20_000;
const BATCH = 2000;
const FIRST_LIST_MS = 1500;
const FILTER_RESPONSE_MS = 150;
const FRAME_MS = 100;
/** Timings on a shared machine are unreliable, so the limits apply only with `TOCSIN_TIMED=1`. */
const IS_TIMED = process.env['TOCSIN_TIMED'] === '1';
jest.setTimeout(30_000);
const browser = new TestBrowser();
let world: World;

function alertAt(index: number): PostedAlert {
  const severity = ['critical', 'warning', 'info', 'warning'][index % 4] ?? 'info';
  return {
    labels: {
      alertname: `Alert${index % 50}`,
      cluster: `cluster-${index % 7}`,
      instance: `node-${index}.example:9100`,
      job: 'node',
      severity,
      team: `team-${index % 11}`,
    },
    annotations: { summary: `node-${index} is not well`, description: 'x'.repeat(120) },
  };
}

beforeAll(async () => {
  world = await World.start();
  for (let from = 0; from < ALERTS; from += BATCH)
    await world.post(Array.from({ length: BATCH }, (_, index) => alertAt(from + index)));
  // A group that grew notifies again, so count the distinct alerts across notifications.
  const notified = new Set<string>();
  let read = 0;
  await world.sink.waitUntil(() => {
    for (const { payload } of world.sink.deliveries.slice(read))
      for (const { fingerprint } of payload.alerts) notified.add(fingerprint);
    read = world.sink.deliveries.length;
    return notified.size === ALERTS;
  }, 60_000);
  await eventually(
    async () =>
      (await httpRequest(`${world.server.url}/metrics`)).text.includes(
        'tocsin_history_events_waiting 0',
      ),
    'the storm is over',
    30_000,
  );
  await browser.open('about:blank');
}, 120_000);

afterAll(async () => {
  await browser.close();
  await world.stop();
});

function report(what: string, tookMs: number, limitMs: number): void {
  console.log(`${what}: ${Math.round(tookMs)} ms (aim: below ${limitMs})`);
  if (IS_TIMED) expect(tookMs).toBeLessThan(limitMs);
}

async function open(hash = '#/alerts'): Promise<Page> {
  const { page } = await browser.open(world.at(hash));
  await page.locator('.alert').first().waitFor();
  return page;
}

/** Runs in the page: records on its element when the first alert appeared, in milliseconds since navigation. */
function noteFirstAlert(): void {
  const look = (): void => {
    const isThere = document.querySelector('.alert') !== null;
    // The frame is painted right after its animation callback.
    requestAnimationFrame(isThere ? () => setTimeout(note) : look);
  };
  const note = (): void => {
    document.documentElement.dataset['firstAlertMs'] = String(performance.now());
  };
  look();
}

describe('20,000 alerts', () => {
  it('are listed within 1.5 s of opening the page', async () => {
    const { page } = await browser.open('about:blank');
    await page.addInitScript(noteFirstAlert);
    await page.goto(world.at('#/alerts'));
    await page.locator('html[data-first-alert-ms]').waitFor();
    const took = Number(await page.locator('html').getAttribute('data-first-alert-ms'));
    report(`first list of ${ALERTS} alerts`, took, FIRST_LIST_MS);
    await eventually(
      async () => (await page.locator('.state-toggle-active .count').innerText()) === '20,000',
      'all are counted',
    );
    // index.html preloads the API request, so the server handles it while the scripts load. Later ones are refreshes.
    const asked = await page.evaluate(
      (untilMs) =>
        performance
          .getEntriesByType('resource')
          .filter(({ name }) => name.endsWith('&limit=40&offset=0&alerts=1'))
          .filter(({ startTime }) => startTime < untilMs)
          .map((entry) => (entry as PerformanceResourceTiming).initiatorType),
      took,
    );
    expect(asked).toEqual(['link']);
    await page.close();
  });

  it('are filtered within 150 ms on the server', async () => {
    const url = `${world.server.url}/api/ext/v1/alerts?filter=${encodeURIComponent('instance=~"node-1.*5.example:9100"')}&limit=40&alerts=10`;
    await httpRequest(url);
    const times: number[] = [];
    for (let i = 0; i < 5; i++) {
      const started = performance.now();
      const { status } = await httpRequest(`${url}&receiver=team${'|x'.repeat(i)}`);
      times.push(performance.now() - started);
      expect(status).toBe(200);
    }
    times.sort((a, b) => a - b);
    report('a filter answer, median', times[2] ?? Infinity, FILTER_RESPONSE_MS);
  });

  it('scroll without a frame over 100 ms, and load the rows that become visible', async () => {
    const page = await open();
    const session = await page.context().newCDPSession(page);
    await startTrace(session);
    const list = page.locator('.alert-scroll');
    await list.hover();
    for (let i = 0; i < 60; i++) {
      await page.mouse.wheel(0, i % 10 === 9 ? 6000 : 600);
      await page.waitForTimeout(16);
    }
    const longest = longestTask(await stopTrace(session));
    report('longest task while scrolling', longest, FRAME_MS);
    await eventually(
      async () => (await page.locator('.line-pending-group').count()) === 0,
      'what is in sight is filled in',
    );
    expect(await page.locator('.alert').count()).toBeGreaterThan(3);
    await page.close();
  }, 60_000);

  it('show a large group page by page', async () => {
    const page = await open('#/alerts?customGrouping=true&group=alertname,cluster');
    const heights = await page.evaluate(
      () => document.querySelector('.list-canvas')?.clientHeight ?? 0,
    );
    await page.locator('.alert').first().click();
    await eventually(
      async () =>
        (await page.evaluate(() => document.querySelector('.list-canvas')?.clientHeight ?? 0)) >
        heights,
      'the list is longer',
    );
    await page.locator('.cells', { hasText: 'node-' }).nth(9).waitFor();
    await page.close();
  });
});

interface TraceEvent {
  readonly name: string;
  readonly ph: string;
  readonly dur?: number;
  readonly tdur?: number;
  readonly pid: number;
  readonly tid: number;
  readonly args?: { readonly name?: string };
}

async function startTrace(session: CDPSession): Promise<void> {
  await session.send('Tracing.start', {
    transferMode: 'ReportEvents',
    traceConfig: { includedCategories: ['toplevel', 'devtools.timeline', '__metadata'] },
  });
}

async function stopTrace(session: CDPSession): Promise<readonly TraceEvent[]> {
  const events: TraceEvent[] = [];
  session.on('Tracing.dataCollected', ({ value }) => {
    events.push(...(value as unknown as TraceEvent[]));
  });
  const complete = new Promise<void>((resolve) => {
    session.once('Tracing.tracingComplete', () => resolve());
  });
  await session.send('Tracing.end');
  await complete;
  return events;
}

/**
 * The longest main-thread task of a page, in milliseconds, during which no frame could be drawn. Measured in thread
 * CPU time, so that other processes do not affect it.
 */
function longestTask(events: readonly TraceEvent[]): number {
  const mains = new Set(
    events
      .filter(({ name, args }) => name === 'thread_name' && args?.name === 'CrRendererMain')
      .map(({ pid, tid }) => `${pid}/${tid}`),
  );
  const tasks = events.filter(
    ({ name, ph, pid, tid }) => /RunTask$/.test(name) && ph === 'X' && mains.has(`${pid}/${tid}`),
  );
  if (tasks.length === 0) throw new Error('the trace has no tasks of a main thread');
  return Math.max(...tasks.map(({ tdur, dur = 0 }) => (tdur ?? dur) / 1000));
}
