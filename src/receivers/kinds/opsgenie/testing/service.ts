import {
  byKey,
  charactersIn,
  json,
  type JsonObject,
  jsonObject,
  objectsOf,
  type Service,
  textOf,
  TokenBucket,
} from '../../../testing/service.ts';
import type { ServiceSetup } from '../../../testing/service-setup.ts';

/**
 * OpsGenie, and Jira Service Management, which has the same API. Source: "Alerts and alert fields" and "Create alert"
 * in OpsGenie's documentation.
 */
function opsgenie(nowMs: () => number): Service {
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
      textOf(alert, 'message').trim() === '' ||
      objectsOf(alert, 'responders').some((each) => !isResponder(each)) ||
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

function isResponder(responder: JsonObject): boolean {
  const identity = ['id', 'name', 'username'].map((key) => textOf(responder, key)).join('');
  const isKnownType = ['team', 'user', 'escalation', 'schedule'].includes(
    textOf(responder, 'type'),
  );
  return isKnownType && identity.trim() !== '';
}

export const setups: readonly ServiceSetup[] = [
  {
    name: 'an integration with an invalid priority',
    item: { api_key: 'k', priority: '{{ .CommonLabels.severity }}', tags: 'a,b' },
    service: opsgenie,
    isOneForGroup: true,
  },
];
