import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from '@jest/globals';
import { runTestFile } from './run-test-file.ts';
import { type CliResult, runTestCli } from '../../cli/testing/run-cli.ts';

const MAIN = `
route:
  receiver: ops
  group_by: [team]
  routes:
    - { matchers: ['team="db"'], receiver: db-chat }
    - { matchers: ['team="twice"'], receiver: ops, continue: true }
    - { matchers: ['team=~"twice"'], receiver: ops }
    - { matchers: ['team="office"'], active_time_intervals: [office] }
    - { matchers: ['team="fast"'], group_wait: 0s, group_interval: 1s, repeat_interval: 1s }
    - { matchers: ['alertname="Watchdog"'], receiver: 'null' }
receivers:
  - { name: ops, webhook_configs: [{ url: 'http://ops.invalid' }] }
  - name: db-chat
    webhook_configs: [{ url: 'http://db.invalid' }, { url: 'http://db2.invalid' }]
  - { name: db-oncall, webhook_configs: [{ url: 'http://oncall.invalid', send_resolved: false }] }
  - { name: 'null' }
inhibit_rules:
  - { source_matchers: ['alertname="Down"'], target_matchers: ['alertname="Disk"'], equal: [team] }
time_intervals:
  - name: office
    time_intervals: [{ times: [{ start_time: '09:00', end_time: '17:00' }], location: Local }]
`;
const DISK = 'disk: { labels: { alertname: Disk, team: db } }';
const DOWN = 'down: { labels: { alertname: Down, team: db } }';
const ESCALATION = `
receivers:
  - name: db-chat
    follow_ups:
      - { unless: acknowledged, after: 15m, receiver: db-oncall }
      - { unless: delivered, after: 5m, receiver: ops }
`;

const root = mkdtempSync(join(tmpdir(), 'tocsin-test-command-'));
afterAll(() => rmSync(root, { recursive: true }));

type Files = Readonly<Record<string, string | Uint8Array>>;

/** Runs `test.yml` among `files`. The output has no directory names. */
async function runFiles(files: Files, ...flags: readonly string[]): Promise<CliResult> {
  const directory = mkdtempSync(join(root, 'case-'));
  for (const [name, content] of Object.entries({ 'main.yml': MAIN, ...files }))
    writeFileSync(join(directory, name), content);
  const args = ['test', ...flags, join(directory, 'test.yml')];
  const { code, out, err } = await runTestCli(args, { runTestFile });
  const relative = (text: string): string => text.replaceAll(`${directory}/`, '');
  return { code, out: relative(out), err: relative(err) };
}

/** A file with one test, whose `lines` start at line 5. */
function fileOf(lines: readonly string[], extensions = ''): Files {
  const head = ['config: main.yml', 'extensions: ext.yml', 'tests:', '  - name: t'];
  const text = [...head, ...lines.map((line) => `    ${line}`), ''].join('\n');
  return { 'test.yml': text, 'ext.yml': extensions };
}

/** The printed notifications of one test. */
async function timeline(lines: readonly string[], extensions = ''): Promise<string[]> {
  const { code, out, err } = await runFiles(fileOf(lines, extensions), '--print');
  expect({ code, err }).toEqual({ code: 0, err: '' });
  return Array.from(out.matchAll(/^ {6}- \{ (.*) \}$/gm), ([, fields = '']) => fields);
}

