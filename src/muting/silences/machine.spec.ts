import { describe, expect, it } from '@jest/globals';
import { resultOf } from '../../base/testing/run-steps.ts';
import { createMatcher, matchesAll } from '../../labels/matchers/matcher.ts';
import { Pairs } from '../../labels/pairs.ts';
import { machineAlerts, type MachineAlerts } from './machine-alerts.ts';
import { addressesOf, type Machine, machineOf } from './machine.ts';

type Labels = Record<string, string>;

function find(silenced: Labels): Machine | undefined {
  const matchers = Object.entries(silenced).map(([name, value]) => createMatcher('=', name, value));
  return machineOf(matchers, ['cluster', 'team']);
}

function machine(silenced: Labels): Machine {
  const found = find(silenced);
  if (found === undefined) throw new Error('expected a machine');
  return found;
}

/** Whether one of the derived silences matches the alert. */
function mutes(silenced: Labels, alert: Labels, anyDomain = true): boolean {
  return addressesOf(machine(silenced), anyDomain).some(({ matchers }) =>
    matchesAll(
      matchers.map(({ operator, name, value }) => createMatcher(operator, name, value)),
      Pairs.of(alert),
    ),
  );
}

describe("a machine's further silences", () => {
  it.each<[Labels, Labels]>([
    [{ node: 'db-1' }, { instance: 'db-1' }],
    [{ node: 'db-1' }, { instance: 'db-1:9100' }],
    [{ node: 'db-1' }, { instance: 'db-1.example.org:9100', host: 'db-1.example.org' }],
    [{ host: 'db-1' }, { node: 'db-1' }],
    [{ host: 'db-1' }, { node: 'db-1', exported_node: 'db-1' }],
    [{ instance: 'db-1:9100' }, { node: 'db-1' }],
    [{ instance: 'db-1:9100' }, { instance: 'db-1:9273', host: 'db-1' }],
    [{ instance: 'db-1.eu.org:9100' }, { instance: 'db-1.eu.org:10250', node: 'db-1' }],
    [{ instance: '10.0.0.1:9100' }, { instance: '10.0.0.1:9187' }],
    [{ instance: '[fd00::1]:9100' }, { instance: '[fd00::1]:9187' }],
    [{ instance: 'fd00::1' }, { instance: '[fd00::1]:9187' }],
    [
      { cluster: 'eu', node: 'db-1' },
      { cluster: 'eu', instance: 'db-1:9100' },
    ],
  ])('of %j mute %j', (silenced, alert) => {
    expect(mutes(silenced, alert)).toBe(true);
  });

  it.each<[Labels, Labels]>([
    [{ node: 'db-1' }, { instance: 'db-10:9100' }],
    [{ node: 'db-1' }, { instance: 'db-1-old.example.org:9100' }],
    [{ node: 'db-1' }, { instance: 'old.db-1:9100' }],
    [{ node: 'db' }, { instance: 'db.2:9100' }],
    [{ node: 'db-1' }, { instance: 'db-1:9107', node: 'web-2' }],
    [{ node: 'db-1' }, { instance: 'db-1:9107', hostname: 'web-2' }],
    [{ node: 'db-1' }, { instance: 'db-1:9091', exported_instance: 'web-2:9100' }],
    [{ exported_node: 'db-1' }, { node: 'db-1', exported_node: 'web-2' }],
    [{ instance: 'db-1:9100' }, { node: 'db-1', exported_instance: 'web-2:9100' }],
    [{ node: 'db-1.eu.org' }, { instance: 'db-1.us.org:9100' }],
    [{ node: 'db-1.eu.org' }, { instance: 'db-1.eu.org.cn:9100' }],
    [{ node: 'db-1.eu.org' }, { instance: 'db-1-eu.org:9100' }],
    [{ instance: 'db-1.eu.org:9100' }, { node: 'db-1' }],
    [{ instance: 'shop.org:9100' }, { instance: 'proxy:9113', host: 'shop.org' }],
    [{ instance: 'n-1:9100' }, { instance: 'n-2:9100', node: '0' }],
    [{ instance: '10.0.0.1:9100' }, { instance: '10.0.0.10:9100' }],
    [{ instance: '10.0.0.1:9100' }, { instance: '10.0.0.1:9107', node: '10' }],
    [{ instance: 'fd00::1' }, { instance: 'fd00::1:2' }],
    [
      { cluster: 'eu', node: 'db-1' },
      { cluster: 'us', instance: 'db-1:9100' },
    ],
  ])('of %j do not mute %j', (silenced, alert) => {
    expect(mutes(silenced, alert)).toBe(false);
  });

  it('cover a domain only on request', () => {
    expect(mutes({ node: 'db-1' }, { instance: 'db-1.example.org:9100' }, false)).toBe(false);
  });

  it.each<[Labels]>([
    [{ node: '0' }],
    [{ node: '' }],
    [{ node: 'db.*' }],
    [{ node: 'rabbit@db-1' }],
    [{ node: 'db-1:6379' }],
    [{ node: 'db-1', alertname: 'Down' }],
    [{ instance: 'localhost:9100' }],
    [{ instance: '[::1]:9100' }],
    [{ instance: 'https://db-1/health' }],
    [{ job: 'db-1' }],
  ])('do not exist for %j', (silenced) => {
    expect(find(silenced)).toBeUndefined();
  });
});

