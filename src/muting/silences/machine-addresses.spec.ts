import { describe, expect, it } from '@jest/globals';
import { createMatcher, formatMatcher } from '../../labels/matchers/matcher.ts';
import { Pairs } from '../../labels/pairs.ts';
import { machineAddresses } from './machine-addresses.ts';

type Labels = Record<string, string>;

const kubelet = (node: string, instance: string): Labels => ({ job: 'kubelet', node, instance });

/** The matchers of each offered silence. */
function offers(silenced: Labels, alerts: Labels[]): string[] | undefined {
  const matchers = Object.entries(silenced).map(([name, value]) => createMatcher('=', name, value));
  const steps = machineAddresses(
    matchers,
    ['cluster', 'team'],
    alerts.map((each) => Pairs.of(each)),
  );
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  return step.value?.map((address) =>
    address.matchers.map((each) => formatMatcher(each).replaceAll('\\\\', '\\')).join(','),
  );
}

describe('the other addresses of a node', () => {
  it("cover every port of its kubelet's address, within the cluster and the grant", () => {
    const context = { cluster: 'eu', team: 'db' };
    const alerts = [
      { ...context, ...kubelet('a', '10.0.0.1:10250') },
      { ...context, ...kubelet('a', '10.9.0.1:10250'), cluster: 'us' },
    ];
    expect(offers({ ...context, node: 'a' }, alerts)).toEqual([
      String.raw`cluster="eu",team="db",instance=~"10\.0\.0\.1(:[0-9]+)?",node=""`,
    ]);
  });

  it('are separate for an IPv6 address and for an instance with the name of the node', () => {
    expect(
      offers({ node: 'a' }, [kubelet('a', '[fd00::1]:10250'), { instance: 'a:9100' }]),
    ).toEqual([
      String.raw`instance=~"\[fd00::1\](:[0-9]+)?",node=""`,
      'instance=~"a(:[0-9]+)?",node=""',
    ]);
  });

  it('include that of the node exporter on a plain host', () => {
    expect(offers({ host: 'db' }, [{ job: 'node', host: 'db', instance: 'x:9100' }])).toEqual([
      'instance=~"x(:[0-9]+)?",node="",host=""',
    ]);
  });

  it('exclude the alerts about other machines that an exporter on the node reports', () => {
    expect(offers({ node: 'mon' }, [{ hostname: 'web', instance: 'mon:9107' }])).toEqual([
      'instance=~"mon(:[0-9]+)?",node="",hostname=""',
    ]);
  });

  it.each<[string, Labels[]]>([
    ['a central exporter', [{ job: 'consul', node: 'a', instance: 'mon-1:9107' }]],
    ['kube-state-metrics', [{ job: 'kube-state-metrics', node: 'a', instance: '10.42.0.4:80' }]],
    ['a pod', [{ node: 'a', instance: '10.42.0.5:80', pod: 'cart-0' }]],
    ['a probe', [{ job: 'blackbox-kubelet', node: 'a', instance: '10.0.0.2' }]],
    ['a loopback address', [kubelet('a', 'localhost:10250')]],
    ['a proxy for several kubelets', [kubelet('a', 'x:443'), kubelet('b', 'x:443')]],
    ['a similar name', [{ instance: 'a.example.com:9100' }]],
  ])('include none from %s', (_, alerts) => {
    expect(offers({ node: 'a' }, alerts)).toEqual([]);
  });

  it('do not apply to a silence of only some of its alerts', () => {
    expect(offers({ node: 'a', alertname: 'Down' }, [kubelet('a', 'x:1')])).toBeUndefined();
  });
});

describe('the other addresses of an instance', () => {
  const ALL_PORTS = 'instance=~"x(:[0-9]+)?",node=""';

  it.each<[string, Labels[], string[]]>([
    ['the node whose kubelet has its host', [kubelet('a', 'x:10250')], ['node="a"', ALL_PORTS]],
    ['the node with its name', [{ node: 'x' }], ['node="x"', ALL_PORTS]],
    [
      'no node that it only reports on',
      [{ job: 'consul', node: 'a', instance: 'x:1' }],
      [ALL_PORTS],
    ],
    ['none of several nodes', [kubelet('a', 'x:1'), kubelet('b', 'x:1')], [ALL_PORTS]],
  ])('include its other ports and %s', (_, alerts, expected) => {
    expect(offers({ instance: 'x:9100' }, [{ instance: 'x:9100' }, ...alerts])).toEqual(expected);
  });
});
