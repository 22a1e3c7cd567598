import { describe, expect, it } from '@jest/globals';
import type { Config } from './config.ts';
import { loadConfig } from './load.ts';

function load(text: string): Config {
  const receivers = text.includes('receivers:') ? '' : 'receivers: [{ name: a }, { name: b }]\n';
  return loadConfig({ text: text + receivers, file: 'a.yml', mode: 'fallback' }).config;
}

/** The matchers of each route below the root. */
function matchers(routes: string): readonly string[] {
  const { route } = load(`route:\n  receiver: a\n  routes:\n${routes}\n`);
  return route.routes.map((each) => each.matchers.map(String).join(','));
}

/** The settings of the second of two email integrations. */
function second(kind: string, first: string, own: string): unknown {
  const text = `
global: { smtp_smarthost: 'a:25', smtp_from: a@b, opsgenie_api_key: k, jira_api_url: 'http://a' }
route: { receiver: a }
receivers:
- name: a
  ${kind}_configs:
  - &first ${first}
  - ${own}
`;
  const integration = load(text).receivers[0]?.integrations[1];
  return integration?.kind === 'webhook' ? integration.config : integration?.settings;
}

describe('a merge in a configuration', () => {
  it.each([
    ['adds to matchers', `  - &x { matchers: [a=b, c=d] }\n  - { <<: *x, matchers: [e=f] }`],
    [
      'that comes last does too',
      `  - &x { matchers: [a=b, c=d] }\n  - { matchers: [e=f], <<: *x }`,
    ],
    [
      'adds to match and match_re',
      `  - &x { match: { a: b, c: d } }\n  - { <<: *x, match: { e: f } }`,
    ],
  ])('%s', (_title, routes) => {
    expect(matchers(routes)[1]).toBe('a="b",c="d",e="f"');
  });

  it('collects the matchers of nested and multiple merges', () => {
    const routes = `
  - &x { matchers: [a=b] }
  - &y { <<: *x, matchers: [c=d] }
  - &z { matchers: [e=f] }
  - { <<: [*y, *z], matchers: [g=h] }`;
    expect(matchers(routes)).toEqual(['a="b"', 'a="b",c="d"', 'e="f"', 'a="b",c="d",e="f",g="h"']);
  });

  it('adds nothing where the key is given without a value', () => {
    expect(matchers('  - &x { matchers: [a=b] }\n  - { <<: *x, matchers: }')[1]).toBe('');
  });

  it('adds to the matchers of inhibition rules', () => {
    const { inhibitRules } = load(`
route: { receiver: a }
inhibit_rules:
- &x { source_matchers: [a=b], target_matchers: [c=d], equal: [x] }
- { <<: *x, source_matchers: [e=f], equal: [y] }
`);
    expect(inhibitRules[1]?.sourceMatchers.map(String)).toEqual(['a="b"', 'e="f"']);
    expect(inhibitRules[1]?.targetMatchers.map(String)).toEqual(['c="d"']);
    expect(inhibitRules[1]?.equal).toEqual(['y']);
  });

  it('replaces single values, group_by, routes and intervals', () => {
    const { route } = load(`
time_intervals: [{ name: n }, { name: m }]
route:
  receiver: a
  routes:
  - &x { receiver: a, group_by: [x], mute_time_intervals: [n], routes: [{ receiver: a }], labels: { k: v } }
  - { <<: *x, receiver: b, group_by: [y], mute_time_intervals: [m], routes: [], labels: { l: w } }
`);
    expect(route.routes[1]).toMatchObject({
      receiver: 'b',
      groupBy: ['y'],
      muteTimeIntervals: ['m'],
      routes: [],
      labels: { k: 'v', l: 'w' },
    });
  });

  it.each([
    ['email', 'headers', '{ to: a, headers: { X-A: a } }', '{ <<: *first, headers: { X-B: b } }'],
    ['opsgenie', 'details', '{ details: { X-A: a } }', '{ <<: *first, details: { X-B: b } }'],
    [
      'jira',
      'fields',
      '{ project: p, issue_type: i, fields: { X-A: a } }',
      '{ <<: *first, fields: { X-B: b } }',
    ],
  ])('adds to free-form maps: %s %s', (kind, key, first, own) => {
    expect(second(kind, first, own)).toMatchObject({ [key]: { 'X-A': 'a', 'X-B': 'b' } });
  });

  it('rejects a duplicate key in a free-form map', () => {
    const first = '{ to: a, headers: { X-A: a } }';
    expect(() => second('email', first, '{ <<: *first, headers: { X-A: b } }')).toThrow(
      'key "X-A" already set in map',
    );
  });

  it('replaces an http_config as a whole, but combines the parts of one that has its own merge key', () => {
    const first = `{ url: 'http://a', http_config: &http { follow_redirects: false, tls_config: { ca_file: /a }, http_headers: { A: { values: [a] } } } }`;
    const http = (own: string): unknown =>
      (second('webhook', first, `{ <<: *first, http_config: ${own} }`) as { http: unknown }).http;
    expect(http('{ tls_config: { server_name: s } }')).toMatchObject({
      followRedirects: true,
      tls: { serverName: 's' },
    });
    expect(http('{ tls_config: { server_name: s } }')).not.toHaveProperty('tls.caFile');
    const merged =
      '{ <<: *http, tls_config: { server_name: s }, http_headers: { B: { values: [b] } } }';
    expect(http(merged)).toMatchObject({
      followRedirects: false,
      tls: { serverName: 's', caFile: '/a' },
      httpHeaders: { B: { values: ['b'] } },
    });
    expect(http(merged)).not.toHaveProperty('httpHeaders.A');
  });

  it('reports the location of an error in a merged value', () => {
    const text = `route:
  receiver: a
  routes:
  - &x { matchers: [a=b], group_wait: 1s }
  - { <<: *x, matchers: [c=d, '=='], group_wait: 5 }
receivers: [{ name: a }]
`;
    expect(() => load(text)).toThrow(/a\.yml:5:31: route\.routes\[1\]\.matchers\[1\]: .*\n.*5:50/);
  });
});
