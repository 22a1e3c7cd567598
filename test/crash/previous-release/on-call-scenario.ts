import { getJson } from '../../support/http.ts';
import type { Delivery } from '../../support/webhook-sink.ts';
import { groupsOf } from './groups.ts';
import { commonSnapshotOf, listFields, LONG, type Scenario, scheduleFields } from './scenario.ts';

/** In the future, because PostgreSQL deletes expired records by its own clock, which a test cannot set. */
export const RECORDING_START = '2099-01-05T12:00:00Z';

export const ALERT_NAMES = ['Acknowledged', 'Escalating', 'Requested', 'Linked', 'Answered'];

/** Each alert name is a separate group. */
export function alertNamed(alertname: string, labels: object = {}): object {
  return {
    labels: { alertname, cluster: '华东-1', ...labels },
    startsAt: RECORDING_START,
    endsAt: '2100-01-01T00:00:00Z',
  };
}

/** The scenario of release 4c4b4514. Dave covers Alice's absence, and Bob is the backup. */
export const ON_CALL_SCENARIO: Scenario = {
  alerts: ALERT_NAMES.map((name) => alertNamed(name)),

  config: (sinkOrigin) => `
route:
  receiver: chat
  group_by: [alertname]
  group_wait: 1s
  group_interval: 2s
  repeat_interval: ${LONG}
  routes: [{ receiver: ops, continue: true }, { receiver: chat }]
receivers:
  - { name: ops, webhook_configs: [{ url: '${sinkOrigin}/ops' }] }
  # The announcement log is keyed by the URL, so the sink acts as a proxy, whose port may change.
  - name: chat
    discord_configs: [{ webhook_url: 'http://chat.invalid/chat', http_config: { proxy_url: '${sinkOrigin}' } }]
`,

  extensions: (sinkOrigin) => `
acknowledge: { link_key_file: link.key, announce_to: [chat] }
people: [{ name: alice }, { name: bob }, { name: carol }, { name: dave }]
contact_methods:
  - { name: push, webhook_configs: [{ url: '${sinkOrigin}/\${person.name}/push' }] }
  - name: call
    http_configs:
      - url: '${sinkOrigin}/\${person.name}/call'
        message: '{{ .GroupLabels.alertname }}'
        json: { alertname: '{{ .Text }}', answerUrl: '{{ .AnswerURL }}' }
schedules:
  - name: ops
    location: UTC
    rotations: [{ start: '2099-01-05T09:00', every: 1w, members: [alice, bob] }]
    substitutes: [dave]
    calendar: true
    page_labels: { cluster: 华东-1 }
    notices:
      - { name: handover, receiver: chat }
      - { name: check, before: 8d, by: push, confirm: { within: 30m, otherwise: chat } }
receivers:
  - name: ops
    escalation:
      schedule: ops
      steps:
        - { by: push }
        - { after: 1s, by: call }
        - { after: 1h, by: call, to: backup }
        - { after: 1h, by: call, to: carol }
`,

  async snapshotOf(url) {
    return {
      ...(await commonSnapshotOf(url)),
      alerts: await listFields(`${url}/api/v2/alerts`, '', ['labels', 'startsAt']),
      schedules: await scheduleFields(url, ['member', 'next', 'override', 'overrides', 'checks']),
      feeds: await listFields(`${url}/api/ext/v1/schedules/ops/feeds`, 'feeds', ['member', 'url']),
      escalations: await nextStepsOf(url),
    };
  },
};

/** Each group's next step. Due times are cut to the minute, because releases round them differently. 0.14.0 forecast no return. */
async function nextStepsOf(url: string): Promise<string[]> {
  const steps: string[] = [];
  for (const { id, labels } of await groupsOf(url)) {
    const { followUps = [] } = (await getJson(`${url}/api/ext/v1/groups/${id}`)) as {
      readonly followUps?: readonly Readonly<
        Record<'person' | 'method' | 'unless' | 'dueAt', string> & { returnsTo?: string }
      >[];
    };
    for (const { person, method, unless, dueAt, returnsTo } of followUps)
      if (unless === 'acknowledged' && returnsTo === undefined)
        steps.push(`${labels['alertname']}: ${person}/${method} at ${dueAt.slice(0, 16)}`);
  }
  return steps.sort();
}

/** Names a delivery of this scenario: `/bob/call Escalating`, or `/chat` and the message's title. */
export function describeDelivery({ path, text }: Delivery): string {
  const body = JSON.parse(text) as {
    readonly alertname?: string;
    readonly commonLabels?: { readonly alertname: string };
    readonly embeds?: readonly { readonly title: string }[];
  };
  return `${new URL(path, 'http://sink').pathname} ${body.alertname ?? body.commonLabels?.alertname ?? body.embeds?.[0]?.title ?? text}`;
}
