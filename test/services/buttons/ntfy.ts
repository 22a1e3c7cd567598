import type { ServerResponse } from 'node:http';
import { ntfy } from '../../../src/receivers/kinds/ntfy/testing/service.ts';
import {
  json,
  jsonObject,
  objectsOf,
  type ServiceResponse,
  textOf,
} from '../../../src/receivers/testing/service.ts';
import {
  type Received,
  startServer,
  type TestServer,
} from '../../../src/receivers/testing/test-server.ts';
import type { ButtonMessage, ButtonMock, ChannelReply } from './mock.ts';
import { fastClock, forward, send } from './mock.ts';

const TOKEN = `tk_${'0'.repeat(29)}`;

/** Source: ntfy's documentation of the JSON stream and of action buttons. test/e2e/buttons.spec.ts uses a real server. */
export async function startNtfy(): Promise<ButtonMock> {
  const service = ntfy(fastClock());
  const messages: ButtonMessage[] = [];
  const replies: string[] = [];
  const channelReplies: ChannelReply[] = [];
  const cache: { readonly id: string }[] = [];
  const subscribers = new Set<ServerResponse>();
  let isBlocked = false;
  const eventOf = (event: string, message?: string) => {
    const time = Math.floor(Date.now() / 1000);
    return { id: `id${cache.length}`, time, event, topic: 'answers', message };
  };
  const write = (response: ServerResponse, event: object): void =>
    void response.write(`${JSON.stringify(event)}\n`);

  const subscribe = (since: string | null, response: ServerResponse): void => {
    subscribers.add(response.writeHead(200, { 'content-type': 'application/x-ndjson' }));
    response.on('close', () => subscribers.delete(response));
    const missed = cache.slice(cache.findIndex(({ id }) => id === since) + 1);
    for (const event of [eventOf('open'), ...missed]) write(response, event);
  };

  const publish = (request: Received): ServiceResponse => {
    const body = jsonObject(request.body);
    const actions = objectsOf(body, 'actions');
    const button = actions.find(({ url }) => url === `${server.origin}/answers`);
    if (actions.length > 3 || (button !== undefined && mock.rejectsButtons))
      return json(400, { code: 40018, error: 'invalid request: actions invalid' });
    const token = button && textOf(button, 'body');
    if (body?.['title'] === undefined) {
      const text = textOf(body, 'message');
      replies.push(text);
      channelReplies.push({ text, token, isLoud: Number(body?.['priority'] ?? 3) >= 3 });
    } else messages.push({ text: request.body, token });
    return forward(service, request);
  };

  const server: TestServer = await startServer({
    respond: (request, response) => {
      const { pathname, searchParams } = new URL(request.url, 'https://localhost');
      if (request.headers.authorization !== `Bearer ${TOKEN}`)
        send(response, json(401, { code: 40101, error: 'unauthorized' }));
      else if (pathname !== '/answers/json') send(response, publish(request));
      else if (isBlocked) send(response, json(503, { error: 'unavailable' }));
      else subscribe(searchParams.get('since'), response);
    },
  });
  const mock: ButtonMock = {
    section: { url: server.origin, topic: 'answers', token: TOKEN },
    integration: { url: server.origin, topic: 'on-call', token: TOKEN },
    // ntfy does not identify the user, so the author is the receiver.
    author: 'ntfy (ntfy)',
    answersInvalidTokens: false,
    messages,
    replies,
    channelReplies,
    rejectsButtons: false,
    press: (token) => {
      const event = eventOf('message', token);
      cache.push(event);
      for (const response of subscribers) write(response, event);
    },
    setListenersBlocked: (blocked) => {
      isBlocked = blocked;
      for (const response of subscribers) response.destroy();
    },
    close: () => server.close(),
  };
  return mock;
}
