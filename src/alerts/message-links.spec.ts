import { describe, expect, it } from '@jest/globals';
import { LabelSet } from '../labels/label-set.ts';
import { matchesAll } from '../labels/matchers/matcher.ts';
import { parseMatchersUtf8 } from '../labels/matchers/matcher-utf8.ts';
import { Pairs } from '../labels/pairs.ts';
import { fires } from './firing/testing/messages.ts';
import { groupSilenceLinks, silenceLinks } from './message-links.ts';

const FINGERPRINT = '0123456789abcdef';

function queryOf(...firing: readonly Record<string, string>[]): string | undefined {
  const [link] = silenceLinks(
    'http://tocsin',
    firing.map((labels) => Pairs.of(labels)),
    FINGERPRINT,
  );
  return link && decodeURIComponent(link.replace('http://tocsin/#/silences/new?', ''));
}

describe('a silence link', () => {
  const disk = { alertname: 'DiskFull', node: 'a', severity: 'warning' };

  it('has every label of a single alert', () => {
    expect(queryOf(disk)).toBe(
      `filter={alertname="DiskFull",node="a",severity="warning"}&scope=group&alert=${FINGERPRINT}`,
    );
  });

  it('has every label that several alerts share', () => {
    expect(queryOf(disk, { ...disk, node: 'b' })).toContain(
      '{alertname="DiskFull",severity="warning"}',
    );
  });

  it('is omitted if the alerts share no label', () => {
    expect(queryOf(disk, { alertname: 'Down' })).toBeUndefined();
  });

  it('refers to the first alert if the labels are too long', () => {
    const long = { ...disk, query: 'x'.repeat(1000) };
    expect(queryOf(long, { ...long, node: 'b' })).toBe(
      `omit=node&scope=group&alert=${FINGERPRINT}`,
    );
  });
});

type Labels = Record<string, string>;

/** The links of a group of alerts in one namespace, of which the first `acknowledged` are acknowledged. */
function linksOf(severities: readonly Labels[], acknowledged = 0): readonly URLSearchParams[] {
  const sets = severities.map((each, i) =>
    LabelSet.of({ namespace: 'shop', pod: `p${i}`, ...each }),
  );
  const alerts = sets.map(
    (labels) => ({ status: 'firing', alert: { ...fires(0, 0), labels } }) as const,
  );
  const group = { alerts, acknowledged: new Set(sets.slice(0, acknowledged)) };
  return groupSilenceLinks('http://tocsin', group).map(
    (link) => new URLSearchParams(link.split('?')[1]),
  );
}

describe('the severities of a silence link', () => {
  const [warning, info] = [{ severity: 'warning' }, { severity: 'info' }];

  it.each<[string, readonly Labels[], string]>([
    ['differ', [warning, info], 'severity=~"info|warning"'],
    ['are priorities', [{ priority: 'P2' }, { priority: 'P3' }], 'severity="",priority=~"P2|P3"'],
    ['are partly missing', [warning, {}], 'severity=~"|warning",priority=""'],
    ['are missing', [{}, {}], 'severity="",priority=""'],
    [
      'are in both labels',
      [{ ...warning, priority: 'P2' }, warning],
      'severity="warning",priority=~"|P2"',
    ],
    ['are unknown', [{ severity: 'a.b' }, { severity: '很高' }], 'severity=~"a\\\\.b|很高"'],
  ])('are listed if they %s', (_, alerts, matchers) => {
    expect(linksOf(alerts)[0]?.get('filter')).toBe(`{namespace="shop",${matchers}}`);
  });

  it('exclude a priority that is too high for an alert without a severity', () => {
    const [link] = linksOf([{ ...warning, priority: 'P1' }, { priority: 'P3' }, warning]);
    const matchers = parseMatchersUtf8(link?.get('filter') ?? '');
    const isMuted = (priority: string): boolean =>
      matchesAll(matchers, Pairs.of({ namespace: 'shop', priority }));
    expect(['P1', 'P3'].map(isMuted)).toEqual([false, true]);
  });

  it.each(['critical', 'very high'])(
    'exclude an acknowledged %s below the headline',
    (severity) => {
      expect(linksOf([{ severity }, warning, info], 1)[0]?.get('filter')).toBe(
        '{namespace="shop",severity=~"info|warning"}',
      );
    },
  );

  it.each<[readonly Labels[], readonly string[]]>([
    [[info, warning], ['pod']],
    [[{ priority: 'P3' }, { priority: 'P2' }], ['pod']],
    [[{}, {}], ['pod']],
  ])('are never omitted by the short link of %j', (alerts, omitted) => {
    expect(linksOf(alerts)[1]?.getAll('omit')).toEqual(omitted);
  });

  it.each<[readonly Labels[], number, Labels]>([
    [[warning, warning], 0, {}],
    [[{}, {}], 0, {}],
    [[{ severity: 'critical' }, info, warning], 1, { severity: 'info|warning' }],
    [[warning, {}], 0, { severity: '|warning', priority: '' }],
    [[{ priority: 'P3' }, { priority: 'P2' }], 0, { severity: '', priority: 'P2|P3' }],
  ])('are patterns in the short link of %j if they differ', (alerts, acknowledged, expected) => {
    const [, short = []] = linksOf(alerts, acknowledged);
    const patterns = [...short].filter(([name]) => name === 'severity' || name === 'priority');
    expect(Object.fromEntries(patterns)).toEqual(expected);
  });
});
