import { describe, expect, it } from '@jest/globals';
import { GAP_SEARCH_FAILED } from '../recording/recording.ts';
import type { CliResult } from '../../../cli/testing/run-cli.ts';
import { type Comparison, firing, runCompare, suggestedFlags } from './testing/compare.ts';

const CONFIG = `templates: [a.tmpl]
route:
  receiver: chat
  group_by: [alertname]
  routes:
    - { receiver: pager, matchers: [severity=critical] }
    - { receiver: chat }
receivers:
  - { name: chat, slack_configs: [{ api_url: 'http://slack/', title: '{{ template "title" . }}' }] }
  - { name: pager, pagerduty_configs: [{ routing_key: k, severity: '{{ template "urgency" . }}' }] }
`;
const TEMPLATES = `{{ define "title" }}{{ .Status }}{{ end }}
{{ define "urgency" }}{{ if .Alerts }}{{ template "level" . }}{{ end }}{{ end }}
{{ define "level" }}{{ .CommonLabels.severity }}{{ end }}`;

const alert = (alertname: string, severity: string, team: string, start = 5) =>
  firing({ alertname, severity, team }, start, start + 2);
const FIRINGS = [
  alert('A', 'critical', 'db'),
  alert('B', 'critical', 'web'),
  alert('C', 'critical', 'web'),
  ...['D', 'E', 'F', 'G'].map((name, i) => alert(name, 'warning', i === 0 ? 'db' : 'web')),
];

const withRoute = (route: string, receiver?: string): string =>
  CONFIG.replace('routes:', `$&\n    - ${route}`) + (receiver ? `  - ${receiver}\n` : '');

function compare(
  changed: string,
  rest: Partial<Comparison> = {},
  ...flags: string[]
): Promise<CliResult> {
  const files = { old: CONFIG, new: changed, ...rest.files };
  const templates = { old: TEMPLATES, new: TEMPLATES, ...rest.templates };
  return runCompare({ firings: FIRINGS, ...rest, files, templates }, '--strict', ...flags);
}

describe('a directory of extensions files', () => {
  const source = (name: string): string =>
    `sources: [{ name: ${name}, kind: grafana, token_file: token }]`;
  const compareWith = (extensions: string): Promise<CliResult> =>
    compare(CONFIG, {
      files: { 'old.extensions': source('kuma'), 'new.extensions': extensions },
      directories: ['new.extensions'],
    });

  it('equals the file that it replaces, including relative paths', async () => {
    expect(await compareWith(source('kuma'))).toMatchObject({ code: 0, err: '' });
    expect((await compareWith(source('other'))).out).toContain('source "other"');
  });
});

describe('the number of notifications', () => {
  const BY_POD = CONFIG.replace('[alertname]', '[alertname, pod]');
  const pods = (alertname: string, count: number, start: number) =>
    Array.from({ length: count }, (_, i) =>
      firing({ alertname, severity: 'critical', pod: `p${i}` }, start, start + 2),
    );
  const others = (count: number) =>
    Array.from({ length: count }, (_, i) => pods(`X${i}`, 1, 5)).flat();

  it.each([
    ['a destination', ['A', 'B'].flatMap((name) => pods(name, 4, 5)), '2 -> 8 notifications;'],
    [
      'an alert name',
      [...pods('A', 4, 5), ...pods('A', 4, 65), ...others(4)],
      '2 -> 8 notifications for this alert name;',
    ],
    [
      'an incident',
      [...pods('A', 6, 5), ...pods('A', 1, 65), ...pods('A', 1, 95)],
      '1 -> 6 notifications for the firings',
    ],
  ])('fails if it multiplies for %s', async (_, firings, counts) => {
    const { code, out } = await compare(BY_POD, { firings });
    expect(out).toMatch(
      /many more times\n {2}pager: A.*\(new.yml:6\).*group_by \[alertname, pod]/s,
    );
    expect(out).toContain(`Reason: ${counts}`);
    expect(code).toBe(1);
  });

  it.each([
    ['triples', ['A', 'B', 'C'].flatMap((name) => pods(name, 3, 5))],
    ['grows by four', pods('A', 5, 5)],
  ])('passes if it only %s', async (_, firings) => {
    expect(await compare(BY_POD, { firings })).toMatchObject({ code: 0 });
  });

  it('omits the firings that --allow has added to a destination', async () => {
    const firings = [alert('A', 'warning', 'web'), ...others(8)];
    const copied = withRoute('{ receiver: chat, matchers: [severity=critical], continue: true }');
    expect(await compare(copied, { firings }, '--allow=severity=critical')).toMatchObject({
      code: 0,
    });
  });
});

