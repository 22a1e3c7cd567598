import { readFileSync } from 'node:fs';
import { describe, expect, it } from '@jest/globals';
import { loadConfig, type LoadOptions } from '../load.ts';
import { WARNING_CODES } from './codes.ts';

const HOOK = 'webhook_configs: [{ url: "http://x" }]';

function findings(text: string, options: Partial<LoadOptions> = {}): readonly string[] {
  const { warnings, notes } = loadConfig({ text, file: 'a.yml', mode: 'fallback', ...options });
  return [...warnings, ...notes].map(
    ({ file, line, code, message }) => `${file}:${line} ${code}: ${message}`,
  );
}

/** The first route is on line 5. */
function withRoutes(...routes: readonly string[]): string {
  const items = routes.map((route) => `  - ${route}\n`).join('');
  return `receivers: [{ name: w, ${HOOK} }]\nroute:\n  receiver: w\n  routes:\n${items}`;
}

const extensions = (text: string): Partial<LoadOptions> => ({
  extensions: { file: 'b.yml', text },
});

describe('route_unreachable', () => {
  it('names the shadowing route, and reports only the top of the subtree', () => {
    const text = withRoutes('matchers: [a=1]', '{ matchers: [a=1, b=2], routes: [{}, {}] }');
    expect(findings(text)).toEqual([
      'a.yml:6 route_unreachable: route is unreachable: route.routes[0] (line 5) matches all its alerts first; move this route before that one, or set continue: true there',
    ]);
  });

  it.each([
    ['a catch-all', '{}', 'matchers: [a=1]'],
    ['a wildcard', 'match_re: { b: ".*" }', 'matchers: [a=1]'],
    ['a presence test', `matchers: ['a!=""']`, 'match_re: { a: ".+" }'],
    ['a wider pattern', 'match_re: { a: "1|2|3" }', `matchers: ['a=~"1|2"']`],
    ['the same pattern in match_re', 'match_re: { a: "x.*" }', `matchers: ['a=~"x.*"', b=1]`],
    ["its parent's sibling", 'matchers: [b=2]', '{ match: { a: 1 }, routes: [match: { b: 2 }] }'],
    ['its parent', 'match: { c: 1 }', '{ match: { a: 1 }, routes: [match: { a: 2 }] }'],
    ['its own negation', 'match: { c: 1 }', `matchers: ['a=~"x.*"', 'a!~"x.*"']`],
  ])('reports a route that is blocked by %s', (_name, ...routes) => {
    expect(findings(withRoutes(...routes))).toEqual([
      expect.stringMatching(/^a.yml:6 route_unreachable/),
    ]);
  });

  it.each([
    ['continues', '{ matchers: [a=1], continue: true }', 'matchers: [a=1]'],
    ['is narrower', 'matchers: [a=1, b=2]', 'matchers: [a=1]'],
    ['overlaps', 'match_re: { a: "1|2" }', 'match_re: { a: "2|3" }'],
    ['is in another subtree', '{ match: { a: 1 }, routes: [{}] }', 'matchers: [b=2]'],
  ])('is quiet if the earlier route %s', (_name, ...routes) => {
    expect(findings(withRoutes(...routes))).toEqual([]);
  });
});

