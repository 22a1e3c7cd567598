import {
  charactersIn,
  json,
  jsonObject,
  objectsOf,
  plain,
  posting,
  type Service,
  type ServiceResponse,
  textOf,
  TokenBucket,
} from './service.ts';

function joined(parts: readonly string[]): string {
  return parts.filter((part) => part !== '').join('\n');
}

/**
 * Source: Discord's documentation of "Execute Webhook" (only `wait` confirms that a message was saved), embeds (title
 * 256, description 4,096, total 6,000 characters) and rate limits (5 messages in 2 seconds per webhook; `retry_after`
 * in the body as well as the headers).
 */
export function discord(nowMs: () => number): Service {
  const bucket = new TokenBucket(5, 400, nowMs);
  return posting(({ url, body }, show) => {
    const waitMs = bucket.take();
    if (waitMs > 0) {
      const seconds = waitMs / 1000;
      const refusal = {
        message: 'You are being rate limited.',
        retry_after: seconds,
        global: false,
      };
      return json(429, refusal, { 'retry-after': String(Math.ceil(seconds)) });
    }
    const message = jsonObject(body);
    const content = textOf(message, 'content');
    const embeds = objectsOf(message, 'embeds');
    const titles = embeds.map((each) => textOf(each, 'title'));
    const descriptions = embeds.map((each) => textOf(each, 'description'));
    const text = joined([content, ...titles, ...descriptions]);
    if (text === '') return json(400, { message: 'Cannot send an empty message', code: 50006 });
    const isTooLong =
      charactersIn(content) > 2000 ||
      embeds.length > 10 ||
      titles.some((title) => charactersIn(title) > 256) ||
      descriptions.some((description) => charactersIn(description) > 4096) ||
      charactersIn([...titles, ...descriptions].join('')) > 6000;
    if (isTooLong) return json(400, { message: 'Invalid Form Body', code: 50035 });
    show({ destination: url.pathname, text });
    return url.searchParams.get('wait') === 'true'
      ? json(200, { id: '1', content })
      : plain(204, '');
  });
}

/**
 * A Microsoft Teams connector. Source: "Create and send messages" and "Rate limiting for connectors" in its
 * documentation (28 KB; 4 messages a second; always status 200, with `1` or the error in the body). Messages over 24 KB
 * have been observed to be dropped.
 */
export function teamsConnector(nowMs: () => number): Service {
  const bucket = new TokenBucket(4, 500, nowMs);
  const failed = (status: number): ServiceResponse =>
    plain(
      200,
      `Webhook message delivery failed with error: Microsoft Teams endpoint returned HTTP error ${status} with ContextId x`,
    );
  return posting(({ url, body }, show) => {
    if (bucket.take() > 0) return failed(429);
    const card = jsonObject(body);
    if (card === undefined) return plain(400, 'Bad payload received by generic incoming webhook.');
    if (textOf(card, 'summary') === '' && textOf(card, 'text') === '') {
      return plain(400, 'Summary or Text is required.');
    }
    if (Buffer.byteLength(body) > 24_000) return failed(413);
    show({
      destination: url.pathname,
      text: joined([textOf(card, 'title'), textOf(card, 'text')]),
    });
    return plain(200, '1');
  });
}

/**
 * A Microsoft Teams workflow. It returns 202 before validating, and drops messages over 28,672 bytes including its
 * envelope (observed at 24,453 bytes). Source: as above.
 */
export function teamsWorkflow(): Service {
  return posting(({ url, body }, show) => {
    const [attachment] = objectsOf(jsonObject(body), 'attachments');
    const card = attachment?.['content'] as Readonly<Record<string, unknown>> | undefined;
    const text = joined(objectsOf(card, 'body').map((block) => textOf(block, 'text')));
    const isCard = textOf(attachment, 'contentType') === 'application/vnd.microsoft.card.adaptive';
    if (isCard && text !== '' && Buffer.byteLength(body) < 24_000)
      show({ destination: url.pathname, text });
    return plain(202, '');
  });
}

