import type { ServerResponse } from 'node:http';
import { telegram } from '../../../src/receivers/kinds/telegram/testing/service.ts';
import {
  charactersIn,
  json,
  type JsonObject,
  jsonObject,
  type ServiceResponse,
  textOf,
} from '../../../src/receivers/testing/service.ts';
import { type Received, startServer } from '../../../src/receivers/testing/test-server.ts';
import type { ButtonMessage, ButtonMock, ChannelReply } from './mock.ts';
import { fastClock, forward, send } from './mock.ts';

const TOKEN = '123:abc';
const CHAT_ID = -1001;
const OTHER_POLLER =
  'Conflict: terminated by other getUpdates request; make sure that only one bot instance is running';
const WEBHOOK_ACTIVE =
  "Conflict: can't use getUpdates method while webhook is active; use deleteWebhook to delete the webhook first";
const QUERY_TOO_OLD =
  'Bad Request: query is too old and response timeout expired or query ID is invalid';

export interface TelegramMock extends ButtonMock {
  /** Makes the unanswered queries too old to answer. */
  expireQueries(): void;
  /** Delivers a chat message to the bot. Returns false if the bot's stored `allowed_updates` excludes it. */
  writeToBot(text: string): boolean;
}

const failure = (code: number, description: string): ServiceResponse =>
  json(code, { ok: false, error_code: code, description });

/**
 * Source: the Bot API documentation (`getUpdates` confirms the updates below `offset`, `callback_data` has 1 to 64 bytes, an
 * answer at most 200 characters), and the source of the Bot API server for the errors.
 */
export async function startTelegram(): Promise<TelegramMock> {
  const service = telegram(fastClock());
  const messages: ButtonMessage[] = [];
  const replies: string[] = [];
  const channelReplies: ChannelReply[] = [];
  const unanswered = new Set<string>();
  let updates: (JsonObject & { readonly update_id: number })[] = [];
  let poll: { readonly response: ServerResponse; readonly limit: number } | undefined;
  let lastId = 0;
  let hasWebhook = false;
  /** As an earlier release has left it. An empty list is the default filter. */
  let allowedUpdates: readonly string[] = ['callback_query'];

  const endPoll = (error?: string): void => {
    if (poll === undefined) return;
    const result = updates.slice(0, poll.limit);
    send(poll.response, error ? failure(409, error) : json(200, { ok: true, result }));
    poll = undefined;
  };

  const getUpdates = (query: JsonObject, response: ServerResponse): void => {
    const { offset = 0, limit = 100, timeout = 0 } = query as Record<string, number | undefined>;
    allowedUpdates = (query['allowed_updates'] as string[] | undefined) ?? allowedUpdates;
    endPoll(OTHER_POLLER);
    updates = updates.filter(({ update_id }) => update_id >= offset);
    const own = (poll = { response, limit });
    const waitMs = updates.length > 0 ? 0 : timeout * 1000;
    setTimeout(() => poll === own && endPoll(), waitMs).unref();
    response.on('close', () => poll === own && (poll = undefined));
  };

  const answerCallbackQuery = (answer: JsonObject): ServiceResponse => {
    const text = textOf(answer, 'text');
    if (charactersIn(text) > 200) return failure(400, 'Bad Request: MESSAGE_TOO_LONG');
    if (!unanswered.delete(textOf(answer, 'callback_query_id'))) return failure(400, QUERY_TOO_OLD);
    replies.push(text);
    return json(200, { ok: true, result: true });
  };

  const sendMessage = (message: JsonObject, request: Received): ServiceResponse => {
    const keyboard = jsonObject(textOf(message, 'reply_markup'))?.['inline_keyboard'];
    const button = (keyboard as JsonObject[][] | undefined)?.[0]?.[0];
    const token = button && textOf(button, 'callback_data');
    if (token !== undefined && (mock.rejectsButtons || Buffer.byteLength(token) > 64))
      return failure(400, 'Bad Request: BUTTON_DATA_INVALID');
    if (Number(message['chat_id']) !== CHAT_ID) return failure(400, 'Bad Request: chat not found');
    if (message['reply_parameters'] === undefined) messages.push({ text: request.body, token });
    else {
      const [text, thread] = [textOf(message, 'text'), message['message_thread_id']];
      channelReplies.push({
        text,
        token,
        thread,
        isLoud: message['disable_notification'] !== true,
      });
    }
    return forward(service, request);
  };

  const server = await startServer({
    respond: (request, response) => {
      const [, bot, method] = request.url.split('/');
      const body = jsonObject(request.body) ?? {};
      if (bot !== `bot${TOKEN}`) send(response, failure(401, 'Unauthorized'));
      else if (method === 'getUpdates' && hasWebhook) send(response, failure(409, WEBHOOK_ACTIVE));
      else if (method === 'getUpdates') getUpdates(body, response);
      else if (method === 'answerCallbackQuery') send(response, answerCallbackQuery(body));
      else send(response, sendMessage(body, request));
    },
  });
  const section = { api_url: server.origin, bot_token: TOKEN };
  const mock: TelegramMock = {
    section,
    integration: { ...section, chat_id: CHAT_ID },
    author: 'alice (telegram:42)',
    answersInvalidTokens: true,
    messages,
    replies,
    channelReplies,
    rejectsButtons: false,
    press: (data, thread) => {
      const id = String(++lastId);
      const from = { id: 42, is_bot: false, first_name: 'Alice', username: 'alice' };
      const topic = thread && { is_topic_message: true, message_thread_id: Number(thread) };
      const message = {
        message_id: 1,
        date: 0,
        chat: { id: CHAT_ID, type: 'supergroup' },
        ...topic,
      };
      unanswered.add(id);
      updates.push({ update_id: lastId, callback_query: { id, from, message, data } });
      endPoll();
    },
    writeToBot: (text) => {
      if (allowedUpdates.length > 0 && !allowedUpdates.includes('message')) return false;
      updates.push({ update_id: ++lastId, message: { message_id: 2, text } });
      endPoll();
      return true;
    },
    expireQueries: () => unanswered.clear(),
    setListenersBlocked: (isBlocked) => {
      hasWebhook = isBlocked;
      endPoll('Conflict: terminated by setWebhook request');
    },
    close: () => server.close(),
  };
  return mock;
}
