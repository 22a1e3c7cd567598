import { EPOCH_MS } from './engine/machine-clock.ts';
import type { Interval } from './intervals.ts';
import { INHIBITING_ALERT_NAME, METRIC_ALERT_NAME } from './plan/alerts.ts';
import { groupsByCluster, INCIDENT_ALERT_NAME } from './plan/incidents.ts';
import type { Edit, Plan, Settings } from './plan/plan.ts';

export const SOURCE_NAME = 'events';
export const HEARTBEAT_ID = 'Watchdog/h0/i0';
export const HEARTBEAT_MISSING_ID = 'ExpectedAlertMissing/h0/i0';
export const HEARTBEAT_TIMEOUT_MS = 60_000;
export const CALL_INTERVAL_MS = 10_000;

/**
 * Integration 0 is a chat, which gets digests; integration 1 is a webhook or an email address, which does not. They keep their
 * names when an edit moves them.
 */
const TEAM_INTEGRATIONS = ['team/0', 'team/1'] as const;
export const EMAIL_INTEGRATION = TEAM_INTEGRATIONS[1];
/** The webhook that a `prepend` edit adds. */
export const ADDED_INTEGRATION = 'team/2';
/** The receiver of the routes with `continue` has no escalation. Its first integration can be an SMS gateway. */
const AUDIT_INTEGRATION = 'audit/0';
const SMS_SIBLING = 'audit/1';

/** The SMS recipe of `http-receiver.md`. */
export const SMS_RECIPE = { minIntervalMs: 30_000, smsSendsResolved: true } as const;

type Configured = Pick<Plan, 'settings'>;

/** The integrations that the routing tree selects for an alert, or without `id` for any. */
export function routedIntegrations({ settings }: Configured, id = ''): readonly string[] {
  const isAudited = settings.continues === true && !id.startsWith(`${INCIDENT_ALERT_NAME}/`);
  if (!isAudited) return TEAM_INTEGRATIONS;
  return [
    ...TEAM_INTEGRATIONS,
    AUDIT_INTEGRATION,
    ...(settings.smsHasSibling ? [SMS_SIBLING] : []),
  ];
}

export function isAudit(integration: string): boolean {
  return integration.startsWith('audit/');
}

export function integrationsOf(plan: Configured): readonly string[] {
  return [...routedIntegrations(plan), ...escalationIntegrations(plan)];
}

/** The escalation chain of critical alerts, in order. */
export function escalationIntegrations({
  settings: { escalation },
}: Configured): readonly string[] {
  if (escalation === undefined) return [];
  return escalation.by === 'follow-ups' ? ['phone/0', 'lead/0'] : ['ann/call/0', 'ben/call/0'];
}

/** Whether the team is the first of `escalation.steps`, instead of the route's receiver. */
export function hasSteps({ settings: { escalation } }: Configured): boolean {
  return escalation !== undefined && escalation.by !== 'follow-ups';
}

/** Whether the integration places calls whose outcome the provider reports. */
export function isPhone(plan: Plan, integration: string): boolean {
  return (
    plan.settings.escalation?.by === 'calls' && escalationIntegrations(plan).includes(integration)
  );
}

export function isEmail({ settings }: Configured, integration: string): boolean {
  return integration === EMAIL_INTEGRATION && settings.mailServer !== undefined;
}

/** Only a chat or a phone gets digests. */
export function getsDigests(integration: string): boolean {
  return integration.endsWith('/0');
}

export function editsMessages({ settings }: Configured, integration: string): boolean {
  return integration === TEAM_INTEGRATIONS[0] && settings.editsMessages === true;
}

/** The `min_interval` of an integration that sends messages, or 0. */
export function minIntervalMs({ settings }: Configured, integration: string | undefined): number {
  return integration === AUDIT_INTEGRATION ? (settings.minIntervalMs ?? 0) : 0;
}

export function sendsResolved(plan: Plan, integration: string): boolean {
  if (minIntervalMs(plan, integration) > 0) return plan.settings.smsSendsResolved === true;
  return (
    !isPhone(plan, integration) &&
    !(integration === 'team/1' && plan.settings.omitsResolved === true)
  );
}

/** Whether `send_resolved` is false only by default, so that an alert that ends undelivered is sent once, as resolved. */
export function reportsMissed(plan: Plan, integration: string): boolean {
  return (
    plan.settings.leavesResolvedUnset === true &&
    integration === TEAM_INTEGRATIONS[1] &&
    !sendsResolved(plan, integration)
  );
}

