import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { beforeEach, describe, expect, it } from '@jest/globals';
import { AlertSharing } from '../../alerts/sharing/alert-sharing.ts';
import { zabbix } from '../../alerts/sources/testing/messages.ts';
import { ConfigDrift } from '../../config/config-drift.ts';
import { ConfigReloader } from '../../config/reloader.ts';
import type { Notifier } from '../../notify/notifier.ts';
import { AcknowledgementsService } from '../../on-call/acknowledgements/acknowledgements.service.ts';
import { Acknowledgements } from '../../on-call/acknowledgements/acknowledgements.ts';
import { IncidentAcknowledgements } from '../../on-call/messages/inclusions/incident-acknowledgements.ts';
import { stopApplication } from '../lifecycle.ts';
import type { Files } from '../testing/engine.ts';
import { type ClusterReplica, type ReplicaOptions, TestCluster } from '../testing/test-cluster.ts';

const MINUTE = 60_000;
/** Enough groups that each replica is the first sender of some. */
const NAMES = Array.from({ length: 12 }, (_, i) => `Disk${i}`);
const PROMETHEUS_URL = 'http://prometheus/graph?g0.expr=up';
const PROBLEM = zabbix({ event_id: '9', event_name: 'Disk' });

let cluster: TestCluster;
/** Such as `east: Disk firing`. */
let notified: string[];

beforeEach(() => {
  cluster = new TestCluster('gossip');
  notified = [];
});

function mainFile(webhook: string): string {
  return `
route: { receiver: team, group_by: [alertname], group_wait: 5s, group_interval: 30s }
inhibit_rules: [{ source_matchers: ['alertname="Outage"'], target_matchers: ['alertname=~"Disk.*"'] }]
receivers: [{ name: team, webhook_configs: [{ ${webhook} }] }, { name: manager }]`;
}

/** Starts a replica whose only receiver pages `team`. */
function start(name: string, team: string, options: ReplicaOptions = {}): Promise<ClusterReplica> {
  const notifier: Notifier = {
    notify: ({ alerts }) => {
      for (const { alert, status } of alerts)
        notified.push(`${team}: ${alert.labels.get('alertname')} ${status}`);
      return Promise.resolve({ kind: 'sent' });
    },
  };
  const files = { main: mainFile(`url: 'http://pager/${team}'`), extensions: '' };
  return cluster.start(name, { files, notifier, ...options });
}

async function startSites(): Promise<[ClusterReplica, ClusterReplica]> {
  const sites = [await start('east', 'east'), await start('west', 'west')] as const;
  await cluster.advance(15_000);
  return [...sites];
}

function fire(target: ClusterReplica, names: readonly string[], generatorUrl = ''): void {
  for (const alertname of names) target.post({ labels: { alertname }, generatorUrl });
}

async function stop({ parts }: ClusterReplica): Promise<void> {
  await Promise.all([stopApplication(parts.app), cluster.advance(5000)]);
}

async function acknowledge(
  { parts, firing: alerts }: ClusterReplica,
  includeNew = false,
): Promise<void> {
  const inclusionsOf = includeNew ? parts.app.get(IncidentAcknowledgements).planner() : undefined;
  const request = { alerts, by: 'ann', via: 'api', comment: '', forMs: 0, inclusionsOf } as const;
  const saved = parts.app.get(AcknowledgementsService).acknowledge(request);
  await Promise.all([saved, cluster.advance(1000)]);
}

function acknowledgedNames({ parts, firing }: ClusterReplica): string[] {
  return firing
    .filter((alert) => parts.app.get(Acknowledgements).of(alert, cluster.nowMs) !== undefined)
    .map(({ labels }) => labels.get('alertname'))
    .sort();
}

const sharingOf = ({ parts }: ClusterReplica): AlertSharing => parts.app.get(AlertSharing);
const pagesOf = (team: string, names: readonly string[], status = 'firing'): string[] =>
  names.map((name) => `${team}: ${name} ${status}`).sort();

