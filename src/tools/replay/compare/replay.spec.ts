import { describe, expect, it } from '@jest/globals';
import type { CliResult } from '../../../cli/testing/run-cli.ts';
import { at, type Comparison, firing, runCompare } from './testing/compare.ts';

const WEBHOOK = 'webhook_configs: [{ url_file: /nonexistent/url }]';
const CONFIG = `route:
  receiver: chat
  group_by: [alertname]
  routes:
    - { receiver: pager, matchers: [severity=critical] }
inhibit_rules:
  - source_matchers: [alertname=NodeDown]
    target_matchers: [alertname=Errors]
    equal: [node]
receivers:
  - { name: chat, ${WEBHOOK} }
  - { name: pager, ${WEBHOOK} }
time_intervals:
  - { name: early, time_intervals: [{ times: [{ start_time: '00:00', end_time: '09:00' }] }] }
`;

const ERRORS = { alertname: 'Errors', node: 'n2', severity: 'critical', team: 'db' };
const FIRINGS = [
  firing({ alertname: 'NodeDown', node: 'n1' }, 5, 40),
  firing({ ...ERRORS, node: 'n1' }, 10, 30),
  firing(ERRORS, 10, 30),
];

const withRoute = (route: string): string => CONFIG.replace('routes:', `routes:\n    - ${route}`);
const withPagerOption = (option: string): string =>
  CONFIG.replace('critical]', `critical], ${option}`);
const withReceiver = (integrations: string): string =>
  CONFIG.replace('receivers:', `receivers:\n  - { name: db, ${integrations} }`);
const SHADOWED = withRoute('{ receiver: chat, matchers: [team=db] }');

/** Both main files default to `CONFIG`. */
function compare({ files, ...rest }: Partial<Comparison>, ...flags: string[]): Promise<CliResult> {
  const both = { old: CONFIG, new: CONFIG, ...files };
  return runCompare({ firings: FIRINGS, ...rest, files: both }, ...flags);
}

