import { EPOCH_MS } from '../engine/machine-clock.ts';
import { groupsByCluster, INCIDENT_ALERT_NAME } from './incidents.ts';
import type { BlackBoxPlan } from './plan.ts';

export const SOURCE_NAME = 'events';
export const HEARTBEAT = { name: 'Watchdog', cluster: 'h0', instance: 'i0' } as const;
export const HEARTBEAT_ID = 'Watchdog/h0/i0';
export const HEARTBEAT_MISSING_ID = 'ExpectedAlertMissing/h0/i0';
export const HEARTBEAT_TIMEOUT_MS = 60_000;

/** Integration 0 is a chat, which gets digests; integration 1 is a webhook, which does not. */
export const TEAM_INTEGRATIONS = ['team/0', 'team/1'] as const;

/** The escalation chain of critical alerts, in order. */
export function escalationIntegrations({ features }: BlackBoxPlan): readonly string[] {
  return features.includes('escalation-steps')
    ? ['ann/call/0', 'ben/call/0']
    : ['phone/0', 'lead/0'];
}

export function configText(
  { settings, features, routeEdit }: BlackBoxPlan,
  isEdited: boolean,
): string {
  const hasSteps = features.includes('escalation-steps');
  const matchers = [
    `alertname="${INCIDENT_ALERT_NAME}"`,
    ...(isEdited && routeEdit?.kind === 'matchers' ? ['severity!="info"'] : []),
  ];
  const groupBy = ['alertname', ...(groupsByCluster(routeEdit, isEdited) ? ['cluster'] : [])];
  const incidents = `\n  - ${JSON.stringify({ matchers, group_by: groupBy })}`;
  return `
route:
  receiver: ${hasSteps ? 'ops' : 'team'}
  group_by: [alertname, cluster]
  group_wait: ${settings.groupWaitMs}ms
  group_interval: ${settings.groupIntervalMs}ms
  repeat_interval: ${settings.repeatIntervalMs}ms
  routes:
  - { receiver: discard, matchers: ['alertname="${HEARTBEAT.name}"'] }${features.includes('incidents') ? incidents : ''}
receivers:
- { name: discard }
- { name: ops, webhook_configs: [{ url: http://ops/0 }] }
- { name: team, webhook_configs: [{ url: http://team/0 }, { url: http://team/1 }] }
- { name: phone, webhook_configs: [{ url: http://phone/0 }] }
- { name: lead, webhook_configs: [{ url: http://lead/0 }] }`;
}

/** The extensions file before or after the rollout, as JSON, which is valid YAML. */
export function extensionsText(
  plan: BlackBoxPlan,
  isRolledOut: boolean,
  escalationSpeedup: number,
): string {
  const heartbeat = {
    name: 'prometheus',
    matchers: [`alertname="${HEARTBEAT.name}"`],
    group_by: ['cluster'],
    for: `${HEARTBEAT_TIMEOUT_MS}ms`,
    labels: { instance: HEARTBEAT.instance, severity: 'warning' },
  };
  const silences = plan.plannedSilences.flatMap(({ name, cluster, fromMs, toMs, change }, i) =>
    change === (isRolledOut ? 'removed' : 'added')
      ? []
      : {
          name: `maintenance-${i}`,
          matchers: [`alertname="${name}"`, `cluster="${cluster}"`],
          starts_at: new Date(EPOCH_MS + fromMs).toISOString(),
          ends_at: new Date(EPOCH_MS + toMs).toISOString(),
        },
  );
  return JSON.stringify({
    sources: [{ name: SOURCE_NAME, kind: 'alertmanager' }],
    expected_alerts: plan.features.includes('heartbeats') ? [heartbeat] : [],
    silences,
    ...escalationKeys(plan, escalationSpeedup),
  });
}

function escalationKeys({ settings, features }: BlackBoxPlan, speedup: number): object {
  if (settings.escalateAfterMs === undefined) return {};
  const step = {
    after: `${settings.escalateAfterMs / speedup}ms`,
    matchers: ['severity="critical"'],
  };
  if (!features.includes('escalation-steps')) {
    const escalate = (name: string, receiver: string) => ({
      name,
      follow_ups: [{ ...step, unless: 'acknowledged', receiver }],
    });
    return { receivers: [escalate('team', 'phone'), escalate('phone', 'lead')] };
  }
  const rotation = { start: '2025-12-31T09:00', every: '1w', members: ['ann', 'ben'] };
  const steps = [
    { receiver: 'team' },
    { ...step, by: 'call' },
    { after: step.after, by: 'call', to: 'backup' },
  ];
  return {
    people: rotation.members.map((name) => ({ name })),
    contact_methods: [{ name: 'call', webhook_configs: [{ url: 'http://call/0' }] }],
    schedules: [{ name: 'ops', location: 'UTC', rotations: [rotation] }],
    receivers: [{ name: 'ops', escalation: { schedule: 'ops', steps } }],
  };
}