describe('two sites', () => {
  it('page their own teams, and report the declined alerts', async () => {
    const [east, west] = await startSites();
    fire(east, NAMES);
    await cluster.advance(MINUTE);
    expect(notified.toSorted()).toEqual(pagesOf('east', NAMES));
    expect(west.firingNames).toEqual([]);
    expect(sharingOf(west).declinedCount).toBe(NAMES.length);
    expect(sharingOf(west).obstacles).toEqual([{ reason: 'other-site', member: 'east' }]);
    expect(west.parts.app.get(ConfigDrift).differenceOf('east')).toBeUndefined();

    notified = [];
    for (const alertname of NAMES) east.post({ labels: { alertname }, endsAtMs: cluster.nowMs });
    await cluster.advance(MINUTE);
    await east.kill();
    await cluster.advance(3 * MINUTE);
    expect(notified.toSorted()).toEqual(pagesOf('east', NAMES, 'resolved'));
    expect(sharingOf(west).declinedCount).toBe(0);
  });

  it("do not inhibit each other's alerts", async () => {
    const [east, west] = await startSites();
    fire(east, ['Outage']);
    fire(west, ['Disk']);
    await cluster.advance(MINUTE);
    expect(notified.toSorted()).toEqual(['east: Outage firing', 'west: Disk firing']);
  });

  it("keep their sources' alerts apart, even if the event IDs are the same", async () => {
    const [east, west] = await startSites();
    await Promise.all([east.postToSource('zabbix', PROBLEM), cluster.advance(1500)]);
    const other = { ...PROBLEM, event_name: 'Load' };
    await Promise.all([west.postToSource('zabbix', other), cluster.advance(2 * MINUTE)]);
    const recovery = { ...PROBLEM, event_value: '0' };
    await Promise.all([east.postToSource('zabbix', recovery), cluster.advance(2 * MINUTE)]);
    expect(notified.toSorted()).toEqual([
      'east: Disk firing',
      'east: Disk resolved',
      'west: Load firing',
    ]);
  });

  it("do not end each other's acknowledgements of new alerts", async () => {
    const extensions =
      'receivers: [{ name: team, follow_ups: [{ unless: acknowledged, after: 1h, receiver: manager }] }]';
    const filesOf = (team: string): Files => ({
      main: mainFile(`url: 'http://pager/${team}'`),
      extensions,
    });
    const east = await start('east', 'east', { files: filesOf('east') });
    await start('west', 'west', { files: filesOf('west') });
    fire(east, ['Disk']);
    await cluster.advance(MINUTE);
    await acknowledge(east, true);
    await cluster.advance(6 * MINUTE);
    east.post({ labels: { alertname: 'Disk', instance: 'db-2' } });
    await cluster.advance(MINUTE);
    expect(acknowledgedNames(east)).toEqual(['Disk', 'Disk']);
  });

  it('stay apart while one restarts, although it offers no restored alert', async () => {
    const [east, west] = await startSites();
    fire(east, NAMES);
    await cluster.advance(MINUTE);
    await stop(east);
    await cluster.advance(20_000);
    await start('east-restarted', 'east', { disk: east.parts.disk });
    await cluster.advance(5 * MINUTE);
    expect(west.firingNames).toEqual([]);
    expect(sharingOf(west).declinedCount).toBe(NAMES.length);
  });

  it('stay apart if both replace a replica at the same time', async () => {
    const [east, west] = await startSites();
    const survivor = await start('east-2', 'east');
    await cluster.advance(15_000);
    await stop(west);
    await stop(east);
    const newWest = await start('west-3', 'west');
    await cluster.advance(5000);
    const newEast = await start('east-3', 'east');
    await cluster.advance(15_000);
    fire(survivor, ['Disk']);
    fire(newWest, ['Load']);
    await cluster.advance(MINUTE);
    expect([survivor, newEast, newWest].map((each) => each.firingNames)).toEqual([
      ['Disk'],
      ['Disk'],
      ['Load'],
    ]);
  });

  it('take over the alerts of a replica that is gone, unless their sender resends them', async () => {
    const [east] = await startSites();
    fire(east, ['PostedOnce']);
    fire(east, ['Resent'], PROMETHEUS_URL);
    await cluster.advance(1000);
    await east.kill();
    await cluster.advance(2 * MINUTE);
    expect(notified).toEqual(['west: PostedOnce firing']);
  });

  it('take over a resolution that a replica did not live to send', async () => {
    const [east] = await startSites();
    fire(east, ['Disk']);
    while (notified.length === 0) await cluster.advance(1000);
    east.post({ labels: { alertname: 'Disk' }, endsAtMs: cluster.nowMs });
    await cluster.advance(1000);
    await east.kill();
    await cluster.advance(2 * MINUTE);
    expect(notified).toEqual(['east: Disk firing', 'west: Disk resolved']);
  });

  it('share an alert that both receive', async () => {
    const [east, west] = await startSites();
    const alert = { labels: { alertname: 'Disk' }, startsAtMs: cluster.nowMs };
    for (const target of [east, west, east, east, east, east]) {
      target.post({ ...alert, endsAtMs: cluster.nowMs + 40_000 });
      await cluster.advance(20_000);
    }
    expect(west.firingNames).toEqual(['Disk']);
    expect(notified).toHaveLength(1);
  });

  it('share the declined alerts as soon as their files agree', async () => {
    const files = { main: mainFile(`url: 'http://pager/west'`), extensions: '' };
    const [east, west] = [await start('east', 'east'), await start('west', 'west', { files })];
    fire(east, ['Disk']);
    await cluster.advance(15_000);
    files.main = `# Formatted differently.\n${mainFile('url: "http://pager/east"')}`;
    await Promise.all([west.parts.app.get(ConfigReloader).reload(), cluster.advance(2000)]);
    expect(west.firingNames).toEqual(['Disk']);
    expect([east, west].map((each) => sharingOf(each).obstacles)).toEqual([[], []]);
  });

  it('are told apart by the content of a secret file', async () => {
    using directory = mkdtempDisposableSync(join(tmpdir(), 'tocsin-sites-'));
    const path = join(directory.path, 'url');
    const files = { main: mainFile(`url_file: '${path}'`), extensions: '' };
    const replicas: ClusterReplica[] = [];
    for (const [name, team] of Object.entries({ a: 'east', b: 'east', c: 'west' })) {
      writeFileSync(path, `http://pager/${team}`);
      const starting = start(name, team, { files });
      // Startup needs turns of the virtual clock after it has read the file in real time.
      while ((await Promise.race([starting, wait(1)])) === undefined) await cluster.advance(0);
      replicas.push(await starting);
    }
    await cluster.advance(15_000);
    const others = replicas.map((each) => sharingOf(each).otherSitePeers.toSorted());
    expect(others).toEqual([['c'], ['c'], ['a', 'b']]);
  });

  it('share everything if a replica has an explicit --cluster.share-alerts', async () => {
    const east = await start('east', 'east');
    const west = await start('west', 'west', { flags: ['--cluster.share-alerts'] });
    await cluster.advance(15_000);
    fire(east, ['Disk']);
    fire(west, ['Load']);
    await cluster.advance(1000);
    for (const each of [east, west]) expect(each.firingNames).toEqual(['Disk', 'Load']);
  });
});

