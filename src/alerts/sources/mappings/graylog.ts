import { Fields, withoutEmpty } from '../fields.ts';
import { labelsKey, overrideLabels } from '../labels.ts';
import { type Decoded, TEST_ALERT_TTL_MS } from '../source-alert.ts';

/** By priority: 1 (low) to 3 (high), and 4 (critical) in later releases. */
const SEVERITIES = ['', 'info', 'warning', 'critical', 'critical'];
const TEST_DEFINITION_ID = 'this-is-a-test-notification';

/** See "HTTP notification" in Graylog's documentation. Graylog never resolves an alert: it ends by `resolve_timeout`. */
export function graylogAlerts(body: unknown): Decoded {
  const fields = new Fields(body);
  const event = fields.object('event');
  const definitionId = fields.text('event_definition_id');
  const groupBy = event.texts('group_by_fields');
  const key = event.text('key');
  return {
    alerts: [
      {
        id:
          definitionId === '' ? undefined : JSON.stringify([definitionId, key, labelsKey(groupBy)]),
        labels: overrideLabels(
          groupBy,
          withoutEmpty({
            alertname: fields.required('event_definition_title'),
            severity: SEVERITIES[Number(event.text('priority'))] ?? '',
            event_key: key,
          }),
        ),
        annotations: withoutEmpty({
          ...event.texts('fields'),
          summary: event.text('message'),
          description: fields.text('event_definition_description'),
          event_source: event.text('source'),
        }),
        status: 'firing',
        startsAt: event.time('timestamp'),
        ttlMs: definitionId === TEST_DEFINITION_ID ? TEST_ALERT_TTL_MS : undefined,
      },
    ],
  };
}
