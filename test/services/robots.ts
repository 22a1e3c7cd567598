import {
  json,
  jsonObject,
  plain,
  posting,
  type Service,
  type ServiceResponse,
  textOf,
  TokenBucket,
} from './service.ts';

const errorResponse = (errcode: number, errmsg: string): ServiceResponse =>
  json(200, { errcode, errmsg });

/** A JSON object at a key. */
function objectOf(
  object: Readonly<Record<string, unknown>> | undefined,
  key: string,
): Readonly<Record<string, unknown>> {
  return (object?.[key] ?? {}) as Readonly<Record<string, unknown>>;
}

function textsOf(object: Readonly<Record<string, unknown>>, key: string): readonly string[] {
  return (object[key] ?? []) as readonly string[];
}

/**
 * A WeCom group robot. Source: its documentation: 2,048 bytes of text or 4,096 of Markdown, 20 messages a minute, error
 * codes in a 200, and `<@userid>` mentions in Markdown.
 */
export function wecomRobot(nowMs: () => number): Service {
  const bucket = new TokenBucket(20, 3000, nowMs);
  return posting(({ url, body }, show) => {
    if (bucket.take() > 0) return errorResponse(45009, 'api freq out of limit');
    const message = jsonObject(body);
    const type = textOf(message, 'msgtype');
    const content = textOf(objectOf(message, type), 'content');
    if (content === '') return errorResponse(44004, 'empty content');
    if (Buffer.byteLength(content) > (type === 'text' ? 2048 : 4096)) {
      return errorResponse(40058, `${type}.content exceed max length`);
    }
    if (/<@@/.test(content)) return errorResponse(40031, 'invalid userid list');
    show({ destination: url.search, text: content });
    return errorResponse(0, 'ok');
  });
}

/**
 * A DingTalk custom robot. Source: its documentation: 20,000-byte bodies, 20 messages a minute (then blocked for ten
 * minutes), and mentions only if the number appears in the text.
 */
export function dingtalk(nowMs: () => number): Service {
  const bucket = new TokenBucket(20, 3000, nowMs);
  let blockedUntilMs = 0;
  return posting(({ url, body }, show) => {
    if (nowMs() < blockedUntilMs || bucket.take() > 0) {
      blockedUntilMs = nowMs() + 600_000;
      return errorResponse(130101, 'send too fast, exceed 20 times per minute');
    }
    const message = jsonObject(body);
    const type = textOf(message, 'msgtype');
    const part = objectOf(message, type);
    const text = textOf(part, type === 'text' ? 'content' : 'text');
    if (text === '') return errorResponse(40035, '缺少参数 content');
    if (Buffer.byteLength(body) > 20_000)
      return errorResponse(460101, 'message too long, exceed 20000 bytes');
    const called = textsOf(objectOf(message, 'at'), 'atMobiles').filter((name) =>
      text.includes(`@${name}`),
    );
    show({
      destination: url.search,
      text: `${textOf(part, 'title')}\n${text}${called.map((name) => ` [called ${name}]`).join('')}`,
    });
    return errorResponse(0, 'ok');
  });
}

/** A Feishu custom bot. Source: its documentation: 20 KB bodies, 5 messages a second, error codes in a 200. */
export function feishu(nowMs: () => number): Service {
  const bucket = new TokenBucket(5, 600, nowMs);
  return posting(({ url, body }, show) => {
    if (bucket.take() > 0) return json(200, { code: 11232, msg: 'frequency limited psm' });
    const message = jsonObject(body);
    const text =
      textOf(message, 'msg_type') === 'text'
        ? textOf(objectOf(message, 'content'), 'text')
        : JSON.stringify(objectOf(message, 'card'));
    if (text === '' || text === '{}') return json(200, { code: 9499, msg: 'Bad Request' });
    if (Buffer.byteLength(body) > 20 * 1024) return json(200, { code: 9499, msg: 'Bad Request' });
    show({ destination: url.pathname, text });
    return json(200, { code: 0, msg: 'success', data: {} });
  });
}

/**
 * A WeCom application. Source: "Sending application messages" and "Getting access_token" in its documentation: 2,048
 * bytes, two-hour tokens, and invalid recipients listed in the response.
 */
export function wechat(): Service {
  return posting(({ url, body }, show) => {
    if (url.pathname.endsWith('/gettoken')) {
      return json(200, { errcode: 0, errmsg: 'ok', access_token: 'token', expires_in: 7200 });
    }
    if (url.searchParams.get('access_token') !== 'token')
      return errorResponse(40014, 'invalid access_token');
    const message = jsonObject(body);
    const people = textOf(message, 'touser').split('|');
    const unknown = people.filter((name) => name.startsWith('left-'));
    const type = textOf(message, 'msgtype');
    const content = textOf(objectOf(message, type), 'content');
    if (unknown.length === people.length)
      return errorResponse(81013, 'user & party & tag all invalid');
    if (content === '') return errorResponse(44004, 'empty content');
    if (Buffer.byteLength(content) > 2048) return errorResponse(40058, 'content exceed max length');
    show({ destination: people.join('|'), text: content });
    return json(200, { errcode: 0, errmsg: 'ok', invaliduser: unknown.join('|') });
  });
}

/** A generic consumer of Alertmanager's webhook JSON. */
export function webhook(): Service {
  return posting(({ url, body }, show) => {
    const message = jsonObject(body);
    if (message === undefined) return plain(400, 'no JSON');
    show({
      destination: url.pathname,
      text: body,
      state: textOf(message, 'status') === 'resolved' ? 'resolved' : 'firing',
    });
    return plain(200, '');
  });
}
