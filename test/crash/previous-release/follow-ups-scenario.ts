import { getJson } from '../../support/http.ts';
import {
  commonSnapshotOf,
  LONG,
  type Scenario,
  scheduleFields,
  withoutMilliseconds,
} from './scenario.ts';

/** The ID of the group of the alert `Escalating`. */
const ESCALATING_GROUP = '4a1f43682bc6d8d4';

/** The scenario of releases ac3e5e2 and d24e23d1. */
export const FOLLOW_UPS_SCENARIO: Scenario = {
  alerts: ['Acknowledged', 'Escalating'].map((alertname) => ({
    labels: { alertname, cluster: '华东-1' },
    startsAt: '2026-01-01T00:00:00Z',
    endsAt: '2100-01-01T00:00:00Z',
  })),

  config: (sinkOrigin) => `
route: { receiver: chat, group_by: [alertname], group_wait: 1s, group_interval: 2s, repeat_interval: ${LONG} }
receivers:
  - { name: chat, webhook_configs: [{ url: '${sinkOrigin}/' }] }
  - { name: phone, webhook_configs: [{ url: '${sinkOrigin}/' }] }
`,

  extensions: () => `
receivers: [{ name: chat, follow_ups: [{ unless: acknowledged, after: ${LONG}, receiver: phone }] }]
schedules:
  - { name: ops, location: UTC, rotations: [{ start: '2026-01-05T09:00', every: 1w, members: [chat, phone] }] }
`,

  async snapshotOf(url) {
    const { followUps } = (await getJson(`${url}/api/ext/v1/groups/${ESCALATING_GROUP}`)) as {
      readonly followUps?: unknown;
    };
    return {
      ...(await commonSnapshotOf(url)),
      overrides: await scheduleFields(url, ['overrides']),
      escalations: [withoutMilliseconds(JSON.stringify(followUps))],
    };
  },
};
