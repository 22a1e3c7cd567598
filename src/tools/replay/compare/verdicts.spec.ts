import { describe, expect, it } from '@jest/globals';
import type { Replayer } from '../replayer.ts';
import type { CliResult } from '../../../cli/testing/run-cli.ts';
import { play } from './play.ts';
import type { Playback } from './playback.ts';
import { replay } from './replay.ts';
import { runCompare, suggestedFlags } from './testing/compare.ts';
import { STACK_CONFIG, STACK_EXTENSIONS, STACK_FIRINGS } from './testing/kube-prometheus-stack.ts';

type Replacement = readonly [from: string | RegExp, to: string];

type Files = Readonly<Record<string, string>>;

function replaced(original: string, replacements: readonly Replacement[]): string {
  return replacements.reduce((text, [from, to]) => {
    const edited = text.replace(from, to);
    if (edited === text) throw new Error(`the configuration lacks ${String(from)}`);
    return edited;
  }, original);
}

function edit(...replacements: readonly Replacement[]): Files {
  return { old: STACK_CONFIG, new: replaced(STACK_CONFIG, replacements) };
}

function editExtensions(...replacements: readonly Replacement[]): Files {
  const changed = replaced(STACK_EXTENSIONS, replacements);
  return { ...edit(), 'old.extensions': STACK_EXTENSIONS, 'new.extensions': changed };
}

const firstRoute = (route: string): Replacement => ['  routes:\n', `  routes:\n    - ${route}\n`];
const pagerOption = (option: string): Replacement => ['continue: true', `$&\n      ${option}`];
const receiver = (text: string): Replacement => ['receivers:\n', `$&  - ${text}\n`];

/** By whether the old configuration has an extensions file. */
const baselines = new Map<boolean, Promise<Playback>>();

/** Plays the old configuration, which comes first, only once for all cases. */
const replayer: Replayer = (request) => {
  let plays = 0;
  return replay(request, (...args) => {
    if (plays++ > 0) return play(...args);
    const hasExtensions = request.old?.extensions !== undefined;
    const baseline = baselines.get(hasExtensions) ?? play(...args);
    baselines.set(hasExtensions, baseline);
    return baseline;
  });
};

async function compare(files: Files, ...flags: string[]): Promise<CliResult> {
  const result = await runCompare(
    { files, firings: STACK_FIRINGS, replayer },
    '--strict',
    ...flags,
  );
  expect(result.out + result.err).not.toContain('s3cr3t');
  return result;
}

