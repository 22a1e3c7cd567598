import { alertNamed } from './on-call-scenario.ts';
import { listFields, type Scenario } from './scenario.ts';
import type { Delivery } from '../../support/webhook-sink.ts';

/**
 * The additions of release 2edfb97a: an alert that is reassigned to Carol, the page counts of the on-call report, and an
 * event webhook, which must not report the member on call again.
 */
export function withReassignment(scenario: Scenario): Scenario {
  return {
    alerts: [...scenario.alerts, alertNamed('Reassigned')],

    config: (sinkOrigin) =>
      scenario.config(sinkOrigin) +
      `  - { name: events, webhook_configs: [{ url: '${sinkOrigin}/events' }] }\n`,

    extensions: (sinkOrigin) =>
      'event_webhooks: [{ receiver: events, types: [on_call_changed] }]' +
      scenario.extensions(sinkOrigin),

    async snapshotOf(url) {
      const ext = `${url}/api/ext/v1`;
      const report = `${ext}/on-call-report?from=2099-01-05T00:00:00Z`;
      const reassigned = await listFields(`${ext}/alerts`, 'page', ['labels', 'reassigned']);
      return {
        ...(await scenario.snapshotOf(url)),
        // 0.14.0 had neither of these fields, which the server derives from the others.
        reassignments: reassigned.map((text) =>
          text.replace(/"kind":"reassigned",/, '').replace(/"holder":"carol",/, ''),
        ),
        pages: await listFields(report, 'rows', ['person', 'schedule', 'pages']),
      };
    },
  };
}

/** 0.14.0 announced no reassignment, so an upgraded server announces this recent one, some seconds after it starts. */
export function withoutLateAnnouncement(deliveries: readonly Delivery[]): readonly Delivery[] {
  return deliveries.filter(({ text }) => !text.includes('[REASSIGNED] Reassigned to carol'));
}