describe('lost notifications', () => {
  it.each([
    [
      'a misspelled equal label',
      CONFIG.replace('[node]', '[nod]'),
      'inhibited by inhibit_rules[0] (new.yml:7); neither alert has the equal label "nod" (new.yml:9); source: {alertname="NodeDown", node="n1"}',
    ],
    [
      'a shadowing route',
      SHADOWED,
      'route.routes[0] (new.yml:5) matches first and does not continue',
    ],
    [
      'a misspelled matcher',
      CONFIG.replace('=critical', '=critcal'),
      'route.routes[0] (new.yml:5) does not match severity="critical"; route (new.yml:2) routes it to "chat"',
    ],
    [
      'a new child route',
      withPagerOption('routes: [{ receiver: chat }]'),
      'route.routes[0].routes[0] (new.yml:5) routes it to "chat"',
    ],
    [
      'a time interval',
      withPagerOption('mute_time_intervals: [early]'),
      'muted by mute_time_intervals "early" of route.routes[0] (new.yml:5)',
    ],
    [
      'a longer group_wait',
      withPagerOption('group_wait: 30m'),
      'resolves before the next flush of route.routes[0] (new.yml:5): group_wait 30m, group_interval 5m',
    ],
    [
      'a receiver without integrations',
      CONFIG.replace(`pager, ${WEBHOOK}`, 'pager'),
      'route.routes[0] (new.yml:5) routes it to "pager" (new.yml:12), which has no integrations',
    ],
  ])('exits with 1 and names the line of %s', async (_, changed, reason) => {
    const { code, out } = await compare({ files: { new: changed } });
    expect(out).toContain('pager: Errors, 1 firing\n');
    expect(out).toContain(`{node="n2", severity="critical", team="db"}\n    Reason: ${reason}\n`);
    expect(out).not.toContain('causes no reported');
    expect(code).toBe(1);
  });

  it('applies planned silences, and lists firings that reach nobody first', async () => {
    const silences =
      'silences: [{ name: patching, matchers: [alertname=NodeDown], time_intervals: [early] }]';
    const { out } = await compare({ files: { new: SHADOWED, 'new.extensions': silences } });
    expect(out).toMatch(
      /reaching nobody\n {2}chat: NodeDown.*planned silence "patching".*No longer notified\n {2}pager: Errors.*Newly notified\n {2}chat: Errors/s,
    );
  });

  it.each([
    ['team=db', 0],
    ['team=db,__receiver__=pager', 0],
    ['team=db,__receiver__=chat', 1],
    ['{}', 2],
  ])('with --allow=%s exits with %d', async (matchers, code) => {
    expect(await compare({ files: { new: SHADOWED } }, `--allow=${matchers}`)).toMatchObject({
      code,
    });
  });

  it('follows a renamed receiver, and rejects an unknown one', async () => {
    const files = { new: CONFIG.replaceAll('pager', '值班') };
    expect(await compare({ files })).toMatchObject({
      code: 0,
      out: expect.stringContaining('changes the receiver name sent by webhook_configs[0]'),
    });
    const { out } = await compare({ files }, '--rename=pager=值班');
    expect(out).toContain('No difference');
    expect(out).toContain('\nchat      1              1\n值班      1              1\n');
    expect((await compare({ files }, '--rename=pagr=值班')).err).toContain(
      'no receiver "pagr" in --old',
    );
  });

  it('judges each firing of an alert separately', async () => {
    const { out } = await compare({
      files: { new: withPagerOption('active_time_intervals: [early]') },
      firings: [firing(ERRORS, 10, 30), firing(ERRORS, 70, 80), firing(ERRORS, 90)],
    });
    expect(out).toContain('pager: Errors, 2 firings');
  });

  it('fails for a firing that is now deduplicated with an earlier one', async () => {
    const { code, out } = await compare({
      files: { new: withPagerOption('group_interval: 20m') },
      firings: [firing(ERRORS, 0, 3), firing(ERRORS, 10, 50)],
    });
    expect(out).toContain('Reason: deduplicated');
    expect(code).toBe(1);
  });

  it('does not fail for a flapping alert that loses only a repeat', async () => {
    const { code, out } = await compare({
      files: { old: withPagerOption('repeat_interval: 20m') },
      firings: [firing(ERRORS, 0, 3), firing(ERRORS, 4, 50)],
    });
    expect(out).toContain('No longer repeated for a flapping alert\n  pager: Errors, 1 firing');
    expect(code).toBe(0);
  });
});

describe('timing', () => {
  it('reports the delay of a firing that is deduplicated until the next repeat', async () => {
    const { out } = await compare({
      files: { new: withPagerOption('group_interval: 10m, repeat_interval: 55m') },
      firings: [firing(ERRORS, 0, 3), firing(ERRORS, 7)],
    });
    expect(out).toMatch(/pager: Errors, 1 firing, up to 5\dm later\n.*\n +Reason: deduplicated/);
  });

  it('reports a delay at either edge of the period, not a loss', async () => {
    const { code, out } = await compare({
      files: { new: withPagerOption('group_wait: 10m') },
      firings: [firing(ERRORS, -60, 2), firing(ERRORS, 119)],
    });
    expect(out).toContain('pager: Errors, 1 firing, up to 9m30s later');
    expect(code).toBe(0);
  });

  it.each([
    [undefined, '0 firings'],
    [at(3), '1 firing'],
  ])(
    'resends a resolution, which starts the next flush earlier (pending again: %s)',
    async (pendingAgainAtMs, count) => {
      const { out } = await compare({
        files: { old: undefined, new: withPagerOption('group_wait: 10m, group_interval: 1m') },
        firings: [
          { ...firing({ ...ERRORS, node: 'n1' }, -60, 2), pendingAgainAtMs: at(3) },
          { ...firing(ERRORS, 0.5, 2.5), pendingAgainAtMs },
          firing({ ...ERRORS, node: 'n3' }, 8, 16),
        ],
      });
      expect(out).toContain(`${count} would reach nobody`);
    },
  );

  it('applies a resolution before a flush at the same time', async () => {
    const { out } = await compare({ files: { old: undefined }, firings: [firing(ERRORS, 1, 1.5)] });
    expect(out).toContain('1 firing would reach nobody');
  });

  it.each([
    ['shorter timers', 'group_interval: 3m', 0],
    ['longer timers', 'group_interval: 6m', 1],
    ['shorter timers and a new mute', 'group_interval: 3m, active_time_intervals: [early]', 1],
  ])('judges a short firing that misses its flush after %s', async (_, options, expected) => {
    const { code, out } = await compare({
      files: { new: withPagerOption(options) },
      firings: [firing(ERRORS, 0), firing({ ...ERRORS, node: 'n3' }, 70, 71)],
    });
    expect(out.includes('(these do not fail)\n  pager: 1 firing missed')).toBe(expected === 0);
    expect(code).toBe(expected);
  });

  it('does not report "No difference" for notifications at other times', async () => {
    const { code, out } = await compare(
      { files: { new: withPagerOption('group_wait: 10s') } },
      '--strict',
    );
    expect(out).toContain('but the time or number of notifications differs');
    expect(code).toBe(0);
  });

  it('fails with --strict for much more frequent repeats', async () => {
    const { code, out } = await compare(
      { files: { new: withPagerOption('repeat_interval: 10m') }, firings: [firing(ERRORS, 0)] },
      '--strict',
    );
    expect(out).toMatch(/more often\n {2}pager: Errors.*longest gap 1h59m30s -> 15m;/s);
    expect(code).toBe(1);
  });

  it('counts notifications within the period, and those outside working hours', async () => {
    const { out } = await compare({
      files: { new: withPagerOption('repeat_interval: 29m') },
      firings: [firing(ERRORS, 0)],
    });
    expect(out).toMatch(/^pager +1 -> 4 +1 -> 2$/m);
  });
});