/** The last column is what the report must name. */
const MISTAKES: readonly (readonly [string, Files, RegExp])[] = [
  [
    'a misspelled severity',
    edit(['[severity = critical]\n      repeat', '[severity = critcal]\n      repeat']),
    /pager: PaymentErrors.*does not match severity="critical"/s,
  ],
  [
    'a forgotten continue',
    edit(['      continue: true\n', '']),
    /database: KubePersistentVolumeFillingUp.*does not continue/s,
  ],
  [
    'a team route above the pager',
    edit(firstRoute('{ receiver: payments, matchers: [namespace = payments] }')),
    /pager: PaymentErrors.*matches first/s,
  ],
  [
    'a copy of all alerts that disables the default receiver',
    edit(firstRoute('{ receiver: security, continue: true }')),
    /No longer notified\n.*slack: TargetDown/s,
  ],
  [
    'repeat_interval in minutes instead of hours',
    edit(['12h', '12m']),
    /repeat_interval 12h -> 12m/,
  ],
  ['a catch-all route at the top', edit(firstRoute('{ receiver: slack }')), /route is unreachable/],
  [
    'a pattern after =',
    edit(['=~ postgres|redis', '= postgres|redis']),
    /database: RedisMemoryHigh.*matcher_suspect/s,
  ],
  [
    'a pattern with spaces',
    edit(['=~ postgres|redis', '=~ "postgres | redis"']),
    /does not match namespace="redis"/,
  ],
  [
    'a misspelled matcher of alerts that did not fire',
    edit(['= falco', '= flaco']),
    /route.routes\[5\].*flaco/,
  ],
  [
    'the null receiver as the default',
    edit(['receiver: slack', "receiver: 'null'"]),
    /slack: TargetDown.*routes it to "null"/s,
  ],
  [
    'muting a noisy alert too broadly',
    edit(firstRoute(`{ receiver: 'null', matchers: [alertname =~ Kube.*] }`)),
    /pager: KubeAPIErrorBudgetBurn/,
  ],
  [
    'warnings that page',
    edit(['[severity = critical]\n      repeat', '[severity != info]\n      repeat']),
    /Newly paged\n.*pager: TargetDown/s,
  ],
  [
    'a misspelled equal label',
    edit(['[namespace, alertname]', '[namespace, alert_name]']),
    /neither alert has the equal label "alert_name"/,
  ],
  [
    'an inhibition rule without equal',
    edit(['    equal: [namespace, alertname]\n', '']),
    /TargetDown.*inhibited by inhibit_rules\[0\]/s,
  ],
  [
    'a deleted inhibition rule',
    edit([/ {2}- source_matchers: \[alertname = InfoInhibitor]\n.*\n.*\n/, '']),
    /Newly notified\n +slack: CPUThrottlingHigh/,
  ],
  [
    'a pager that is muted at night',
    edit(pagerOption('mute_time_intervals: [night]')),
    /muted by mute_time_intervals "night"/,
  ],
  [
    'a pager that is muted on weekends',
    edit(pagerOption('mute_time_intervals: [weekend]')),
    /route.routes\[2\].*mute_time_intervals/,
  ],
  [
    'active instead of mute intervals',
    edit(pagerOption('active_time_intervals: [weekend]')),
    /muted by active_time_intervals/,
  ],
  [
    'group_wait in minutes instead of seconds',
    edit(['group_wait: 30s', 'group_wait: 30m']),
    /over five minutes later.*group_wait 30m/s,
  ],
  ['pages that wait for five minutes', edit(pagerOption('group_wait: 5m')), /group_wait 30s -> 5m/],
  [
    'a group_interval of an hour',
    edit(['group_interval: 5m', 'group_interval: 1h']),
    /group_interval 1h/,
  ],
  ['repeat_interval in days instead of hours', edit(['12h', '12d']), /repeat_interval 12h -> 12d/],
  [
    'repeat_interval in seconds instead of minutes',
    edit(['repeat_interval: 30m', 'repeat_interval: 30s']),
    /repeat_below_group_interval/,
  ],
  [
    'pages that no longer repeat',
    edit(['      repeat_interval: 30m\n', '']),
    /less often\n +pager: KubeAPIErrorBudgetBurn/,
  ],
  [
    'a misspelled group_by label',
    edit(['group_by: [namespace]', 'group_by: [namespace, alert_name]']),
    /group_by.*"alert_name"/,
  ],
  [
    'group_interval in seconds instead of minutes',
    edit(['group_interval: 5m', 'group_interval: 5s']),
    /group_interval 5m -> 5s/,
  ],
  [
    'grouping by all labels',
    edit(pagerOption("group_by: ['...']")),
    /group_by \[namespace] -> \[...]/,
  ],
  [
    'a swap of routes that match the same alerts',
    edit([/( {4}- receiver: pager\n.*\n.*\n.*\n)([^]*falco]\n)/, '$2$1']),
    /pager: PaymentErrors.*matches first/s,
  ],
  [
    'a copied integration with the same channel',
    edit(["- { channel: '#incidents' }", '$&\n      $&']),
    /slack_configs\[1] is added, with the address of another entry/,
  ],
  [
    'a template path that does not exist',
    edit(['route:', 'templates: [/nonexistent/*.tmpl]\n$&']),
    /"\/nonexistent\/\*.tmpl", which matches no file/,
  ],
  [
    'a Watchdog without its timers',
    edit(['      group_interval: 1m\n      repeat_interval: 2m\n', '']),
    /less often\n +heartbeat: Watchdog/,
  ],
  [
    'a Watchdog that is muted after nine',
    edit(['repeat_interval: 2m', '$&\n      active_time_intervals: [night]']),
    /less often\n +heartbeat: Watchdog.*active_time_intervals/s,
  ],
  [
    "the chart's null receiver for the Watchdog",
    edit(['receiver: heartbeat', "receiver: 'null'"]),
    /reaching nobody\n +heartbeat: Watchdog/,
  ],
  [
    'a removed PagerDuty integration',
    edit([/ +pagerduty_configs:\n.*\n/, '']),
    /No longer notified\n +pager: .*pagerduty_configs\[0\]/s,
  ],
  [
    'a removed email recipient',
    edit(['ann@example.org, ', '']),
    /No longer notified\n +database: .*recipient 1 of email_configs\[0\].to/s,
  ],
  [
    'a removed Opsgenie responder',
    edit([', { type: team, name: billing }', '']),
    /No longer notified\n +payments: .*recipient 2 of opsgenie_configs\[0\].responders/s,
  ],
  [
    'a misspelled email address',
    edit(['bob@example.org', 'bob@exmaple.org']),
    /database: .*email_configs\[0\].to/s,
  ],
  [
    'the routing key of staging',
    edit(['s3cr3t-pagerduty', 's3cr3t-staging']),
    /pager: .*pagerduty_configs\[0\].routing_key/s,
  ],
  [
    'a variable that is not expanded',
    edit(['s3cr3t-pagerduty', "'${PAGERDUTY_KEY}'"]),
    /variable_not_expanded/,
  ],
  [
    'incidents that no longer resolve',
    edit(['s3cr3t-pagerduty', '$&, send_resolved: false']),
    /pagerduty_configs\[0\].send_resolved/,
  ],
  [
    'a misspelled channel',
    edit(['#incidents', '#incident']),
    /pager: .*slack_configs\[0\].channel/s,
  ],
  [
    'a misspelled channel of alerts that did not fire',
    edit(['#security', '#secuirty']),
    /"security".*slack_configs\[0\].channel/,
  ],
  [
    "another workspace's global Slack URL",
    edit(['T0/B0/s3cr3t', 'T1/B1/s3cr3t']),
    /slack_configs\[0\].api_url/,
  ],
  ['the wrong global SMTP port', edit([':587', ':578']), /email_configs\[0\].smarthost/],
  [
    'a truncated heartbeat URL',
    edit(['s3cr3t-ping', 's3cr3t-p']),
    /heartbeat: .*webhook_configs\[0\].url/s,
  ],
  [
    'the wrong secret file',
    edit(['opsgenie/key', 'opsgenie/api-key']),
    /opsgenie_configs\[0\].api_key_file/,
  ],
  [
    'a dropped authentication header',
    edit([/ +http_headers:.*\n/, '']),
    /webhook_configs\[0\].http_config/,
  ],
  [
    'a call of an undefined template',
    edit(['.CommonLabels.alertname', 'template "slack.title" .']),
    /template_may_fail/,
  ],
  [
    'resolve_timeout in seconds instead of minutes',
    edit(['resolve_timeout: 5m', 'resolve_timeout: 5s']),
    /resolve_timeout 5m -> 5s/,
  ],
  [
    'a rotation in the wrong order',
    editExtensions(['[ann, bob]', '[bob, ann]']),
    /database \(ann by sms\).*notifies bob \(sms\) first/s,
  ],
  [
    'a removed heartbeat',
    editExtensions([/expected_alerts:\n.*\n/, '']),
    /expected alert "prometheus" is removed/,
  ],
  [
    'a heartbeat timeout in hours instead of minutes',
    editExtensions(['for: 5m', 'for: 5h']),
    /expected alert "prometheus" is new or changed/,
  ],
  [
    'the wrong token of a source',
    editExtensions(['s3cr3t-grafana', 's3cr3t-staging']),
    /source "grafana" is new or changed/,
  ],
  [
    'a misspelled severity of a source',
    editExtensions(['critical', 'critcal']),
    /source "builds" is new or changed/,
  ],
  [
    'a removed shift notice',
    editExtensions([/ +notices:.*\n/, '']),
    /schedule "dba", notice "reminder" is removed/,
  ],
];

