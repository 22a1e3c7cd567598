// nginx's default `proxy_pass` replaces the Host header, and browsers send no `Sec-Fetch-Site` over plain HTTP.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { HOUR_MS } from '../../src/base/duration.ts';
import { eventually } from '../support/eventually.ts';
import { getJson, httpRequest } from '../support/http.ts';
import { nginx, spawnNginx } from '../support/nginx.ts';
import { freePort } from '../support/ports.ts';
import { describeWithProgram } from '../support/prerequisites.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';
import { TestBrowser } from './browser.ts';

const REJECTIONS = 'tocsin_web_refused_total{reason="cross_site"}';

jest.setTimeout(120_000);
const browser = new TestBrowser();
afterAll(() => browser.close());

let cleanup: AsyncDisposableStack;
beforeEach(() => {
  cleanup = new AsyncDisposableStack();
});
afterEach(() => cleanup.disposeAsync());

/** `url` leads to the server through nginx, and `otherUrl` to an empty page of another origin. */
async function start(
  ...flags: readonly string[]
): Promise<{ server: Server; url: string; otherUrl: string }> {
  const config = 'route: { receiver: team }\nreceivers: [{ name: team }]';
  const server = await startServer({ program: tocsinProgram(), config, flags });
  cleanup.defer(() => server.stop());
  const directory = await mkdtemp(join(tmpdir(), 'tocsin-nginx-'));
  cleanup.defer(() => rm(directory, { recursive: true, force: true }));
  const port = await freePort();
  const proxy = await spawnNginx(
    directory,
    `server { listen 127.0.0.1:${port}; location / { proxy_pass ${server.url}; } }
     server { listen 127.0.0.1:${port}; server_name other.tocsin.test; default_type text/html; return 200 '<p>'; }`,
  );
  cleanup.defer(async () => {
    await proxy.stop();
  });
  const isListening = () =>
    httpRequest(`http://127.0.0.1:${port}/-/ready`).then(Boolean, () => false);
  await eventually(isListening, 'nginx startup');
  return {
    server,
    url: `http://alerts.tocsin.test:${port}`,
    otherUrl: `http://other.tocsin.test:${port}`,
  };
}

/** Posts from a page in each way that a script can. */
async function postFrom(pageUrl: string, url: string, body: string): Promise<void> {
  const { page } = await browser.open(pageUrl);
  const json = { 'content-type': 'application/json' };
  const marked = { ...json, 'x-forwarded-host': new URL(pageUrl).host };
  const requests = [
    {},
    { headers: json },
    { headers: marked },
    { headers: marked, mode: 'no-cors' },
  ] as const;
  for (const options of requests) {
    const request = { url, method: 'POST', body, ...options };
    await page.evaluate((init) => fetch(init.url, init).then(Boolean, () => false), request);
  }
  await page.close();
}

async function metricOf({ url }: Server, series: string): Promise<string | undefined> {
  const lines = (await (await fetch(`${url}/metrics`)).text()).split('\n');
  return lines.find((line) => line.startsWith(`${series} `))?.split(' ')[1];
}

describeWithProgram('behind a default nginx proxy on plain HTTP', 'nginx', nginx, () => {
  it('the web UI creates a silence', async () => {
    const { server, url } = await start();
    const { page } = await browser.open(`${url}/#/silences/new`);
    expect(await page.evaluate(() => isSecureContext)).toBe(false);
    const methodsWithHost = new Set<string>();
    page.on('request', (request) => {
      if ('x-forwarded-host' in request.headers()) methodsWithHost.add(request.method());
    });
    await page.getByRole('combobox').fill('alertname="DiskFull"');
    await page.getByLabel('Created by').fill('grace');
    await page.getByLabel('Comment').fill('proxied');
    await page.locator('button[type=submit]').click();
    await page.waitForURL(/#\/silences\/[\da-f]{8}-/);
    expect(await getJson(`${server.url}/api/v2/silences`)).toMatchObject([{ comment: 'proxied' }]);
    expect([...methodsWithHost]).toEqual(['POST']);
    await page.close();
  });

  it('another origin cannot create a silence, although CORS allows it to read', async () => {
    const { server, url, otherUrl } = await start('--web.cors-wildcard');
    const silence = {
      matchers: [{ name: 'alertname', value: 'DiskFull', isRegex: false }],
      startsAt: new Date().toISOString(),
      endsAt: new Date(Date.now() + HOUR_MS).toISOString(),
      createdBy: 'grace',
      comment: 'cross-origin',
    };
    await postFrom(otherUrl, `${url}/api/v2/silences`, JSON.stringify(silence));
    expect(await getJson(`${server.url}/api/v2/silences`)).toEqual([]);
    // The preflight stops the request with the header.
    expect(await metricOf(server, REJECTIONS)).toBe('3');
  });

  it('an origin in --web.cors.origin cannot write outside API v2', async () => {
    const { server, url, otherUrl } = await start('--web.cors.origin=.*');
    const reloadedAt = () =>
      metricOf(server, 'alertmanager_config_last_reload_success_timestamp_seconds');
    const before = await reloadedAt();
    await postFrom(otherUrl, `${url}/-/reload`, '');
    expect(await reloadedAt()).toBe(before);
    expect(await metricOf(server, REJECTIONS)).toBe('2');
  });
});