it.each([
  ['smtp_hello are one site', 'smtp_hello: ZONE', ['Outage']],
  ['their proxy are two sites', "http_config: { proxy_url: 'http://ZONE' }", ['Disk', 'Outage']],
])('replicas that differ only in %s', async (_, global, expected) => {
  const email =
    "email_configs: [{ to: a@example.org, from: b@example.org, smarthost: 'relay:25' }]";
  const main = mainFile("url: 'http://pager/team'").replace('name: manager', `$&, ${email}`);
  const filesOf = (zone: string): Files => ({
    main: `global: { ${global.replace('ZONE', zone)} }${main}`,
    extensions: '',
  });
  const a = await start('a', 'team', { files: filesOf('zone-a') });
  const b = await start('b', 'team', { files: filesOf('zone-b') });
  await cluster.advance(15_000);
  fire(a, ['Outage']);
  fire(b, ['Disk']);
  await cluster.advance(MINUTE);
  expect(notified.toSorted()).toEqual(expected.map((name) => `team: ${name} firing`));
});

describe('an edited receiver', () => {
  /** Each replacement has the name and address of its predecessor, or new ones. */
  describe.each([
    ['the same address', ''],
    ['a new address', '-new'],
  ])('in a rollout onto empty disks with %s', (_, suffix) => {
    it.each([undefined, 'a', 'b', 'c'])(
      'loses no alert or acknowledgement (killed: %s)',
      async (killed) => {
        const replicas = new Map<string, ClusterReplica>();
        for (const name of ['a', 'b', 'c']) replicas.set(name, await start(name, 'team'));
        await cluster.advance(15_000);
        const names: string[] = [];
        const fireOnEach = async (step: string): Promise<void> => {
          for (const [name, replica] of replicas) {
            names.push(`${step}-${name}`);
            fire(replica, [`${step}-${name}`], name === 'b' ? PROMETHEUS_URL : '');
          }
          await cluster.advance(1000);
        };
        const files = { main: mainFile(`url: 'http://pager/edited'`), extensions: '' };

        for (const [name, old] of [...replicas]) {
          await fireOnEach(`before-${name}`);
          await (name === killed ? old.kill() : stop(old));
          const replacement = await start(name + suffix, 'team', { files });
          replicas.set(name, replacement);
          await cluster.advance(20_000);
          await fireOnEach(`after-${name}`);
          await acknowledge(replacement);
          for (const each of replicas.values())
            expect(acknowledgedNames(each)).toEqual(names.toSorted());
        }

        await cluster.advance(2 * MINUTE);
        expect(notified.toSorted()).toEqual(pagesOf('team', names));
      },
    );
  });

  it('loses no alert or acknowledgement if the new replicas start before the old ones stop', async () => {
    const old = [await start('a', 'old'), await start('b', 'old')] as const;
    await cluster.advance(15_000);
    fire(old[0], NAMES);
    await cluster.advance(MINUTE);
    await acknowledge(old[1]);
    const replacements = [await start('c', 'new')];
    await cluster.advance(15_000);
    await stop(old[0]);
    replacements.push(await start('d', 'new'));
    await cluster.advance(15_000);
    fire(old[1], ['Late']);
    await cluster.advance(1000);
    await old[1].kill();
    await cluster.advance(2 * MINUTE);
    for (const each of replacements) expect(acknowledgedNames(each)).toEqual(NAMES.toSorted());
    expect(notified.toSorted()).toEqual(['new: Late firing', ...pagesOf('old', NAMES)]);
  });

  it('makes a site of its own 15 minutes after the reload', async () => {
    const files = { main: mainFile(`url: 'http://pager/east'`), extensions: '' };
    const [east, west] = [await start('east', 'east'), await start('west', 'west', { files })];
    await cluster.advance(15_000);
    files.main = mainFile(`url: 'http://pager/west'`);
    await Promise.all([west.parts.app.get(ConfigReloader).reload(), cluster.advance(14 * MINUTE)]);
    fire(east, ['During']);
    await cluster.advance(2 * MINUTE);
    fire(east, ['After']);
    await cluster.advance(1000);
    expect(west.firingNames).toEqual(['During']);
  });
});