/** The last column is the exit code with `--strict`, which is 1 if replay cannot know that the edit is harmless. */
const HARMLESS: readonly (readonly [string, Files, 0 | 1])[] = [
  [
    'comments and other notation',
    edit(['route:', '# Owned by SRE.\nroute:'], ['12h', '720m'], ['= payments', '="payments"']),
    0,
  ],
  [
    'other spellings of matchers',
    edit(
      ['matchers: [namespace =~ postgres|redis]', 'match_re: { namespace: (redis|postgres) }'],
      ['matchers: [namespace = falco]', 'matchers: [namespace =~ ^falco$, pod =~ .*]'],
      [
        'target_matchers: [severity =~ warning|info]',
        'target_match_re: { severity: info|warning }',
      ],
    ),
    0,
  ],
  ['compact messages', editExtensions(['people:', 'compact: true\npeople:']), 0],
  [
    'a swap of routes that exclude each other',
    edit([/( {4}- receiver: database\n.*\n)([^]*falco]\n)/, '$2$1']),
    0,
  ],
  [
    'a swap of routes that match no common alert of the recording',
    edit([/( {4}- receiver: 'null'\n.*\n)( {4}- receiver: pager\n.*\n.*\n.*\n)/, '$2$1']),
    1,
  ],
  ['a shorter group_wait', edit(['group_wait: 30s', 'group_wait: 10s']), 0],
  ['a shorter group_interval', edit(['group_interval: 5m', 'group_interval: 3m']), 0],
  ['a shorter repeat_interval', edit(['12h', '4h']), 0],
  ['finer grouping', edit(['group_by: [namespace]', 'group_by: [namespace, alertname]']), 0],
  ['a renamed receiver', edit([/(receiver|name): pager$/gm, '$1: on-call']), 0],
  ['an added email recipient', edit(['bob@example.org', '$&, eve@example.org']), 0],
  [
    'reordered recipients with a display name',
    edit(['ann@example.org, bob@example.org', 'Bob <bob@example.org>,ann@example.org']),
    0,
  ],
  [
    'an integration added before another',
    edit(["- { channel: '#incidents' }", "- { channel: '#status' }\n      $&"]),
    0,
  ],
  ['a new Slack title', edit(['{{ .CommonLabels.alertname }}', '[{{ .Status }}] $&']), 0],
  ['a default that is spelled out', edit(['s3cr3t-pagerduty', '$&, send_resolved: true']), 0],
  [
    'a global setting moved to its receiver',
    edit([/ +smtp_from.*\n/, ''], ["bob@example.org'", '$&, from: alerts@example.org']),
    0,
  ],
  [
    'a copy of critical alerts to an archive',
    edit(
      firstRoute('{ receiver: archive, matchers: [severity = critical], continue: true }'),
      receiver("{ name: archive, webhook_configs: [{ url: 'http://archive/' }] }"),
    ),
    0,
  ],
  [
    'an unused receiver',
    edit(receiver("{ name: search, slack_configs: [{ channel: '#search' }] }")),
    0,
  ],
  [
    'a receiver that is split in two',
    edit(
      [/ +slack_configs:\n.*#incidents.*\n/, '  - name: incidents\n$&'],
      firstRoute(
        '{ receiver: incidents, matchers: [severity = critical], repeat_interval: 30m, continue: true }',
      ),
    ),
    1,
  ],
  ['a renamed webhook receiver', edit([/(receiver|name): heartbeat/g, '$1: dead-mans-switch']), 1],
  [
    'a route for a new team',
    edit(['receivers:', '    - { receiver: slack, matchers: [namespace = search] }\n$&']),
    1,
  ],
  [
    'a key moved to a file',
    edit(['routing_key: s3cr3t-pagerduty', 'routing_key_file: /etc/pagerduty']),
    1,
  ],
  ['a rotated password', edit(['s3cr3t-smtp', 's3cr3t-rotated']), 1],
  ['a longer resolve_timeout', edit(['resolve_timeout: 5m', 'resolve_timeout: 10m']), 0],
  [
    'other notation in the extensions file',
    editExtensions(
      ['for: 5m', 'for: 300s'],
      ['alertname = Watchdog', 'alertname =~ Watchdog'],
      ['alertname: BuildFailed, severity: critical', 'severity: critical, alertname: BuildFailed'],
    ),
    0,
  ],
  ['a renamed contact method', editExtensions([/(name|by): sms/g, '$1: text']), 1],
  ['a renamed person', editExtensions([/\bann\b/g, 'anna']), 1],
];