/** The time interval and `repeat_interval` of an integration's own step, if it has them. */
export function stepOptionsOf(
  plan: Plan,
  integration: string,
): Pick<Settings, 'stepMuteInterval' | 'stepRepeatMs'> {
  return hasSteps(plan) && integration === escalationIntegrations(plan)[0] ? plan.settings : {};
}

export function repeatIntervalMs(plan: Plan, integration: string): number {
  return stepOptionsOf(plan, integration).stepRepeatMs ?? plan.settings.repeatIntervalMs;
}

/** Whether the integration has `mute_action: send_resolved_when_muted`, which needs `send_resolved`. */
export function resolvesWhenMuted(plan: Plan, integration: string): boolean {
  return (
    plan.settings.resolvesWhenMuted === true &&
    integration.startsWith('team/') &&
    sendsResolved(plan, integration)
  );
}

/** The main file with the edits that `has` accepts, as JSON, which is valid YAML. */
export function configText(plan: Plan, has: (edit: Edit) => boolean): string {
  const { settings, routeEdit, receiverEdit } = plan;
  const isEdited = routeEdit !== undefined && has(routeEdit);
  const incidents = {
    matchers: [
      `alertname="${INCIDENT_ALERT_NAME}"`,
      ...(isEdited && routeEdit.kind === 'matchers' ? ['severity!="info"'] : []),
    ],
    group_by: ['alertname', ...(groupsByCluster(routeEdit, isEdited) ? ['cluster'] : [])],
  };
  const metrics = {
    matchers: [`alertname="${METRIC_ALERT_NAME}"`],
    mute_time_intervals: ['quiet'],
  };
  const others = settings.muteInterval ? [metrics] : [];
  const audited = [...others, {}].flatMap((route) => [
    { ...route, receiver: 'audit', continue: true },
    route,
  ]);
  return JSON.stringify({
    route: {
      receiver: hasSteps(plan) ? 'ops' : 'team',
      group_by: ['alertname', 'cluster'],
      group_wait: `${settings.groupWaitMs}ms`,
      group_interval: `${settings.groupIntervalMs}ms`,
      repeat_interval: `${settings.repeatIntervalMs}ms`,
      routes: [
        { receiver: 'discard', matchers: ['alertname="Watchdog"'] },
        incidents,
        ...(settings.continues ? audited : others),
      ],
    },
    time_intervals: [
      ...timeIntervals('quiet', settings.muteInterval),
      ...timeIntervals('off-duty', settings.stepMuteInterval),
    ],
    inhibit_rules: [
      {
        source_matchers: [`alertname="${INHIBITING_ALERT_NAME}"`],
        target_matchers: metrics.matchers,
        equal: ['cluster'],
      },
    ],
    receivers: [
      { name: 'discard' },
      {
        name: 'team',
        ...teamLists(plan, receiverEdit && has(receiverEdit) ? receiverEdit : undefined),
      },
      ...['ops', 'phone', 'lead', 'audit'].map((name) => ({
        name,
        webhook_configs: minIntervalMs(plan, `${name}/0`) > 0 ? [] : [webhookOf(plan, `${name}/0`)],
      })),
    ],
  });
}

function webhookOf(plan: Plan, integration: string): object {
  return { url: `http://${integration}`, send_resolved: sendsResolved(plan, integration) };
}

function teamLists(plan: Plan, edit: Plan['receiverEdit']): object {
  const original = TEAM_INTEGRATIONS.filter((each) => !isEmail(plan, each));
  const edited = { swap: original.toReversed(), prepend: [ADDED_INTEGRATION, ...original] };
  const listed = edit === undefined ? original : edited[edit.kind];
  const resolved = (integration: string): object =>
    reportsMissed(plan, integration) ? {} : { send_resolved: sendsResolved(plan, integration) };
  if (reportsMissed(plan, TEAM_INTEGRATIONS[1]) && plan.settings.mailServer === undefined)
    return {
      slack_configs: listed.map((each) => ({ api_url: `http://${each}`, ...resolved(each) })),
    };
  const email = {
    to: 'team@example.org',
    from: 'tocsin@example.org',
    smarthost: 'mail.example.org:25',
    require_tls: false,
    ...resolved(EMAIL_INTEGRATION),
  };
  return {
    webhook_configs: listed.map((each) => webhookOf(plan, each)),
    ...(plan.settings.mailServer && { email_configs: [email] }),
  };
}

