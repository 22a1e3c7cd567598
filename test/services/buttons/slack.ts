import { createServer } from 'node:https';
import { type WebSocket, WebSocketServer } from 'ws';
import { slack } from '../../../src/receivers/kinds/slack/testing/service.ts';
import { fixture } from '../../../src/receivers/testing/certificates.ts';
import {
  json,
  type JsonObject,
  jsonObject,
  objectsOf,
  plain,
  type ServiceResponse,
  textOf,
} from '../../../src/receivers/testing/service.ts';
import { listen, type Received, startServer } from '../../../src/receivers/testing/test-server.ts';
import type { ButtonMessage, ButtonMock, ChannelReply } from './mock.ts';
import { fastClock, forward, send } from './mock.ts';

const SOCKET_TOKEN = 'xapp-1-A1-1-abc';
const MAX_CONNECTIONS = 10;

export interface SlackMock extends ButtonMock {
  /** The envelopes that Tocsin has not confirmed. */
  readonly unconfirmed: ReadonlySet<string>;
  /** The number of WebSocket connections so far. */
  connections(): number;
  /** Sends a text frame to every connection. */
  broadcast(frame: string): void;
}

function buttonOf(body: string): JsonObject | undefined {
  return objectsOf(jsonObject(body), 'attachments')
    .flatMap((attachment) => objectsOf(attachment, 'blocks'))
    .flatMap((block) => objectsOf(block, 'elements'))[0];
}

/**
 * Source: Slack's documentation of Socket Mode (`hello`, envelopes, ten connections, each payload to one of them), of the
 * `block_actions` payload, of the button element (a `value` of at most 2,000 characters) and of `response_url`.
 */
export async function startSlack(): Promise<SlackMock> {
  const service = slack(fastClock());
  const messages: ButtonMessage[] = [];
  const replies: string[] = [];
  const channelReplies: ChannelReply[] = [];
  const unconfirmed = new Set<string>();
  let actionId = '';
  let envelopes = 0;
  let isBlocked = false;

  const socketServer = createServer({ cert: fixture('server'), key: fixture('server-key') });
  const sockets = new WebSocketServer({ server: socketServer });
  sockets.on('connection', (socket: WebSocket) => {
    socket.on('message', (data: Buffer) =>
      unconfirmed.delete(textOf(jsonObject(data.toString()), 'envelope_id')),
    );
    socket.send(JSON.stringify({ type: 'hello', num_connections: sockets.clients.size }));
  });
  const listening = await listen(socketServer);

  const openConnection = ({ headers }: Received): ServiceResponse => {
    if (headers.authorization !== `Bearer ${SOCKET_TOKEN}`)
      return json(200, { ok: false, error: 'not_allowed_token_type' });
    if (isBlocked || sockets.clients.size >= MAX_CONNECTIONS)
      return json(429, { ok: false, error: 'ratelimited' }, { 'retry-after': '1' });
    return json(200, { ok: true, url: `wss://localhost:${listening.port}/link/?ticket=1` });
  };

  const respondToAction = ({ body }: Received): ServiceResponse => {
    const reply = jsonObject(body);
    const text = textOf(objectsOf(reply, 'attachments')[0] ?? reply, 'text');
    if (reply?.['replace_original'] === false) replies.push(text);
    else messages.pop();
    if (reply?.['response_type'] === 'in_channel') {
      const button = buttonOf(body);
      const [token, thread] = [button && textOf(button, 'value'), reply['thread_ts']];
      channelReplies.push({
        text,
        token,
        thread,
        isLoud: textOf(reply, 'text').includes('<@U42>'),
      });
    }
    return json(200, { ok: true });
  };

  const postMessage = (request: Received): ServiceResponse => {
    const button = buttonOf(request.body);
    const token = button && textOf(button, 'value');
    if (token !== undefined && (mock.rejectsButtons || token.length > 2000))
      return plain(400, 'invalid_attachments');
    actionId = textOf(button, 'action_id') || actionId;
    messages.push({ text: request.body, token });
    return forward(service, request);
  };

  const server = await startServer({
    respond: (request, response) => {
      if (request.url === '/api/apps.connections.open') send(response, openConnection(request));
      else if (request.url.startsWith('/actions/')) send(response, respondToAction(request));
      else send(response, postMessage(request));
    },
  });
  const mock: SlackMock = {
    section: { api_url: `${server.origin}/api/`, socket_token: SOCKET_TOKEN },
    integration: { api_url: `${server.origin}/services/T1/B1/secret`, send_resolved: true },
    author: 'alice (slack:U42)',
    answersInvalidTokens: true,
    messages,
    replies,
    channelReplies,
    unconfirmed,
    rejectsButtons: false,
    connections: listening.connections,
    press: (value, thread_ts) => {
      const envelope_id = `envelope-${++envelopes}`;
      const payload = {
        type: 'block_actions',
        user: { id: 'U42', username: 'alice', team_id: 'T1' },
        container: { type: 'message_attachment', message_ts: '1.000100', attachment_id: 2 },
        message: { type: 'message', ts: '1.000100', thread_ts },
        response_url: `${server.origin}/actions/T1/${envelopes}/secret`,
        actions: [{ type: 'button', action_id: actionId, block_id: 'b', value }],
      };
      unconfirmed.add(envelope_id);
      [...sockets.clients]
        .at(-1)
        ?.send(JSON.stringify({ type: 'interactive', envelope_id, payload }));
    },
    broadcast: (frame) => sockets.clients.forEach((socket) => socket.send(frame)),
    setListenersBlocked: (blocked) => {
      isBlocked = blocked;
      for (const socket of sockets.clients) socket.terminate();
    },
    close: async () => {
      await Promise.all([server.close(), listening.close()]);
    },
  };
  return mock;
}