describe('tocsin test', () => {
  it('passes the example in the reference of shift notices, and fails without the confirmation', async () => {
    const page = readFileSync('docs/reference/shift-notices.md', 'utf8');
    const [main = '', extensions = '', test = ''] = Array.from(
      page.matchAll(/^```yaml\n(.*?)^```/gms),
      ([, text]) => text,
    );
    const run = (text: string): Promise<CliResult> =>
      runFiles({ 'alertmanager.yml': main, 'extensions.yml': extensions, 'test.yml': text });
    expect(await run(test)).toMatchObject({ code: 0, err: '' });
    const unconfirmed = await run(test.replace(/^ +events:.*\n/m, ''));
    expect(unconfirmed).toMatchObject({
      code: 1,
      out: expect.stringContaining('unconfirmed:check'),
    });
  });

  it('compares the shift notices of a schedule only if the test lists one of them', async () => {
    const schedule = (name: string): string =>
      `{ name: ${name}, location: UTC, rotations: [{ start: '2026-01-06T09:00', members: [${name}] }], notices: [{ name: early, before: 3d }, { name: late, before: 2d }] }`;
    const extensions = `schedules: [${schedule('ops')}, ${schedule('db-chat')}]`;
    const run = (...notices: readonly string[]): Promise<CliResult> => {
      const listed = notices.map((name) => `{ receiver: ops, firing: ['notice:${name}'] }`);
      const lines = ["start: '2026-01-03T08:00:00Z'", 'until: 2d', `expect: [${listed.join()}]`];
      return runFiles(fileOf(lines, extensions));
    };
    expect(await run()).toMatchObject({ code: 0 });
    expect(await run('early', 'late')).toMatchObject({ code: 0 });
    expect((await run('early')).out.match(/unexpected: .*/g)).toEqual([
      'unexpected: { at: 1d1h, receiver: ops, firing: ["notice:late"] }',
    ]);
  });

  it('passes the example in the reference of schedules, and fails on another member', async () => {
    const page = readFileSync('docs/reference/schedules.md', 'utf8');
    const examples = Array.from(page.matchAll(/^```yaml\n(.*?)^```/gms), ([, text = '']) => text);
    const [main = '', extensions = ''] = examples;
    const test = examples.find((text) => /^tests:/m.test(text)) ?? '';
    const files = { 'alertmanager.yml': main, 'extensions.yml': extensions };
    expect((await runFiles({ ...files, 'test.yml': test })).out).toContain('1 passed, 0 failed');
    const { out } = await runFiles({
      ...files,
      'test.yml': test.replace('member: alice', 'member: bob'),
    });
    expect(out).toContain(
      'unexpected: { at: 30s, receiver: db, member: alice, by: push, firing: [disk] }',
    );
  });

  it.each([
    ['config/tocsin.test.yml', 4],
    ['config/package/tocsin.test.yml', 3],
  ])('passes the example test file %s', async (file, count) => {
    const { code, out } = await runTestCli(['test', file], { runTestFile });
    expect(out).toContain(`${count} passed, 0 failed`);
    expect(code).toBe(0);
  });

  it('passes the tests of the on-call example', async () => {
    const args = ['test', 'config/on-call/on-call.test.yml'];
    const { code, out } = await runTestCli(args, { runTestFile });
    expect(out).toContain('8 passed, 0 failed');
    expect(code).toBe(0);
  });

  it('passes the tests of the guide, and fails as the guide shows', async () => {
    const guide = readFileSync('docs/guides/testing-configuration.md', 'utf8');
    const blocks = guide.matchAll(/```yaml\n(# (\S+)\n[^`]*)```/g);
    const files = Object.fromEntries(
      Array.from(blocks, ([, text = '', name = '']) => [name, text]),
    );
    const escalation = files['escalation.test.yml'] ?? '';
    for (const text of [files['routing.test.yml'] ?? '', escalation])
      expect(await runFiles({ ...files, 'test.yml': text })).toMatchObject({ code: 0 });
    const { out } = await runFiles({
      ...files,
      'test.yml': escalation.replace('15m30s', '10m30s'),
    });
    const [, shown = 'no example'] = /```text\n([^`]*)```/.exec(guide) ?? [];
    expect(out).toContain(shown.replaceAll('escalation.test.yml', 'test.yml'));
  });

  it('selects tests with --run, and fails if it selects none', async () => {
    const run = (pattern: string): Promise<CliResult> =>
      runTestCli(['test', `--run=${pattern}`, 'config/tocsin.test.yml'], { runTestFile });
    expect((await run('on-call|nothing')).out).toContain('1 passed, 0 failed');
    expect(await run('nothing')).toMatchObject({
      code: 1,
      err: 'tocsin: error: no test matches --run=nothing\n',
    });
    expect(await run('(')).toMatchObject({ code: 2 });
  });

  it('runs the remaining files after one that is missing', async () => {
    const args = ['test', '--run=on-call', join(root, 'absent.yml'), 'config/tocsin.test.yml'];
    const { code, out, err } = await runTestCli(args, { runTestFile });
    expect(out).toMatch(/no such file[^]*1 passed/);
    expect({ code, err }).toEqual({ code: 1, err: 'tocsin: error: failed to load 1 file\n' });
  });
});

describe('timeline', () => {
  it('counts the integrations of a receiver once, but a duplicate from two routes twice', async () => {
    const twice = 'twice: { labels: { team: twice } }';
    expect(await timeline(['until: 30s', `alerts: { ${DISK}, ${twice} }`])).toEqual([
      'at: 30s, receiver: db-chat, firing: [disk]',
      'at: 30s, receiver: ops, firing: [twice]',
      'at: 30s, receiver: ops, firing: [twice]',
    ]);
  });

  it('applies events before the flushes that are due at the same time', async () => {
    const events = `[{ at: 30s, silence: ['team="db"'], for: 6m }, { at: 0s, fire: [disk] }]`;
    expect(await timeline(['until: 1h', `alerts: { ${DISK} }`, `events: ${events}`])).toEqual([
      'at: 10m30s, receiver: db-chat, firing: [disk]',
    ]);
  });

  it('inhibits an alert until its source resolves', async () => {
    const events = 'events: [{ at: 0s, fire: [disk, down] }, { at: 7m, resolve: [down] }]';
    expect(await timeline(['until: 1h', `alerts: { ${DISK}, ${DOWN} }`, events])).toEqual([
      'at: 30s, receiver: db-chat, firing: [down]',
      'at: 10m30s, receiver: db-chat, firing: [disk], resolved: [down]',
    ]);
  });

  it('escalates when an acknowledgement expires, and applies send_resolved', async () => {
    const lines = [
      'until: 3h',
      `alerts: { ${DISK} }`,
      'events:',
      '  - { at: 0s, fire: [disk] }',
      '  - { at: 15m30s, acknowledge: [disk], for: 1h }',
      '  - { at: 2h, resolve: [disk] }',
    ];
    expect(await timeline(lines, ESCALATION)).toEqual([
      'at: 30s, receiver: db-chat, firing: [disk]',
      'at: 1h15m30s, receiver: db-chat, firing: [disk]',
      'at: 1h30m30s, receiver: db-oncall, firing: [disk]',
      'at: 2h30s, receiver: db-chat, resolved: [disk]',
    ]);
  });

  it('reassigns an alert, which returns if nobody acknowledges it', async () => {
    const extensions = `
people: [{ name: ann }, { name: ben }]
contact_methods: [{ name: push, webhook_configs: [{ url: 'http://push.test/' }] }]
receivers:
  - { name: db-chat, escalation: { steps: [{ by: push, to: ann }] } }
  - { name: ops, escalation: { steps: [{ by: push, to: ben }] } }`;
    const events = 'events: [{ at: 0s, fire: [disk] }, { at: 2m, reassign: [disk], to: ops }]';
    expect(await timeline(['until: 1h', `alerts: { ${DISK} }`, events], extensions)).toEqual([
      'at: 30s, receiver: db-chat, member: ann, by: push, firing: [disk]',
      'at: 2m, receiver: ops, member: ben, by: push, firing: [disk]',
      'at: 12m, receiver: db-chat, member: ann, by: push, firing: [disk]',
    ]);
  });

  it('includes new alerts in an acknowledgement', async () => {
    const lines = [
      'until: 1h',
      `alerts: { ${DISK}, ${DISK.replace('disk:', 'other:').replace('labels: {', 'labels: { pod: b,')} }`,
      'events:',
      '  - { at: 0s, fire: [disk] }',
      '  - { at: 1m, acknowledge: [disk], include_new: true }',
      '  - { at: 2m, fire: [other] }',
    ];
    expect(await timeline(lines, ESCALATION)).toEqual([
      'at: 30s, receiver: db-chat, firing: [disk]',
      'at: 5m30s, receiver: db-chat, firing: [disk, other]',
    ]);
  });

  it('falls back while a receiver fails, and retries after it recovers', async () => {
    const events = `[{ at: 0s, fail: db-chat }, { at: 0s, fire: [disk] }, { at: 7m, recover: db-chat }]`;
    const lines = ['until: 10m', `alerts: { ${DISK} }`, `events: ${events}`];
    expect(await timeline(lines, ESCALATION)).toEqual([
      'at: 5m30s, receiver: ops, firing: [disk]',
      expect.stringMatching(/^at: 7m.*, receiver: db-chat, firing: \[disk\]$/),
    ]);
  });

  it('evaluates time intervals from start, with UTC as the local zone', async () => {
    const alerts = 'alerts: { a: { labels: { team: office } } }';
    expect(await timeline(['start: 2026-03-02T09:00:00+01:00', 'until: 2h', alerts])).toEqual([
      'at: 1h30s, receiver: ops, firing: [a]',
    ]);
  });

  it('applies planned silences beyond their first day', async () => {
    const planned = `silences: [{ name: a, matchers: ['team="db"'], time_intervals: [office] }]`;
    const lines = ['until: 4d', `alerts: { ${DISK} }`, 'events: [{ at: 3d, fire: [disk] }]'];
    const [first] = await timeline(lines, planned);
    expect(first).toBe('at: 3d5h30s, receiver: db-chat, firing: [disk]');
  });

  it('resends heartbeats until they resolve', async () => {
    const expected = `expected_alerts: [{ name: p, matchers: ['alertname="Watchdog"'], for: 5m }]`;
    const lines = [
      'until: 2h',
      'alerts:',
      '  watchdog: { labels: { alertname: Watchdog } }',
      '  missing: { labels: { alertname: ExpectedAlertMissing, expected: p } }',
      'events: [{ at: 0s, fire: [watchdog] }, { at: 1h30s, resolve: [watchdog] }]',
    ];
    expect(await timeline(lines, expected)).toEqual([
      expect.stringMatching(/^at: 1h5m\d+s, receiver: ops, firing: \[missing\]$/),
    ]);
  });

  it('prints an expect that passes when pasted, whatever the names are', async () => {
    const names = ['磁盘已满', 'null', 'a, b', '1e3', '#x', 'a\u202eb', 'constructor'];
    const alerts = names.map((name, n) => `  ${JSON.stringify(name)}: { labels: { n: ${n} } }`);
    const lines = ['until: 5h', 'alerts:', ...alerts];
    const { out } = await runFiles(fileOf(lines), '--print');
    expect(out).not.toContain('\u202e');
    const pasted = out.split('\n').slice(2);
    expect(pasted).toHaveLength(4);
    const result = await runFiles(fileOf([...lines, ...pasted.map((line) => line.slice(4))]));
    expect(result.out).toContain('1 passed, 0 failed');
  });
});

describe('failures', () => {
  it('shows the actual receivers and the matching routes', async () => {
    const alerts = 'alerts: { a: { labels: { team: dba }, receivers: [db-chat] } }';
    const { code, out } = await runFiles(fileOf([alerts]));
    expect(out).toContain('test.yml:5:54: a is routed to [ops], expected [db-chat]\n');
    expect(out).toContain('no match: team is "dba"');
    expect(code).toBe(1);
  });

  it('explains the alert that a notification lacks', async () => {
    const wanted = 'expect: [{ at: 30s, receiver: db-chat, firing: [down, disk] }]';
    const { code, out } = await runFiles(
      fileOf(['until: 1h', `alerts: { ${DISK}, ${DOWN} }`, wanted]),
    );
    expect(out).toContain(
      [
        '    test.yml:7:14: missing: { at: 30s, receiver: db-chat, firing: [down, disk] }',
        '    test.yml:7:13: unexpected: { at: 30s, receiver: db-chat, firing: [down] }',
        '',
        '    Explanation for disk at 30s:',
      ].join('\n'),
    );
    expect(out).toMatch(/inhibited/i);
    expect(code).toBe(1);
  });
});

describe('input', () => {
  const ALERTS = `alerts: { ${DISK} }`;
  const withEvent = (event: string): string[] => [
    'until: 1h',
    ALERTS,
    'expect: []',
    `events: [{ at: 0s, fire: [disk] }, ${event}]`,
  ];
  const withExpect = (item: string): string[] => ['until: 1h', ALERTS, `expect: [${item}]`];

  it.each<[string[], number, string]>([
    [['until: 1h', ALERTS, 'expects: []'], 7, 'field expects not found, did you mean expect?'],
    [[ALERTS], 4, 'test has no assertion'],
    [['until: 1h', ALERTS, 'expect:'], 4, 'missing expect'],
    [[ALERTS, 'expect: []'], 4, 'missing until'],
    [['until: 100y', ALERTS, 'expect: []'], 5, 'at most 31d'],
    [['start: 2026-03-02 02:00', ...withExpect('')], 5, 'expected RFC 3339'],
    [['alerts: { a: { labels: { a: b }, receivers: } }'], 5, 'expected at least one receiver'],
    [['alerts: { a: { labels: { a: b }, receivers: [opps] } }'], 5, 'did you mean ops?'],
    [['alerts: { a: { labels: { a: "" }, receivers: [ops] } }'], 5, 'missing labels'],
    [['alerts:', '  a: { labels: { a: b }, receivers: [ops] }', `  ${DISK}`], 7, 'no assertion'],
    [['alerts:', `  ${DISK}`, `  other${DISK}`], 7, 'same labels as "disk"'],
    [['until: 1h', ALERTS, 'events: []', 'expect: []'], 6, 'alert never fires'],
    [withExpect('{ receiver: db-chat, firing: [dsk] }'), 7, 'unknown alert "dsk", did you mean'],
    [withExpect('{ receiver: web, firing: [disk] }'), 7, 'unknown receiver "web"'],
    [withExpect('{ receiver: db-chat }'), 7, 'expected firing or resolved'],
    [withExpect('{ at: 2h, receiver: ops, firing: [disk] }'), 7, 'at most until (1h)'],
    [withEvent('{ at: 2h, resolve: [disk] }'), 8, 'at most until (1h)'],
    [withEvent('{ resolve: [disk] }'), 8, 'missing at'],
    [withEvent('{ at: 1m, resolve: [disk], fail: ops }'), 8, 'expected one of fire,'],
    [withEvent('{ at: 1m, fail: web }'), 8, 'unknown receiver "web"'],
    [withEvent('{ at: 1m, fail: ops, for: 1m }'), 8, 'invalid for'],
    [withEvent(`{ at: 1m, silence: ['a="b"'] }`), 8, 'missing for'],
    [withEvent('{ at: 1m, silence: [], for: 1m }'), 8, 'at least one matcher'],
    [withEvent('{ at: 1m, recover: ops }'), 8, 'receiver "ops" is not failing'],
    [
      withEvent('{ at: 1m, resolve: [disk] }, { at: 2m, acknowledge: [disk] }'),
      8,
      'alert "disk" is not firing at 2m',
    ],
  ])('rejects %j at line %d: %s', async (lines, line, message) => {
    const { code, out } = await runFiles(fileOf(lines));
    const reported = out.split('\n').filter((each) => each.includes(message));
    expect(reported).toEqual([expect.stringContaining(` test.yml:${line}:`)]);
    expect(code).toBe(1);
  });

  const ROUTING =
    'tests: [{ name: 路由, alerts: { a: { labels: { a: b }, receivers: [ops] } } }]\n';

  it.each<[string, Files, string]>([
    ['an empty file', { 'test.yml': '' }, 'test.yml:1:1: missing config'],
    ['no tests', { 'test.yml': 'config: main.yml\ntests: []\n' }, 'test.yml:2:8: tests: missing'],
    ['a missing main file', { 'test.yml': `${ROUTING}config: x.yml\n` }, 'test.yml:2:9: config: '],
    [
      'an invalid template file',
      {
        'test.yml': `${ROUTING}config: main.yml\n`,
        'main.yml': `${MAIN}templates: ['*.tmpl']`,
        'a.tmpl': '{{ end }}',
      },
      'a.tmpl: ',
    ],
  ])('rejects %s', async (_name, files, message) => {
    const { code, out } = await runFiles(files);
    expect(out).toContain(message);
    expect(code).toBe(1);
  });

  it('stops a test that would take too long', async () => {
    const lines = ['until: 31d', 'alerts: { a: { labels: { team: fast } } }', 'expect: []'];
    const { code, out } = await runFiles(fileOf(lines));
    expect(out).toMatch(/test.yml:5:12: more than 10000 notifications after 5h\w+: shorten until/);
    expect(code).toBe(1);
  });

  it.each<[string, (text: string) => string | Uint8Array]>([
    ['a BOM', (text) => `\ufeff${text}`],
    ['CRLF', (text) => text.replaceAll('\n', '\r\n')],
    ['UTF-16LE', (text) => Buffer.from(`\ufeff${text}`, 'utf16le')],
    ['UTF-16BE', (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16()],
  ])('reads files with %s', async (_name, encode) => {
    const files = { 'test.yml': encode(`config: main.yml\n${ROUTING}`), 'main.yml': encode(MAIN) };
    expect((await runFiles(files)).out).toContain('  PASS  路由\n');
  });

  it('expands variables from env only', async () => {
    const main = MAIN.replace('http://ops.invalid', '${HOME}');
    const run = (env: string): Promise<CliResult> =>
      runFiles({ 'main.yml': main, 'test.yml': `config: main.yml\n${env}\n${ROUTING}` });
    expect(await run(`env: { HOME: 'https://chat.invalid/' }`)).toMatchObject({ code: 0 });
    expect((await run('env: {}')).out).toContain('variable HOME is not set');
    expect((await run('')).out).toContain('${HOME} is expanded only with env in the test file');
  });

  it('parses label names in the mode of --enable-feature', async () => {
    const files = fileOf(['alerts: { a: { labels: { 团队: db }, receivers: [ops] } }']);
    expect(await runFiles(files)).toMatchObject({ code: 0 });
    const { out } = await runFiles(files, '--enable-feature=classic-mode');
    expect(out).toContain('invalid name "团队"');
  });
});