/** Source: Webex's documentation of "Create a Message" (7,439 bytes, a room and a token) and of its 429 with `Retry-After`. */
export function webex(nowMs: () => number): Service {
  const bucket = new TokenBucket(10, 1000, nowMs);
  return posting(({ headers, body }, show) => {
    if (!/^Bearer \S+$/.test(headers['authorization'] ?? ''))
      return json(401, { message: 'no token' });
    const waitMs = bucket.take();
    if (waitMs > 0) return json(429, {}, { 'retry-after': String(Math.ceil(waitMs / 1000)) });
    const message = jsonObject(body);
    const [markdown, roomId] = [textOf(message, 'markdown'), textOf(message, 'roomId')];
    if (roomId === '')
      return json(400, { message: 'One of the following must be non-null: roomId' });
    if (markdown === '') return json(400, { message: 'Message text or file is required' });
    if (Buffer.byteLength(markdown) > 7439) {
      return json(400, { message: 'Message length limited to 7439 bytes' });
    }
    show({ destination: roomId, text: markdown });
    return json(200, { id: '1', roomId });
  });
}

/**
 * Source: Mattermost's incoming webhook documentation (plain-text `ok`) and its settings `MaximumPayloadSizeBytes`
 * (larger bodies than 300,000 bytes are rejected) and `PostMessageMaxRunesV2` (longer texts than 16,383 characters are
 * split).
 */
export function mattermost(): Service {
  return posting(({ url, body }, show) => {
    if (Buffer.byteLength(body) > 300_000)
      return json(413, { message: 'http: request body too large' });
    const message = jsonObject(body);
    const attachments = objectsOf(message, 'attachments');
    const text = joined([
      textOf(message, 'text'),
      ...attachments.flatMap((each) => [
        ...['pretext', 'title', 'text'].map((key) => textOf(each, key)),
        ...objectsOf(each, 'fields').flatMap((f) => [textOf(f, 'title'), textOf(f, 'value')]),
      ]),
    ]);
    if (text === '') return json(400, { message: 'Unable to parse incoming data, no text' });
    show({ destination: textOf(message, 'channel') || url.pathname, text });
    return plain(200, 'ok');
  });
}

/**
 * Source: Rocket.Chat's `chat.postMessage` documentation (user and token in headers, `success` in the response),
 * `Message_MaxAllowedSize` (5,000 UTF-16 units, also per attachment) and its rate limiter (10 calls a minute;
 * `x-ratelimit-reset` is a timestamp in milliseconds).
 */
export function rocketchat(nowMs: () => number): Service {
  const bucket = new TokenBucket(10, 6000, nowMs);
  return posting(({ headers, body }, show) => {
    if ((headers['x-auth-token'] ?? '') === '' || (headers['x-user-id'] ?? '') === '') {
      return json(401, { status: 'error', message: 'You must be logged in to do this.' });
    }
    const waitMs = bucket.take();
    const now = nowMs();
    const limits = {
      date: new Date(now).toUTCString(),
      'x-ratelimit-limit': '10',
      'x-ratelimit-remaining': waitMs > 0 ? '0' : '1',
      'x-ratelimit-reset': String(now + waitMs),
    };
    if (waitMs > 0) {
      return json(
        429,
        { success: false, error: 'Error, too many requests. [error-too-many-requests]' },
        limits,
      );
    }
    const message = jsonObject(body);
    const channel = textOf(message, 'channel');
    if (channel === '') return json(400, { success: false, error: 'invalid-channel' }, limits);
    const attachments = objectsOf(message, 'attachments');
    const texts = [textOf(message, 'text'), ...attachments.map((each) => textOf(each, 'text'))];
    if (texts.some((text) => text.length > 5000)) {
      return json(400, { success: false, error: 'error-message-size-exceeded' }, limits);
    }
    show({
      destination: channel,
      text: joined([...attachments.map((e) => textOf(e, 'title')), ...texts]),
    });
    return json(200, { success: true, channel }, limits);
  });
}