describe('people', () => {
  const EXTENSIONS = `
people: [{ name: alice }, { name: bob }]
contact_methods: [{ name: call, ${WEBHOOK} }]
acknowledge: { link_key_file: /nonexistent/key }
schedules:
  - name: ops
    location: UTC
    rotations: [{ start: '2026-01-05T08:05', every: 1d, members: [alice, bob] }]
receivers:
  - name: pager
    escalation: { schedule: ops, steps: [{ by: call }, { after: 5m, by: call, to: backup }] }
`;
  const compareWith = (changed: string): Promise<CliResult> =>
    compare({ files: { 'old.extensions': EXTENSIONS, 'new.extensions': changed } });

  it('reports the person who is no longer paged', async () => {
    const { code, out } = await compareWith(EXTENSIONS.replaceAll('alice', 'carol'));
    expect(out).toMatch(/pager \(alice by call\): Errors.*notifies only carol \(call\)/s);
    expect(out).toMatch(/^alice +1 -> 0 +1 -> 0 +0 +0$/m);
    expect(out).toMatch(/^bob +0 +0 +1 +1$/m);
    expect(code).toBe(1);
  });

  it('reports a changed field of a person without its value, and fails only with --strict', async () => {
    const old = EXTENSIONS.replace('name: alice', "$&, phone: '+15550100'").replace(
      WEBHOOK,
      "webhook_configs: [{ url: 'http://sms/${person.phone}' }]",
    );
    const files = { 'old.extensions': old, 'new.extensions': old.replace('0100', '0199') };
    const { code, out } = await compare({ files });
    expect(out).toMatch(
      /pager \(alice by call\): 1 firing\n.*\n +Reason: changes webhook_configs\[0].url\n/,
    );
    expect(out).not.toContain('1555');
    const strict = await compare({ files }, '--strict');
    const allowed = await compare({ files }, '--strict', '--allow=__person__=alice');
    expect([code, strict.code, allowed.code]).toEqual([0, 1, 0]);
  });

  it.each([
    ['a named person', 'escalation: { steps: [{ by: call, to: bob }] }', 'pager (bob by call)'],
    [
      'a later step to a receiver',
      'escalation: { steps: [{ by: call, to: bob }, { after: 5m, receiver: chat }] }',
      'chat',
    ],
    ['a follow-up', 'follow_ups: [{ unless: acknowledged, after: 5m, receiver: chat }]', 'chat'],
    ['a member', 'on_call: { schedule: ops, suffix: /call }', 'pager (alice)'],
  ])('compares the destination of %s', async (_, paging, heading) => {
    const old = EXTENSIONS.replace(/escalation:.*/, paging);
    const moved = (text: string): string => text.replaceAll('/url', '/other');
    const { out } = await compare({
      files: { new: moved(CONFIG), 'old.extensions': old, 'new.extensions': moved(old) },
      firings: [firing(ERRORS, 10, 30)],
    });
    expect(out).toContain(`\n  ${heading}: 1 firing\n`);
  });

  it('pages the next member after a handover', async () => {
    const { out } = await compareWith(EXTENSIONS.replace('05T08:05', '04T08:12'));
    expect(out).toMatch(/^alice +1 +1 /m);
    expect(out).toMatch(/^bob +0 -> 1 /m);
  });

  it('lists a lost escalation separately', async () => {
    const { code, out } = await compareWith(EXTENSIONS.replace('5m', '1h'));
    expect(out).toContain('No longer escalated (if nobody acknowledges)\n  pager (bob by call)');
    expect(code).toBe(1);
  });

  it('names a schedule that changes only after the period', async () => {
    const { out } = await compareWith(
      EXTENSIONS.replace('every:', "end: '2026-02-01T00:00', every:"),
    );
    expect(out).toContain('does not test\n  schedule "ops" is new or changed');
  });

  it('generates neither shift notices nor alerts for missing heartbeats', async () => {
    const notices = EXTENSIONS.replace(
      'UTC',
      'UTC\n    notices: [{ name: handover, receiver: chat }]',
    );
    const heartbeat =
      'expected_alerts: [{ name: watchdog, matchers: [alertname=Watchdog], for: 2m }]';
    const inhibited = CONFIG.replace('=NodeDown', '=~"OnCallShift|ExpectedAlertMissing"').replace(
      '[node]',
      '[]',
    );
    const { out, err } = await compare({
      files: {
        old: inhibited,
        new: inhibited,
        'old.extensions': EXTENSIONS,
        'new.extensions': notices + heartbeat,
      },
    });
    expect(err).toBe('');
    expect(out).toContain('These firings would reach the same destinations.');
    expect(out).not.toContain('->');
  });
});

