import { describe, expect, it } from '@jest/globals';
import { formatMatcher, matchersOf } from '../base/matchers.ts';
import { scopesOf } from './scope.ts';

const group = matchersOf({ alertname: 'Down', cluster: 'eu' });
const kinds = (...of: Parameters<typeof scopesOf>): unknown =>
  scopesOf(...of).map(({ kind, matchers }) => [kind, matchers.length]);

describe('node and instance scopes', () => {
  const machines = (labels: Record<string, string>, reporterLabels: string[] = []): unknown =>
    scopesOf(matchersOf({ alertname: 'Down', ...labels }), { example: { reporterLabels } })
      .filter(({ kind }) => kind === 'node' || kind === 'instance')
      .map(({ kind, matchers }) => [kind, matchers.map(formatMatcher).join(',')]);

  it('keep only the cluster', () => {
    expect(
      machines({ cluster: 'eu', severity: 'info', host: 'db-1', instance: 'db-1:9100' }),
    ).toEqual([
      ['node', 'cluster="eu",host="db-1"'],
      ['instance', 'cluster="eu",instance="db-1:9100"'],
    ]);
  });

  it("skip the exporter's node and address", () => {
    const labels = { node: 'infra-1', exported_node: 'worker-7', instance: '10.42.0.4:8080' };
    expect(machines(labels, ['node', 'instance'])).toEqual([['node', 'exported_node="worker-7"']]);
  });

  it('skip an empty value, which matches every alert without the label', () => {
    expect(machines({ cluster: 'eu', node: '' })).toEqual([]);
  });

  it('skip a NUMA node, which every machine has', () => {
    expect(machines({ node: '0', instance: 'n-1:9100' })).toEqual([
      ['instance', 'instance="n-1:9100"'],
    ]);
  });

  it("are not offered while the exporter's labels are unknown", () => {
    expect(kinds(matchersOf({ job: 'kubelet', instance: 'a:10250' }))).toEqual([['group', 2]]);
  });
});

describe('silence scopes', () => {
  it('are the alert, its group and its alert name', () => {
    expect(kinds(group, { labels: { alertname: 'Down', cluster: 'eu', pod: 'p' } })).toEqual([
      ['alert', 3],
      ['group', 2],
      ['name', 1],
    ]);
  });

  it('include similar alerts, which keep the severity and the location', () => {
    const similar = { alertname: 'Down', severity: 'warning', namespace: 'shop' };
    const labels = { ...similar, pod: 'p' };
    expect(scopesOf(matchersOf(labels), { labels })).toEqual([
      { kind: 'alert', matchers: matchersOf(labels) },
      { kind: 'similar', matchers: matchersOf(similar) },
      { kind: 'name', name: 'Down', matchers: matchersOf({ alertname: 'Down' }) },
    ]);
  });

  it('have no duplicates', () => {
    expect(kinds(group)).toEqual([
      ['group', 2],
      ['name', 1],
    ]);
    expect(kinds(group, { labels: { cluster: 'eu', alertname: 'Down' } })).toEqual([
      ['alert', 2],
      ['name', 1],
    ]);
    expect(kinds(matchersOf({ alertname: 'Down' }))).toEqual([['group', 1]]);
  });
});
