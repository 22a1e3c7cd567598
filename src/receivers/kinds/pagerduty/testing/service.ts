import {
  byKey,
  charactersIn,
  json,
  type JsonObject,
  jsonObject,
  objectsOf,
  plain,
  type Service,
  textOf,
  TokenBucket,
} from '../../../testing/service.ts';
import type { ServiceSetup } from '../../../testing/service-setup.ts';

/**
 * PagerDuty Events API v2. Source: "Send an event" in its documentation and its API schema: 202, three required payload
 * fields, a link's `href` and an image's `src`, four severities, a 1,024-character summary, 512 KB, 429.
 */
function pagerduty(nowMs: () => number): Service {
  const bucket = new TokenBucket(120, 500, nowMs);
  return byKey((show) => ({ body }) => {
    if (bucket.take() > 0) return plain(429, '');
    const event = jsonObject(body);
    const errors: string[] = [];
    const payload = (event?.['payload'] ?? {}) as JsonObject;
    const action = textOf(event, 'event_action');
    if (textOf(event, 'routing_key') === '') errors.push("'routing_key' is missing");
    if (action === 'trigger') {
      for (const name of ['summary', 'source', 'severity']) {
        if (textOf(payload, name).trim() === '')
          errors.push(`'payload.${name}' is missing or blank`);
      }
      if (!['critical', 'error', 'warning', 'info'].includes(textOf(payload, 'severity'))) {
        errors.push("'payload.severity' is invalid (must be one of the following: 'critical', …)");
      }
      for (const [list, key] of [
        ['links', 'href'],
        ['images', 'src'],
      ] as const) {
        if (objectsOf(event, list).some((each) => textOf(each, key).trim() === ''))
          errors.push(`'${list}.${key}' is missing or blank`);
      }
      if (charactersIn(textOf(payload, 'summary')) > 1024)
        errors.push("'payload.summary' is too long");
    }
    if (Buffer.byteLength(body) > 512 * 1024) return plain(413, '');
    if (errors.length > 0) {
      return json(400, { status: 'invalid event', message: 'Event object is invalid', errors });
    }
    show({
      destination: textOf(event, 'dedup_key'),
      text: `${textOf(payload, 'summary')}\n${JSON.stringify(payload['custom_details'] ?? {})}`,
      state: action === 'resolve' ? 'resolved' : 'firing',
    });
    return json(202, { status: 'success', message: 'Event processed', dedup_key: '1' });
  });
}

export const setups: readonly ServiceSetup[] = [
  {
    name: 'the default, whose severity a mixed group does not have',
    item: { routing_key: 'k', severity: '{{ .CommonLabels.severity }}' },
    service: pagerduty,
    isOneForGroup: true,
  },
];
