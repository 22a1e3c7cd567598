import { hostname } from 'node:os';
import { afterAll, afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { WAIT_MS } from '../interop/replica.ts';
import { eventually } from '../support/eventually.ts';
import { getJson, httpRequest } from '../support/http.ts';
import { freePort } from '../support/ports.ts';
import { TestBrowser } from './browser.ts';
import { configOf, World } from './world.ts';

interface Status {
  readonly cluster: { readonly peers: readonly unknown[] };
}

jest.setTimeout(60_000);
const browser = new TestBrowser();
let worlds: World[];

/** Starts two replicas. Probes are rare, so that a killed peer stays a member. */
async function startPair(
  peerFlags: readonly string[] = [],
  { isSameSite = true } = {},
): Promise<[World, World]> {
  const [first, second] = [`127.0.0.1:${await freePort()}`, `127.0.0.1:${await freePort()}`];
  const start = async (flags: readonly string[], config = configOf): Promise<World> => {
    const world = await World.start({ config, flags: ['--cluster.probe-interval=10m', ...flags] });
    worlds.push(world);
    return world;
  };
  const world = await start([`--cluster.listen-address=${first}`, `--cluster.peer=${second}`]);
  const peer = await start(
    [
      `--cluster.listen-address=${second}`,
      `--cluster.peer=${first}`,
      '--cluster.peer-name=replica-2',
      ...peerFlags,
    ],
    (sink) => configOf(isSameSite ? world.sink : sink),
  );
  await eventually(
    async () => {
      const { cluster } = (await getJson(`${world.server.url}/api/v2/status`)) as Status;
      return cluster.peers.length === 2;
    },
    'the peer has joined',
    WAIT_MS,
  );
  return [world, peer];
}

beforeEach(() => {
  worlds = [];
});

afterEach(async () => {
  // A graceful stop would wait for the killed peer.
  for (const world of worlds) world.server.program.signal('SIGKILL');
  for (const world of worlds) await world.stop();
});

afterAll(() => browser.close());

describe('the web UI of a cluster', () => {
  it('shows that load balancing is safe when all members share alerts', async () => {
    const [world] = await startPair();

    const { page, pageErrors } = await browser.open(world.at('#/status'));

    await page.getByText('Load balancing is safe').waitFor();
    await page.getByRole('row', { name: 'replica-2' }).getByText(`Host: ${hostname()}`).waitFor();
    expect(pageErrors).toEqual([]);
    await page.close();
  });

  it('names the unreachable peer of an unjoined replica, with the error and a remedy', async () => {
    const [own, peer] = [`127.0.0.1:${await freePort()}`, `127.0.0.1:${await freePort()}`];
    const world = await World.start({
      flags: [
        `--cluster.listen-address=${own}`,
        `--cluster.peer=${peer}`,
        '--cluster.gossip-interval=20ms',
      ],
    });
    worlds.push(world);

    const { page } = await browser.open(world.at('#/status'));

    await page.getByRole('heading', { name: 'Cluster degraded' }).waitFor({ timeout: WAIT_MS });
    expect(await page.locator('.cluster-problem').innerText()).toMatch(
      new RegExp(`${peer} is unreachable.*Start the replica.*ECONNREFUSED`, 's'),
    );
    expect(await getJson(`${world.server.url}/api/ext/v1/status`)).toMatchObject({
      cluster: { status: 'ready' },
      loadBalancing: { safe: false, unjoined: true, obstacles: [] },
    });
    await page.close();
  });

  it('shows its advertised address if the UDP responses of a peer do not arrive', async () => {
    const [own, unreachable, peer] = [await freePort(), await freePort(), await freePort()];
    worlds.push(
      await World.start({
        flags: [`--cluster.listen-address=127.0.0.1:${peer}`, '--cluster.probe-interval=10m'],
      }),
    );
    const world = await World.start({
      flags: [
        `--cluster.listen-address=127.0.0.1:${own}`,
        `--cluster.advertise-address=127.0.0.1:${unreachable}`,
        `--cluster.peer=127.0.0.1:${peer}`,
      ],
    });
    worlds.push(world);

    const { page } = await browser.open(world.at('#/status'));

    const problem = page
      .locator('.cluster-problem')
      .filter({ hasText: 'does not respond over UDP' });
    expect(await problem.innerText({ timeout: WAIT_MS })).toContain(
      `This server advertises 127.0.0.1:${unreachable}`,
    );
    await page.close();
  });

  it('names a member that is not admitted, with the flag that admits it', async () => {
    const [own, other] = [`127.0.0.1:${await freePort()}`, `127.0.0.1:${await freePort()}`];
    const world = await World.start({ flags: [`--cluster.listen-address=${own}`] });
    worlds.push(world);
    // Each world has its own receiver URL, so the files differ.
    const flags = [`--cluster.listen-address=${other}`, `--cluster.peer=${own}`];
    worlds.push(await World.start({ flags: [...flags, '--cluster.peer-name=visitor'] }));

    const { page } = await browser.open(world.at('#/status'));

    const problem = page
      .locator('.cluster-problem')
      .filter({ hasText: 'Member visitor is not admitted' });
    expect(await problem.innerText({ timeout: WAIT_MS })).toContain(`add --cluster.peer=${other}`);
    await page.close();
  });

  it('names the member that makes load balancing unsafe', async () => {
    const [world] = await startPair(['--no-cluster.share-alerts']);

    const { page } = await browser.open(world.at('#/status'));

    const warning = page.getByRole('status').filter({ hasText: 'Load balancing is not safe' });
    expect(await warning.innerText()).toContain('replica-2 runs with alert sharing turned off.');
    await page.close();
  });

  it('names a member of another site, and counts its alerts', async () => {
    const [world, peer] = await startPair([], { isSameSite: false });
    await peer.post([{ labels: { alertname: 'DiskFull' } }]);

    const { page } = await browser.open(world.at('#/status'));

    const note = page.getByRole('status').filter({ hasText: '1 firing alert of another site' });
    expect(await note.innerText({ timeout: WAIT_MS })).toContain('replica-2 has different routes');
    expect(await page.getByText('Send every alert to every member').count()).toBe(0);
    await page.close();
  });

  it('shows a banner for a reload that a peer rejected, and links to the error', async () => {
    const [world, peer] = await startPair();
    const { page } = await browser.open(world.at('#/silences'));
    await peer.server.writeConfig('route: { receiver: misspelled }');
    await httpRequest(`${peer.server.url}/-/reload`, { method: 'POST' });

    const banner = page.getByRole('alert').filter({ hasText: 'reload failed on 1 replica' });
    await banner.getByRole('link', { name: 'Show error' }).click({ timeout: WAIT_MS });

    const error = page.getByRole('alert').filter({ hasText: 'replica-2: Last reload failed' });
    expect(await error.innerText()).toContain('misspelled');
    await page.close();
  });

  it('names a peer that did not respond to a history query', async () => {
    const [world, peer] = await startPair();
    peer.server.program.signal('SIGKILL');
    await peer.server.program.exited;

    const { page } = await browser.open(world.at('#/notifications'), { language: 'zh-CN' });

    const notice = page.getByRole('status').filter({ hasText: '结果可能不完整' });
    expect(await notice.innerText()).toContain('副本 replica-2 未响应');
    await page.close();
  });
});
