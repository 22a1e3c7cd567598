import { describe, expect, it } from '@jest/globals';
import { formatMatcher, matchersOf } from '../base/matchers.ts';
import { machineSilenceOf, secondSilenceOf } from './other-address.ts';

type Labels = Record<string, string>;
interface Alert {
  labels: Labels;
  reporterLabels?: string[];
}

const kubelet = (node: string, instance: string): Alert => ({
  labels: { job: 'kubelet', node, instance, pod: 'cart-0' },
  reporterLabels: ['job', 'instance'],
});

/** The matchers of the second silence. */
function second(silenced: Labels, alerts: Alert[], hasSameName = false): string | undefined {
  const first = machineSilenceOf(matchersOf(silenced), ['team']);
  const found = first && secondSilenceOf(first, alerts, hasSameName);
  return found?.matchers.map((each) => formatMatcher(each).replaceAll('\\\\', '\\')).join(',');
}

describe('the second silence of a node', () => {
  it("covers every port of its kubelet's address, within the cluster and the grant", () => {
    expect(second({ cluster: 'eu', team: 'db', node: 'a' }, [kubelet('a', '10.0.0.1:10250')])).toBe(
      String.raw`cluster="eu",team="db",instance=~"10\.0\.0\.1(:[0-9]+)?",node=""`,
    );
  });

  it('covers an IPv6 address and an instance with the name of the node', () => {
    expect(second({ node: 'a' }, [kubelet('a', '[fd00::1]:10250')], true)).toBe(
      String.raw`instance=~"(\[fd00::1\]|a)(:[0-9]+)?",node=""`,
    );
  });

  it('uses the address of an exporter on a plain host', () => {
    expect(second({ host: 'db' }, [{ labels: { host: 'db', instance: 'x:9187' } }])).toBe(
      'instance=~"x(:[0-9]+)?",host=""',
    );
  });

  it.each<[string, Alert]>([
    ['kube-state-metrics', { labels: { instance: '10.42.0.4:80' }, reporterLabels: ['instance'] }],
    ['a pod', { labels: { instance: '10.42.0.5:80', pod: 'cart-0' } }],
    ['a probe', { labels: { instance: '10.0.0.2', job: 'blackbox' } }],
    ['an alert without an instance', { labels: { job: 'kubelet' } }],
  ])('takes no address from %s', (_, alert) => {
    expect(second({ node: 'a' }, [alert])).toBeUndefined();
  });

  it('is not offered for a silence of only some of its alerts', () => {
    expect(second({ node: 'a', alertname: 'Down' }, [kubelet('a', 'x:1')])).toBeUndefined();
  });
});

describe('the second silence of an instance', () => {
  it('covers the node whose kubelet has its address, or else the node with its name', () => {
    expect(second({ instance: 'x:9100' }, [kubelet('a', 'x:10250')])).toBe('node="a"');
    expect(second({ instance: 'x:9100' }, [], true)).toBe('node="x"');
    expect(second({ instance: 'x:9100' }, [])).toBeUndefined();
  });

  it('is not offered if the address reports on several nodes', () => {
    expect(second({ instance: 'x:1' }, [kubelet('a', 'x:1'), kubelet('b', 'x:1')])).toBeUndefined();
  });
});