describe('a new destination', () => {
  const PAGER = 'pagerduty_configs: [{ routing_key: other }]';
  const CHAT = "discord_configs: [{ webhook_url: 'http://discord/' }]";
  const added = (matchers: string, integration: string): string =>
    withRoute(
      `{ receiver: new, matchers: [${matchers}], continue: true }`,
      `{ name: new, ${integration} }`,
    );

  it.each([
    [
      'a pager without matchers',
      '',
      PAGER,
      'gets 7 of 7 notified firings; route.routes[0] (new.yml:6) has no matchers\n',
    ],
    ['a chat without matchers', '', CHAT, 'gets 7 of 7 notified firings'],
    [
      "a pager for other teams' alerts",
      'team!=web, severity=critical',
      PAGER,
      'route.routes[0] (new.yml:6) matches {severity="critical", team!="web"}',
    ],
    [
      'a phone',
      'team=db',
      'pushover_configs: [{ user_key: u, token: t }]',
      'route.routes[0] (new.yml:6) matches {team="db"}',
    ],
  ])('fails for %s', async (_, matchers, integration, reason) => {
    const { code, out } = await compare(added(matchers, integration));
    expect(out).toContain(`Reason: ${reason}`);
    expect(code).toBe(1);
  });

  it('lists a pager apart from the chat of its receiver, and accepts it with --allow', async () => {
    const changed = added('team=db, severity=critical', `${CHAT}, ${PAGER}`);
    const result = await compare(changed);
    expect(result.out).toMatch(
      /Newly paged\n.*pagerduty_configs.*Newly notified\n.*discord_configs/s,
    );
    expect(await compare(changed, {}, ...suggestedFlags(result))).toMatchObject({ code: 0 });
  });

  it.each([
    ['a chat for one team', added('team=db', CHAT), 0],
    ['a second chat of a receiver', CONFIG.replace('name: chat,', `$& ${CHAT},`), 0],
    ['a pager in the receiver for warnings', CONFIG.replace('name: chat,', `$& ${PAGER},`), 1],
  ])('judges %s', async (_, changed, code) => {
    expect(await compare(changed)).toMatchObject({ code });
  });
});

describe('template files', () => {
  it.each([
    [
      'a template that decides the severity',
      ['.severity', '.severtiy'],
      1,
      'changes pagerduty_configs[0].severity',
    ],
    ['a title', ['.Status', '.Receiver'], 0, 'Changed message content\n  chat'],
    ['notation', [/{{ \.(\S+) }}/g, '{{/* Why. */}}{{- .$1}}'], 0, 'No difference'],
    ['the name of a called template', [/level/g, 'rank'], 0, 'No difference'],
  ] as const)('judges a change of %s', async (_, [from, to], code, text) => {
    const result = await compare(CONFIG, { templates: { new: TEMPLATES.replace(from, to) } });
    expect(result).toMatchObject({ code, out: expect.stringContaining(text) });
  });

  it('finds no change in a template that is moved to a file', async () => {
    const files = { old: CONFIG.replace('template "urgency" .', '.CommonLabels.severity') };
    expect((await compare(CONFIG.replace('urgency', 'level'), { files })).out).toContain(
      'No difference',
    );
  });

  it('fails for a changed template of a route label', async () => {
    const labeled = withRoute(`{ matchers: [a=b], labels: { room: '{{ template "title" . }}' } }`);
    const templates = { new: TEMPLATES.replace('.Status', '.Receiver') };
    const { code, out } = await compare(labeled, { files: { old: labeled }, templates });
    expect([code, out]).toEqual([1, expect.stringContaining('changes labels')]);
  });

  it('says that files at an absolute path are not compared', async () => {
    const shared = CONFIG.replace('a.tmpl', '$&, /nonexistent/b.tmpl');
    const { code, out } = await compare(shared, { files: { old: shared } });
    expect([code, out]).toEqual([
      0,
      expect.stringContaining('template files (both configurations'),
    ]);
  });
});