function timeIntervals(name: string, interval: Interval | undefined): object[] {
  if (interval === undefined) return [];
  const [start_time, end_time] = interval.map((ms) => timestampOf(ms).slice(11, 16));
  return [{ name, time_intervals: [{ times: [{ start_time, end_time }] }] }];
}

/** The extensions file before or after the rollout. */
export function extensionsText(plan: Plan, isRolledOut: boolean): string {
  const heartbeat = {
    name: 'prometheus',
    matchers: ['alertname="Watchdog"'],
    group_by: ['cluster'],
    for: `${HEARTBEAT_TIMEOUT_MS}ms`,
    labels: { instance: 'i0', severity: 'critical' },
  };
  const silences = plan.plannedSilences.flatMap(({ group, during, change }, i) => {
    if (change === (isRolledOut ? 'removed' : 'added')) return [];
    const [name, cluster] = group.split('/');
    const [starts_at, ends_at] = during.map(timestampOf);
    const matchers = [`alertname="${name}"`, `cluster="${cluster}"`];
    return { name: `maintenance-${i}`, matchers, starts_at, ends_at };
  });
  const escalation = escalationKeys(plan);
  const { keepFiringMs } = plan.settings;
  return JSON.stringify({
    sources: [{ name: SOURCE_NAME, kind: 'alertmanager' }],
    expected_alerts: plan.heartbeatOutages.length > 0 ? [heartbeat] : [],
    ...(keepFiringMs !== undefined && {
      keep_firing: [{ matchers: ['alertname!="Watchdog"'], for: `${keepFiringMs}ms` }],
    }),
    silences,
    ...escalation,
    receivers: [...escalation.receivers, ...smsReceivers(plan)],
  });
}

function smsReceivers(plan: Plan): object[] {
  const intervalMs = minIntervalMs(plan, AUDIT_INTEGRATION);
  const sms = {
    url: 'http://sms.example.org/',
    send_resolved: sendsResolved(plan, AUDIT_INTEGRATION),
    min_interval: `${intervalMs}ms`,
  };
  const siblings = plan.settings.smsHasSibling ? [{ url: `http://${SMS_SIBLING}` }] : [];
  return intervalMs > 0 ? [{ name: 'audit', http_configs: [sms, ...siblings] }] : [];
}

function escalationKeys({ settings }: Plan): Record<string, unknown> & { receivers: object[] } {
  const { escalation, stepMuteInterval, stepRepeatMs } = settings;
  const team = {
    name: 'team',
    ...(settings.resolvesWhenMuted && { mute_action: 'send_resolved_when_muted' }),
  };
  if (escalation === undefined) return { receivers: [team] };
  const step = { after: `${escalation.afterMs}ms`, matchers: ['severity="critical"'] };
  if (escalation.by === 'follow-ups') {
    const to = (receiver: string) => ({
      follow_ups: [{ ...step, unless: 'acknowledged', receiver }],
    });
    return {
      receivers: [
        { ...team, ...to('phone') },
        { name: 'phone', ...to('lead') },
      ],
    };
  }
  const rotation = { start: '2025-12-31T09:00', every: '1w', members: ['ann', 'ben'] };
  const steps = [
    { receiver: 'team' },
    {
      ...step,
      by: 'call',
      ...(stepMuteInterval && { mute_time_intervals: ['off-duty'] }),
      ...(stepRepeatMs !== undefined && { repeat_interval: `${stepRepeatMs}ms` }),
    },
    { after: step.after, by: 'call', to: 'backup' },
  ];
  const call = {
    url: 'http://provider.example.org/calls',
    form: { To: '${person.phone}', Twiml: '{{ .TwiML }}', StatusCallback: '{{ .StatusURL }}' },
    send_resolved: false,
    min_interval: `${CALL_INTERVAL_MS}ms`,
  };
  const method =
    escalation.by === 'calls'
      ? { http_configs: [call] }
      : { webhook_configs: [{ url: 'http://call/0' }] };
  return {
    ...(escalation.by === 'calls' && { acknowledge: { link_key_file: 'link.key' } }),
    people: rotation.members.map((name, i) => ({ name, phone: `+1555555010${i}` })),
    contact_methods: [{ name: 'call', ...method }],
    schedules: [{ name: 'ops', location: 'UTC', rotations: [rotation] }],
    receivers: [team, { name: 'ops', escalation: { schedule: 'ops', steps } }],
  };
}

function timestampOf(virtualMs: number): string {
  return new Date(EPOCH_MS + virtualMs).toISOString();
}