describe("a machine's alerts", () => {
  const kubelet = (node: string, instance: string): Labels => ({ job: 'kubelet', node, instance });
  const search = (silenced: Labels, firing: Labels[]): MachineAlerts<Pairs> =>
    resultOf(
      machineAlerts(
        machine(silenced),
        firing.map((each) => Pairs.of(each)),
      ),
    );
  const includesLast = (silenced: Labels, firing: Labels[]): boolean =>
    search(silenced, [...firing.slice(0, -1), { ...firing.at(-1), last: 'yes' }]).alerts.some(
      (labels) => labels.has('last'),
    );

  it.each<[Labels, Labels[]]>([
    [{ node: 'a' }, [{ node: 'rabbit@a' }]],
    [{ node: 'a', team: 'db' }, [{ instance: 'a:9100', team: 'platform' }]],
    [{ node: 'a' }, [{ instance: 'https://A.example.org/health' }]],
    [{ node: 'a' }, [{ instance: 'a:9113', host: 'shop.example.org' }]],
    [{ node: 'a.eu.org' }, [{ instance: 'a:9100' }]],
    [{ node: 'a' }, [kubelet('a', '10.0.0.1:10250'), { instance: '10.0.0.1:9100' }]],
    [{ instance: '[fd00::1]:9100' }, [kubelet('a', '[fd00::1]:10250'), { node: 'a' }]],
  ])('of %j include the last of %j', (silenced, firing) => {
    expect(includesLast(silenced, firing)).toBe(true);
  });

  it.each<[Labels, Labels[]]>([
    [{ node: 'a.eu.org' }, [{ instance: 'a.us.org:9100' }]],
    [{ node: 'a', cluster: 'eu' }, [{ instance: 'a:9100', cluster: 'us' }]],
    [{ node: 'a' }, [{ job: 'consul', node: 'a', instance: 'x:1' }, { instance: 'x:9100' }]],
    [{ node: 'a' }, [kubelet('a', 'proxy:443'), kubelet('b', 'proxy:443')]],
    [{ node: 'a' }, [kubelet('a', 'localhost:10250'), { instance: 'localhost:9090' }]],
    [{ instance: 'n-1:9100' }, [kubelet('0', 'n-1:9100'), { node: '0', instance: 'n-2:9100' }]],
  ])('of %j exclude the last of %j', (silenced, firing) => {
    expect(includesLast(silenced, firing)).toBe(false);
  });

  it.each<[Labels[], string | undefined]>([
    [[kubelet('a', 'a.eu.org:10250'), { instance: 'a.us.org:9100' }], 'a.eu.org'],
    [[{ node: 'a' }, { instance: 'a.us.org:9100' }], undefined],
    [[kubelet('a', 'a.eu.org:10250'), kubelet('a', 'a.us.org:10250')], undefined],
    [[kubelet('a', 'proxy.eu.org:443')], undefined],
  ])('%j give its node the full name %s', (firing, ownName) => {
    expect(search({ node: 'a' }, firing).ownName).toBe(ownName);
  });

  it('do not make its name ambiguous with a domain that the silence cannot match', () => {
    const firing = [{ instance: 'a.eu.org', team: 'db' }, { instance: 'a.us.org' }];
    expect(search({ node: 'a', team: 'db' }, firing).isAmbiguous).toBe(false);
  });

  it('make its name ambiguous if they have it in two domains', () => {
    const eu = [{ instance: 'a.eu.org:9100' }, { node: 'a.eu.org' }, { instance: 'a:9100' }];
    expect(search({ node: 'a' }, eu).isAmbiguous).toBe(false);
    expect(search({ node: 'a' }, [...eu, { instance: 'a.us.org:1' }]).isAmbiguous).toBe(true);
  });
});