describe('edits of a kube-prometheus-stack configuration, with --strict', () => {
  it('finds no difference in a copy from another directory', async () => {
    const { code, out } = await compare(edit());
    expect(out).toContain('\nNo difference');
    expect(code).toBe(0);
  });

  it.each(MISTAKES)('fails for %s, and names it', async (_, changed, name) => {
    const { code, out } = await compare(changed);
    expect(out).toMatch(name);
    expect(out).not.toContain('No difference');
    expect(code).toBe(1);
  });

  it.each(HARMLESS)(
    'passes %s, or names the flags that accept it',
    async (_, changed, expected) => {
      const result = await compare(changed);
      expect(result.out).not.toMatch(/no longer/i);
      expect(result).toMatchObject({ code: expected });
      const accepted = expected === 0 ? result : await compare(changed, ...suggestedFlags(result));
      expect(accepted).toMatchObject({ code: 0 });
    },
  );

  it.each(['text', 'markdown', 'json'])('prints no changed secret as %s', async (format) => {
    const { out } = await compare(
      edit([/s3cr3t-\w+/g, '$&#s3cr3t'], ['#s3cr3t@', 's3cr3t@']),
      `--format=${format}`,
    );
    for (const key of ['api_url', 'auth_password', 'routing_key', 'http_config', 'url_fragment'])
      expect(out).toContain(key);
  });

  it('prints no secret from an invalid configuration', async () => {
    const { code, err } = await compare(
      edit(['https://hooks', 'htps://hooks'], ['routing_key: ', '']),
    );
    expect(err).toContain('new.yml:3');
    expect(code).toBe(2);
  });
});
