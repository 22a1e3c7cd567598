import {
  charactersIn,
  json,
  jsonObject,
  objectsOf,
  plain,
  posting,
  type Service,
  type ServiceResponse,
  type Shown,
  textOf,
  TokenBucket,
} from './service.ts';

type Reply = Readonly<Record<string, unknown>>;

/** Stores the latest state of each incident by key. */
function byKey(handle: (show: (shown: Shown) => void) => Service['respond']): Service {
  const incidents = new Map<string, Shown>();
  return {
    respond: handle((shown) => incidents.set(shown.destination, shown)),
    get shown() {
      return [...incidents.values()];
    },
  };
}

/**
 * PagerDuty Events API v2. Source: "Send an event" in its documentation and its API schema: 202, three required payload
 * fields, four severities, a 1,024-character summary, 512 KB, 429.
 */
export function pagerduty(nowMs: () => number): Service {
  const bucket = new TokenBucket(120, 500, nowMs);
  return byKey((show) => ({ body }) => {
    if (bucket.take() > 0) return plain(429, '');
    const event = jsonObject(body);
    const errors: string[] = [];
    const payload = (event?.['payload'] ?? {}) as Reply;
    const action = textOf(event, 'event_action');
    if (textOf(event, 'routing_key') === '') errors.push("'routing_key' is missing");
    if (action === 'trigger') {
      for (const name of ['summary', 'source', 'severity']) {
        if (textOf(payload, name) === '') errors.push(`'payload.${name}' is missing or blank`);
      }
      if (!['critical', 'error', 'warning', 'info'].includes(textOf(payload, 'severity'))) {
        errors.push("'payload.severity' is invalid (must be one of the following: 'critical', …)");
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

/**
 * OpsGenie, and Jira Service Management, which has the same API. Source: "Alerts and alert fields" and "Create alert"
 * in OpsGenie's documentation.
 */
export function opsgenie(nowMs: () => number): Service {
  const bucket = new TokenBucket(60, 1000, nowMs);
  return byKey((show) => ({ url, headers, body }) => {
    if (!/^GenieKey \S+$/.test(headers['authorization'] ?? ''))
      return json(401, { message: 'no key' });
    if (bucket.take() > 0) return json(429, { message: 'You are making too many requests!' });
    const closing = /\/v2\/alerts\/([^/]+)\/close$/.exec(url.pathname)?.[1];
    if (closing !== undefined) {
      show({ destination: closing, text: 'closed', state: 'resolved' });
      return json(202, { result: 'Request will be processed' });
    }
    const alert = jsonObject(body);
    const tooLong = Object.entries({
      message: 130,
      description: 15_000,
      source: 100,
      entity: 512,
      note: 25_000,
    })
      .filter(([name, most]) => charactersIn(textOf(alert, name)) > most)
      .map(([name]) => name);
    const tags = (alert?.['tags'] ?? []) as readonly string[];
    const details = JSON.stringify(alert?.['details'] ?? {}).length;
    const priority = textOf(alert, 'priority');
    const isWrong =
      textOf(alert, 'message') === '' ||
      tooLong.length > 0 ||
      tags.length > 20 ||
      tags.some((tag) => charactersIn(tag) > 50) ||
      details > 9000 ||
      !/^(P[1-5])?$/.test(priority);
    if (isWrong)
      return json(422, { message: `Request body is not processable: ${tooLong.join()}` });
    show({
      destination: textOf(alert, 'alias'),
      text: `${textOf(alert, 'message')}\n${textOf(alert, 'description')}`,
      state: 'firing',
    });
    return json(202, { result: 'Request will be processed' });
  });
}

/** Source: the documentation of VictorOps' REST endpoint and its glossary of fields (20,480 characters of a state message). */
export function victorops(): Service {
  return byKey((show) => ({ body }) => {
    const event = jsonObject(body);
    const type = textOf(event, 'message_type');
    if (!['CRITICAL', 'WARNING', 'ACKNOWLEDGEMENT', 'INFO', 'RECOVERY'].includes(type)) {
      return json(400, { result: 'failure', message: 'message_type missing or invalid' });
    }
    const text = textOf(event, 'state_message');
    if (charactersIn(text) > 20_480) return json(400, { result: 'failure', message: 'too long' });
    show({
      destination: textOf(event, 'entity_id'),
      text: `${textOf(event, 'entity_display_name')}\n${text}`,
      state: type === 'RECOVERY' ? 'resolved' : 'firing',
    });
    return json(200, { result: 'success', entity_id: textOf(event, 'entity_id') });
  });
}

/**
 * Source: Pushover's API documentation: a form body; 1,024 characters for the message, 250 for the title, 512 for the
 * URL and 100 for its title; emergency retries at least 30 seconds apart for at most three hours. The web server
 * rejects request lines over 8 KB.
 */
export function pushover(): Service {
  const errorResponse = (error: string): ServiceResponse =>
    json(400, { status: 0, errors: [error] });
  return posting(({ url, headers, body }, show) => {
    if (url.href.length > 8000) return plain(414, 'Request-URI Too Large');
    const isForm = headers['content-type'] === 'application/x-www-form-urlencoded';
    const form = new URLSearchParams(isForm ? body : url.search);
    const get = (name: string): string => form.get(name) ?? '';
    if (get('token') === '' || get('user') === '')
      return errorResponse('application token is invalid');
    if (get('message') === '') return errorResponse('message cannot be blank');
    const limits = { message: 1024, title: 250, url: 512, url_title: 100 };
    for (const [name, most] of Object.entries(limits)) {
      if (charactersIn(get(name)) > most) return errorResponse(`${name} is too long`);
    }
    if (!/^-?[0-2]$/.test(get('priority'))) return errorResponse('priority is invalid');
    if (get('priority') === '2' && (Number(get('retry')) < 30 || Number(get('expire')) > 10_800)) {
      return errorResponse('retry must be at least 30 seconds, expire at most 10800');
    }
    show({ destination: get('user'), text: `${get('title')}\n${get('message')}` });
    return json(200, { status: 1, request: 'r' });
  });
}

/** Source: the documentation of incident.io's HTTP alert sources: bodies of 512 KiB, a token, 202. */
export function incidentio(): Service {
  return byKey((show) => ({ headers, body }) => {
    if (!/^Bearer \S+$/.test(headers['authorization'] ?? ''))
      return json(401, { message: 'no token' });
    if (Buffer.byteLength(body) > 512 * 1024) return json(413, { message: 'payload too large' });
    const message = jsonObject(body);
    if (objectsOf(message, 'alerts').length === 0) return json(422, { message: 'no alerts' });
    const state = textOf(message, 'status') === 'resolved' ? 'resolved' : 'firing';
    show({ destination: textOf(message, 'groupKey'), text: body, state });
    return json(202, { status: 'success' });
  });
}