describe('the order of routes', () => {
  const routes = (...texts: string[]): string => withRoute(texts.join('\n    - '));
  const [X, Y] = [
    '{ receiver: pager, matchers: [x=1], continue: true }',
    '{ matchers: [y=1], continue: true }',
  ];
  const parent = (value: string, children = ''): string =>
    `{ matchers: [z=${value}], routes: [${children}] }`;

  it.each([
    ['does not matter if both continue', routes(X, Y), routes(Y, X), 0],
    ['matters if one does not', routes(X, parent('1')), routes(parent('1'), X), 1],
    [
      'does not hide a child that stays in place',
      routes(parent('1', X), parent('2')),
      routes(parent('2', X), parent('1')),
      1,
    ],
  ])('%s', async (_, old, changed, code) => {
    expect(await compare(changed, { files: { old } })).toMatchObject({ code });
  });
});

describe('--accept', () => {
  const NEW_TEAM = withRoute('{ receiver: pager, matchers: [team=search] }');

  it('accepts the reviewed change on any line, and no other change', async () => {
    const flags = suggestedFlags(await compare(NEW_TEAM));
    expect(await compare(`# Owned by SRE.\n${NEW_TEAM}`, {}, ...flags)).toMatchObject({
      code: 0,
      out: expect.stringContaining(`{team="search"}\n    Accepted by ${flags.join()}\n`),
    });
    for (const changed of [
      NEW_TEAM.replace('search', 'serach'),
      NEW_TEAM.replace('receiver: pager', 'receiver: chat'),
      NEW_TEAM.replace('search]', '$&, group_wait: 1h'),
    ])
      expect(await compare(changed, {}, ...flags)).toMatchObject({ code: 1 });
  });

  it('does not accept another value of a changed key', async () => {
    const withKey = (key: string): string =>
      `${CONFIG}  - { name: db, pagerduty_configs: [{ routing_key: ${key} }] }`;
    const files = { old: withKey('a') };
    const flags = suggestedFlags(await compare(withKey('b'), { files }));
    const codeOf = async (key: string) => (await compare(withKey(key), { files }, ...flags)).code;
    expect([await codeOf('b'), await codeOf('c')]).toEqual([0, 1]);
  });

  it('is suggested with --allow for all causes at once, quoted for a shell', async () => {
    const renamed = (text: string): string =>
      text.replaceAll(/(receiver|name): pager/g, `$1: "值班's \\"pager\\""`);
    const changed = renamed(withRoute('{ matchers: [a=x.*] }').replace('=critical', '=page'));
    const firings = [alert('Disk (90%), "full"', 'critical', 'db')];
    const rest = {
      files: { old: renamed(CONFIG) },
      firings,
      warnings: ['no response from peer b'],
    };
    const result = await compare(changed, rest, '--format=json');
    expect(result.err).toContain(
      'loses notifications; --strict fails on changed notifications, untested changes, new configuration warnings, warnings about the recording\n',
    );
    expect(JSON.parse(result.out)).toMatchObject({
      untestedChanges: [expect.stringContaining('is new')],
      caveats: Array(3).fill({
        id: expect.any(String),
        message: expect.any(String),
        isAccepted: false,
      }),
    });
    expect(await compare(changed, rest, ...suggestedFlags(result))).toMatchObject({ code: 0 });
  });

  it('accepts a gap in the next recording too, and no other warning', async () => {
    const gap = (seconds: string): string =>
      `no samples of up or ALERTS from 2026-01-05T08:10:${seconds}Z to 2026-01-05T08:30:${seconds}Z`;
    const flags = suggestedFlags(await compare(CONFIG, { warnings: [gap('33.764')] }));
    const codeOf = async (warning: string) =>
      (await compare(CONFIG, { warnings: [warning] }, ...flags)).code;
    expect([await codeOf(gap('14.537')), await codeOf('no response from peer b')]).toEqual([0, 1]);
  });

  it('is not needed for a failed search for gaps', async () => {
    const { code, out } = await compare(CONFIG, { warnings: [`${GAP_SEARCH_FAILED}: timeout`] });
    expect([code, out]).toEqual([0, expect.stringContaining(GAP_SEARCH_FAILED)]);
  });

  it('rejects a value that is not an ID', async () => {
    expect(await compare(NEW_TEAM, {}, '--accept=all')).toMatchObject({ code: 2 });
  });
});