describe('limits of the result', () => {
  const web = withRoute('{ receiver: pager, matchers: [team=web], mute_time_intervals: [early] }');

  it('reports no difference and no change for equal files', async () => {
    const { code, out } = await compare({ files: { old: web, new: web } }, '--format=json');
    expect(JSON.parse(out)).toMatchObject({ firings: 3, findings: [], untestedChanges: [] });
    expect(code).toBe(0);
  });

  it.each([
    ['a new route', { new: web }, 'route.routes[0] (new.yml:5) is new, with matchers {team="web"}'],
    ['a removed route', { old: web }, 'route.routes[0] (old.yml:5) is removed'],
    [
      'a changed time interval',
      { old: web, new: web.replace('09:00', '19:00') },
      'route.routes[0] (new.yml:5) changes mute_time_intervals',
    ],
    [
      'a moved route',
      { old: web, new: web.replace(/(.*team=web.*\n)(.*\n)/, '$2$1') },
      'route.routes[1] (new.yml:6) comes later',
    ],
    [
      'a changed inhibition rule',
      { new: CONFIG.replace('=NodeDown', '=RackDown') },
      'inhibit_rules[0] (new.yml:7) is new or changed',
    ],
    [
      'a misspelled alternative of a matcher',
      {
        old: CONFIG.replace('=critical', '=~critical|page'),
        new: CONFIG.replace('=critical', '=~critical|pgae'),
      },
      'route.routes[0] (new.yml:5) changes matchers {severity=~"critical|page"} -> {severity=~"critical|pgae"}',
    ],
    [
      'a time interval outside the period',
      { new: withPagerOption('mute_time_intervals: [early]').replace('09:00', '07:00') },
      'route.routes[0] (new.yml:5) changes mute_time_intervals',
    ],
    [
      'a misspelled equal label',
      {
        old: CONFIG.replace('[node]', '[node, cluster]'),
        new: CONFIG.replace('[node]', '[node, clutser]'),
      },
      'inhibit_rules[0] (new.yml:7) is new or changed',
    ],
    [
      'a future planned silence',
      {
        'new.extensions':
          "silences: [{ name: move, matchers: [team=db], starts_at: '2026-02-01T00:00:00Z' }]",
      },
      'planned silence "move" is new or changed',
    ],
    [
      'a removed fallback',
      {
        'old.extensions':
          'receivers: [{ name: pager, follow_ups: [{ unless: delivered, after: 1m, receiver: chat }] }]',
      },
      'the escalation or on_call of receiver "pager" is new or changed',
    ],
    [
      'a removed integration',
      { old: withReceiver('pagerduty_configs: [{ routing_key: k }]'), new: withReceiver(WEBHOOK) },
      'receiver "db" loses pagerduty_configs[0]',
    ],
    [
      'a removed inhibition rule',
      {
        old: CONFIG.replace('receivers:', '  - { target_matchers: [a=b], equal: [c] }\nreceivers:'),
      },
      'inhibit_rules[1] (old.yml:10) is removed',
    ],
    [
      'a route label',
      { new: withPagerOption('labels: { channel: ops }') },
      'route.routes[0] (new.yml:5) changes labels',
    ],
  ])('names %s that the recording does not test', async (_, files, text) => {
    expect((await compare({ files })).out).toContain(`does not test\n  ${text}`);
  });

  it('reports only the warnings that the change adds', async () => {
    const old = withRoute('{ receiver: chat, matchers: [a=x.*] }');
    const changed = old.replace('routes:', 'routes:\n    - { receiver: chat, matchers: [b=y.*] }');
    const { out } = await compare({ files: { old, new: changed } }, '--format=json');
    expect(JSON.parse(out)).toMatchObject({
      configWarnings: [expect.stringMatching(/^new.yml:5:.*matcher_suspect/)],
    });
  });

  it('qualifies the verdict with what it does not cover', async () => {
    const { out } = await compare({ files: { new: web }, warnings: ['no response from peer b'] });
    expect(out.split('\n').slice(1, 5)).toEqual([
      'These firings would reach the same destinations.',
      'The recording does not test 1 change.',
      'The recording has 1 warning.',
      '1 firing would reach nobody in either configuration; omit --old to see why.',
    ]);
  });

  it('prints the warnings of the recording, and fails on them with --strict', async () => {
    const warnings = ['no response from peer b'];
    const { code, out } = await compare({ warnings });
    expect(out).toContain('problems with the recording\n  no response from peer b');
    expect([code, (await compare({ warnings }, '--strict')).code]).toEqual([0, 1]);
  });

  it.each([
    ['an invalid configuration', { files: { new: 'route: { receiver: a }' } }, 'new.yml:1'],
    ['a recording without firings', { firings: [] }, 'no firings'],
  ])('exits with 2 for %s', async (_, comparison, message) => {
    expect(await compare(comparison)).toEqual({
      code: 2,
      out: '',
      err: expect.stringContaining(message),
    });
  });
});

describe('Markdown', () => {
  it('keeps labels and receiver names literal', async () => {
    const firings = [firing({ ...ERRORS, alertname: '`@all`\n<b>\x1b[2J' }, 10)];
    const { out } = await compare(
      { files: { new: SHADOWED.replaceAll('chat', 'a|b') }, firings },
      '--format=markdown',
    );
    expect(out).toContain('- `` pager: `@all` <b> [2J, 1 firing ``\n');
    expect(out).toContain('| `a\\|b` | 0 -> 1 | 0 -> 1 |\n');
  });

  it('fits into a pull request comment without dropping a section', async () => {
    const firings = Array.from({ length: 60 }, (_, i) =>
      firing({ ...ERRORS, alertname: `A${i}`, query: 'x'.repeat(2000) }, 10, 11),
    );
    const { out } = await compare({ files: { new: SHADOWED }, firings }, '--format=markdown');
    expect(out).toContain('x…, severity="critical"');
    expect(out.length).toBeLessThan(65_536);
    expect(out).toMatch(/more omitted.*Newly notified.*Not tested/s);
  });
});