describe('receiver_null', () => {
  const withRoute = (route: string): string =>
    withRoutes(route).replace('receivers: [', 'receivers: [{ name: "null" }, ');

  it('reports null without quotes', () => {
    expect(findings(withRoute('{ match: { a: 1 }, receiver: null }'))).toEqual([
      expect.stringMatching(/^a.yml:5 receiver_null: .* notifies its parent's receiver/),
    ]);
  });

  it.each([
    ['is quoted', '{ receiver: "null" }'],
    ['is empty', 'receiver:'],
    ['inherits one that discards alerts', '{ receiver: "null", routes: [receiver: null] }'],
  ])('is quiet if the receiver %s', (_name, route) => {
    expect(findings(withRoute(route))).toEqual([]);
  });
});

describe('time_intervals_not_inherited', () => {
  const withChildren = (key: string, children: string): string =>
    withRoutes(`{ match: { a: 1 }, ${key}: [night], routes: [${children}] }`).replace(
      'receivers: [',
      'time_intervals: [{ name: night }]\nreceivers: [{ name: "null" }, ',
    );

  it.each(['mute_time_intervals', 'active_time_intervals'])(
    'names the children that lack %s',
    (key) => {
      const text = withChildren(
        key,
        `{ match: { b: 1 }, ${key}: [night] }, { match: { b: 2 } }, {}`,
      );
      expect(findings(text)).toEqual([
        `a.yml:6 time_intervals_not_inherited: child routes do not inherit ${key}, so route.routes[0].routes[1] and 1 more can notify at any time; repeat the key in each child route that it should apply to`,
      ]);
      expect(loadConfig({ text, file: 'a.yml', mode: 'fallback' }).warnings).toEqual([]);
    },
  );

  it.each([
    ['has no children', ''],
    ['has a child with intervals of its own', '{ active_time_intervals: [night] }'],
    ['has a child that discards its alerts', '{ receiver: "null" }'],
  ])('is quiet if the route %s', (_name, children) => {
    expect(findings(withChildren('mute_time_intervals', children))).toEqual([]);
  });
});

const withRule = (rule: string): string => `${withRoutes('{}')}inhibit_rules:\n  - ${rule}\n`;

describe('inhibit_rule_ineffective', () => {
  it.each([
    [
      'source_matchers: [a=1], target_matchers: [instance=x, instance=y]',
      'no value of label "instance" satisfies all target matchers; to match any of the values, use instance=~"x|y"',
    ],
    [
      'source_match: { a: 1 }, source_match_re: { a: 2|3 }, target_matchers: [b=1]',
      'no value of label "a" satisfies all source matchers; to match any of the values, use a=~"1|2|3"',
    ],
    [
      'source_matchers: [a=1, a!=1], target_matchers: [b=1]',
      'no value of label "a" satisfies all source matchers; fix the matchers',
    ],
    [
      'source_matchers: [alertname=A], target_matchers: [alertname=B], equal: [job, alertname]',
      'its sources and targets never have the same value of label "alertname"; remove that label from equal',
    ],
    ...['source_match: { a: 1 }, target_matchers: [a=1]', 'equal: [job]'].map((rule) => [
      rule,
      'its sources and targets are the same alerts, which do not inhibit each other; add a matcher that tells them apart',
    ]),
  ])('reports { %s }', (rule, reason) => {
    expect(findings(withRule(`{ ${rule} }`))).toEqual([
      `a.yml:7 inhibit_rule_ineffective: inhibit rule mutes nothing: ${reason}`,
    ]);
  });

  it.each([
    'source_matchers: [severity=critical], target_matchers: [severity=warning], equal: [alertname]',
    'source_matchers: [a=1], target_matchers: [a=~1|2]',
    'source_matchers: [a=~1|2], target_matchers: [a=~2|3], equal: [b]',
  ])('accepts { %s }', (rule) => {
    expect(findings(withRule(`{ ${rule} }`))).toEqual([]);
  });
});

describe('inhibit_rule_no_source', () => {
  it('reports a rule that lets any alert mute its targets', () => {
    expect(findings(withRule('{ target_matchers: [a=1], equal: [job] }'))).toEqual([
      expect.stringContaining(
        'a.yml:7 inhibit_rule_no_source: inhibit rule has no source matchers',
      ),
    ]);
  });

  it("accepts kube-prometheus-stack's default rule", () => {
    expect(findings(withRule("target_matchers: ['alertname = InfoInhibitor']"))).toEqual([]);
  });
});

describe('inhibit_rule_unscoped', () => {
  it('reports a rule that mutes all other alerts', () => {
    expect(findings(withRule('source_matchers: [a=1]'))).toEqual([
      'a.yml:7 inhibit_rule_unscoped: inhibit rule has neither target matchers nor equal: one source alert mutes every alert that is not a source; add target_matchers or equal',
    ]);
  });

  it.each(['target_matchers: [b=2]', 'target_match: { b: 2 }', 'equal: [cluster]'])(
    'accepts a rule with %s',
    (scope) => {
      expect(findings(withRule(`{ source_matchers: [a=1], ${scope} }`))).toEqual([]);
    },
  );
});

describe('matcher_suspect', () => {
  it.each([
    ["matchers:\n    - severity='critical'", 6, 'severity="critical"'],
    ['matchers: [team=“payments”]', 5, 'team="payments"'],
    ['matchers: [team = ”支付”]', 5, 'team="支付"'],
    ['matchers: [a=~‘x|y’]', 5, 'a=~"x|y"'],
    ['matchers: [a==„x“]', 5, 'a="x"'],
    ['match: { a: “x” }', 5, 'a="x"'],
    [`matchers: ["a='x|y'"]`, 5, 'a=~"x|y"'],
    [`matchers: ['a!="kube-.*"']`, 5, 'a!~"kube-.*"'],
    ['match: { a: "prod-*" }', 5, 'a=~"prod-.*"'],
    ['match_re: { a: "x | y z" }', 5, 'a=~"x|y z"'],
  ])('suggests a fix for %s, and no rewrite that keeps the mistake', (route, line, intended) => {
    const found = findings(withRoutes(route));
    expect(found).toEqual([expect.stringContaining(`a.yml:${line} matcher_suspect`)]);
    expect(found[0]).toContain(`did you mean the matcher ${intended}?`);
  });

  it.each(['a="10.0.0.1:80"', 'a="C++"', 'a="磁盘 | 已满"', 'a=~"x y|z"', 'a=~"x \\\\| y"'])(
    'accepts %s',
    (matcher) => {
      expect(findings(withRoutes(`matchers: ['${matcher}']`))).toEqual([]);
    },
  );

  it.each(['a="磁盘“已满”"', 'a="“x” or “y”"', 'a="it’s"'])(
    'accepts the typographic quotes within %s',
    (matcher) => {
      expect(findings(withRoutes(`matchers: ['${matcher}']`))).toEqual([]);
    },
  );

  it('covers inhibition rules and the extensions file, and reports an anchor once', () => {
    const rule =
      'inhibit_rules: [{ source_match: &m { a: x.* }, target_match: *m, target_matchers: [b=1] }]';
    const expected = `expected_alerts: [{ name: e, matchers: ["a='x'"] }]`;
    expect(findings(withRoutes('{}') + rule, extensions(expected))).toEqual([
      expect.stringMatching(/^a.yml:6 matcher_suspect/),
      expect.stringMatching(/^b.yml:1 matcher_suspect/),
    ]);
  });
});

it('ignores routes that a merge key overrides', () => {
  const text = withRoutes(`{ <<: { routes: [matchers: ['a=~"("', b=x.*]] }, routes: [] }`);
  expect(findings(text)).toEqual([]);
});

describe('variable_not_expanded', () => {
  const withKey = (value: string): string =>
    `route: { receiver: w }\nreceivers:\n- name: w\n  pagerduty_configs: [routing_key: '${value}']`;

  it.each([
    ['x${KEY}', undefined, 1],
    ['$ROUTING_KEY', undefined, 1],
    ['$ROUTING_KEY', {}, 1],
    ['{{ reReplaceAll "(?P<a>.)" "${a}" .Status }}', undefined, 0],
    ['pa$SWORD', undefined, 0],
    ['$${KEY}', {}, 0],
    ['${KEY}', { KEY: '$ECRET' }, 0],
  ])('for %s with the variables %j is reported %i times', (value, env, count) => {
    const found = findings(withKey(value), { env });
    expect(found).toEqual(
      Array.from({ length: count }, () => expect.stringMatching(/^a.yml:4 variable_not_expanded/)),
    );
    expect(found.join()).not.toContain('ROUTING_KEY');
  });

  it('stands for its value in other warnings', () => {
    const [warning] = findings(withRoutes('match: { a: "${A}" }'), { env: { A: 'hunter.*' } });
    expect(warning).toContain('a="${A}" compares literally');
    expect(warning).not.toContain('hunter');
  });
});

describe('group_label_empty', () => {
  const withTitle = (route: string, title: string): string => `route: ${route}
receivers:
- { name: w, slack_configs: [{ api_url: "http://x", title: '${title}' }] }
- { name: first, ${HOOK} }`;
  const codes = (...args: Parameters<typeof findings>): readonly string[] =>
    findings(...args).filter((finding) => finding.includes('group_label_empty'));

  it.each([
    ['{ receiver: w, group_by: [a] }', '{{ .GroupLabels.b | toUpper }}', 1],
    [
      '{ receiver: first, group_by: [b], routes: [{ receiver: w, group_by: [] }] }',
      '{{ .GroupLabels.b }}',
      1,
    ],
    ['{ receiver: w, routes: [{ group_by: [b] }] }', '{{ .GroupLabels.b }}', 0],
    ['{ receiver: w, group_by: ["..."] }', '{{ .GroupLabels.b }}', 0],
    ['{ receiver: w }', '{{ if .GroupLabels.b }}{{ .GroupLabels.b }}{{ end }}', 0],
    ['{ receiver: w }', '{{ or .GroupLabels.b "none" }} {{ .GroupLabels.Values }}', 0],
    ['{ receiver: first }', '{{ .GroupLabels.b }}', 0],
  ])('for the route %s and the template %s is reported %i times', (route, title, count) => {
    expect(codes(withTitle(route, title))).toHaveLength(count);
  });

  it('uses the grouping of the route that escalates to the receiver', () => {
    const text = withTitle(
      '{ receiver: first, group_by: [a] }',
      '{{ .GroupLabels.a }}{{ .GroupLabels.b }}',
    );
    const next =
      'receivers: [{ name: first, follow_ups: [{ unless: acknowledged, after: 5m, receiver: w }] }]';
    expect(findings(text, extensions(next))).toEqual([
      expect.stringMatching(/^a.yml:3 group_label_empty: .GroupLabels.b is always empty/),
    ]);
  });
});

describe('notes about receivers', () => {
  const text = `route: { receiver: team, routes: [{ receiver: "null" }] }
receivers:
- name: team
- name: "null"
- { name: spare, ${HOOK} }`;

  it('name empty and unused receivers', () => {
    expect(findings(text)).toEqual([
      expect.stringMatching(/^a.yml:3 receiver_empty/),
      expect.stringMatching(/^a.yml:5 receiver_unused/),
    ]);
  });

  it('count the integrations and follow-ups of the extensions file', () => {
    const followUp = 'follow_ups: [{ unless: acknowledged, after: 5m, receiver: spare }]';
    expect(findings(text, extensions(`receivers: [{ name: team, ${HOOK}, ${followUp} }]`))).toEqual(
      [],
    );
  });
});

it('points from subject and body to the keys of email_configs', () => {
  const text =
    'route: { receiver: w }\nreceivers: [{ name: w, email_configs: [{ subject: a, body: b }] }]';
  expect(() => findings(text)).toThrow(/did you mean headers.Subject\?\n.*did you mean text\?/);
});

it('documents exactly the codes that are reported', () => {
  const page = new URL('../../../docs/reference/warnings.md', import.meta.url);
  const rows = readFileSync(page, 'utf8').matchAll(/^\| `([a-z_]+)` \|/gm);
  expect(Array.from(rows, ([, code]) => code).sort()).toEqual(WARNING_CODES);
});

describe('secret_whitespace', () => {
  it.each([
    ['bearer_token: "abc\\n"', 1],
    ['authorization: { credentials: " abc" }', 1],
    ['basic_auth: { username: a, password: "abc\\n" }', 1],
    ['basic_auth: { username: a, password: "abc " }', 0],
    ['bearer_token: abc', 0],
  ])('for %s is reported %d times', (auth, count) => {
    const text = `route: { receiver: w }
receivers: [{ name: w, webhook_configs: [{ url: "http://x", http_config: { ${auth} } }] }]`;
    expect(findings(text).filter((each) => each.includes('secret_whitespace'))).toHaveLength(count);
  });
});

/** The findings of one integration, which is on line 4 of the extensions file. */
function integrationFindings(kind: string, settings: string): readonly string[] {
  const text = `receivers:\n- name: w\n  ${kind}_configs:\n  - { ${settings} }`;
  return findings('route: { receiver: w }\nreceivers: [{ name: w }]', extensions(text));
}

describe('json_value_changed', () => {
  const inJson = (value: string): readonly string[] =>
    integrationFindings('webhook', `url: "http://x", payload: { to: [${value}] }`);

  it.each(['+15555550100', '02055501234', '089', '123456789012345678901234', '1.10', '12e3', 'NO'])(
    'reports %s without quoting it',
    (value) => {
      expect(inJson(value)).toEqual([expect.stringMatching(/^b.yml:4 json_value_changed/)]);
      expect(inJson(value)[0]).not.toContain(value);
    },
  );

  it.each([
    '"+15555550100"',
    '1234567890123456789',
    '0',
    '-1.5',
    'True',
    'null',
    '~',
    '2026-03-01',
  ])('accepts %s', (value) => {
    expect(inJson(value)).toEqual([]);
  });

  it.each([
    ['http', 'url: "http://x", json: { to: +1 }', 0],
    ['pagerduty', 'routing_key: k, details: { to: +1 }', 1],
    ['jira', 'api_url: "http://x", project: P, issue_type: Bug, fields: { to: +1 }', 1],
    ['http', 'url: "http://x", send_resolved: no, form: { to: +1, json: +1 }', 0],
  ])('in %s with %s is reported %d times', (kind, settings, count) => {
    expect(integrationFindings(kind, settings)).toHaveLength(count);
  });
});

describe('url_fragment', () => {
  it.each([
    ['http', 'url: "http://x/rooms/#ops:example.org/send/{{ .Key }}"'],
    ['webhook', 'url: "http://x/?password=a#ops"'],
    ['slack', 'api_url: "http://x/#ops"'],
    ['discord', 'webhook_url: "http://x/#ops"'],
  ])('is reported in %s without the URL', (kind, settings) => {
    expect(integrationFindings(kind, settings)).toEqual([
      'b.yml:4 url_fragment: "#" and the rest of the URL are not sent; write it as %23, or remove the fragment',
    ]);
  });

  it.each([
    ['http', 'url: "http://x/%23ops", json: { url: "http://x/#/alerts" }'],
    ['webhook', `url: 'http://x/{{ reReplaceAll "#" "" .Status }}'`],
    ['pushover', 'user_key: u, token: t, url: "http://x/#/alerts"'],
  ])('is not reported in %s with %s', (kind, settings) => {
    expect(integrationFindings(kind, settings)).toEqual([]);
  });
});

it('checks a contact method like a receiver, once for all people', () => {
  const main = `route: { receiver: ops, group_by: [a] }\nreceivers: [{ name: ops, ${HOOK} }]`;
  const text = `people: [{ name: alice }, { name: bob }]
receivers: [{ name: ops, escalation: { steps: [{ by: sms, to: alice }, { after: 5m, by: sms, to: bob }] } }]
contact_methods:
- name: sms
  opsgenie_configs: [{ api_key: k }]
  http_configs:
  - url: http://x/?password=a#b
    json: { from: +15555550100, text: '{{ .Text }}' }
    message: '{{ .GroupLabels.a }} {{ .GroupLabels.b }}'`;
  expect(findings(main, extensions(text))).toEqual([
    expect.stringMatching(/^b.yml:5 service_ends/),
    expect.stringMatching(/^b.yml:7 url_fragment/),
    expect.stringMatching(/^b.yml:9 group_label_empty: .GroupLabels.b .* this contact method/),
  ]);
});
