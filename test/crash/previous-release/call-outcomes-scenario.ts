import { getJson } from '../../support/http.ts';
import { fingerprintsOf } from './groups.ts';
import { alertNamed, ON_CALL_SCENARIO } from './on-call-scenario.ts';
import { listFields, type Scenario } from './scenario.ts';

/** Each calls its own phone, because a phone gets one call at a time. */
const CALLING_ALERTS = ['Ringing', 'Unanswered'];

const route = (name: string): string => `{ matchers: [alertname=${name}], receiver: ${name} }, `;

const receiver = (name: string, sinkOrigin: string): string => `
  - name: ${name}
    http_configs:
      - url: '${sinkOrigin}/phone/${name}'
        message: '{{ .GroupLabels.alertname }}'
        json: { alertname: '{{ .Text }}', statusUrl: '{{ .StatusURL }}', speech: '{{ .Speech }}' }`;

/** The scenario of release 7eb5aa8f: the on-call scenario, and two calls with a status URL. */
export const CALL_OUTCOMES_SCENARIO: Scenario = {
  alerts: [...ON_CALL_SCENARIO.alerts, ...CALLING_ALERTS.map((name) => alertNamed(name))],

  config: (sinkOrigin) =>
    ON_CALL_SCENARIO.config(sinkOrigin).replace(
      'routes: [',
      `routes: [${CALLING_ALERTS.map(route).join('')}`,
    ) + CALLING_ALERTS.map((name) => `  - name: ${name}\n`).join(''),

  extensions: (sinkOrigin) =>
    ON_CALL_SCENARIO.extensions(sinkOrigin) +
    CALLING_ALERTS.map((name) => receiver(name, sinkOrigin)).join(''),

  async snapshotOf(url) {
    const acknowledgements = `${url}/api/ext/v1/acknowledgements`;
    return {
      ...(await ON_CALL_SCENARIO.snapshotOf(url)),
      includesNew: await listFields(acknowledgements, 'acknowledgements', ['id', 'includesNew']),
      callOutcomes: await callOutcomesOf(url),
    };
  },
};

/** As the alerts' timelines show them: `Ringing: queued`. */
export async function callOutcomesOf(url: string): Promise<string[]> {
  const outcomes: string[] = [];
  for (const name of CALLING_ALERTS) {
    const [fingerprint] = await fingerprintsOf(url, name);
    const timeline = await getJson(`${url}/api/ext/v1/alerts/${fingerprint}/timeline`);
    const found = JSON.stringify(timeline).match(/(?<="call":")\w+/g);
    outcomes.push(`${name}: ${[...new Set(found)].join()}`);
  }
  return outcomes;
}
