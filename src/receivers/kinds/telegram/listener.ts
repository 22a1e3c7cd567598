import { type Clock, sleep } from '../../../base/clock.ts';
import { withTimeout } from '../../../base/timeout.ts';
import type { HttpConfig } from '../../../go/http-client/config/schema.ts';
import type { SendResult } from '../../../notify/notifier.ts';
import { CLOSED, isForChannel, type PressReply } from '../../buttons/listener.ts';
import type { ButtonListener, ListenerSession, Press } from '../../buttons/listener.ts';
import { ReplyLimit } from '../../buttons/reply-limit.ts';
import type { ChatButtons } from '../../buttons/services.ts';
import { attempt } from '../../http/attempt.ts';
import { readSecret } from '../../http/read-secret.ts';
import {
  objectAt,
  objectsAt,
  parsedObject,
  type Reply,
  textAt,
} from '../../../go/http-client/reply.ts';
import { finalFailure } from '../../http/retry.ts';
import { truncateRunes } from '../../payload/truncate.ts';
import { breakMentions } from '../../texts/markup.ts';
import { buttonMarkup } from './payload.ts';

/** Below the idle timeout of most proxies. */
const POLL_SECONDS = 25;
const REQUEST_TIMEOUT_MS = 40_000;
/** Keeps a gateway that ignores `timeout` from causing a busy loop. */
const EMPTY_POLL_PAUSE_MS = 250;
/** An update can contain a message and the one that it replies to, and a response is limited to 1 MiB. */
const MAX_UPDATES = 10;
/** In characters. Source: `answerCallbackQuery` in Telegram's Bot API documentation. */
const ANSWER_LIMIT = 200;

/** Calls a method of the Bot API. `onResponse` gets the body of a success, and `secret` is redacted from errors. */
type CallMethod = (
  method: string,
  parameters: object,
  signal: AbortSignal,
  options?: {
    readonly onResponse?: (response: Reply) => void;
    readonly secret?: string | undefined;
  },
) => Promise<SendResult>;

/** Receives callback queries by long polling. Telegram keeps an unconfirmed one for 150 seconds. */
export class TelegramListener implements ButtonListener {
  readonly http: HttpConfig;
  /** A second poller would end the first one's request with a 409. */
  readonly replicas = 1;
  readonly #config: ChatButtons;
  /** Confirms the last batch. Undefined after an empty one, because Telegram may restart the IDs after a quiet week. */
  #offset: number | undefined;
  readonly #replyLimit = new ReplyLimit();

  constructor(config: ChatButtons) {
    this.http = config.http;
    this.#config = config;
  }

  async listen(session: ListenerSession): Promise<SendResult> {
    const { deps, signal, onConnected, onPress } = session;
    const call = await this.#connect(session);
    // The first request returns immediately, which shows that the connection works.
    for (let timeout = 0; !signal.aborted; timeout = POLL_SECONDS) {
      let updates: readonly Reply[] = [];
      const query = {
        offset: this.#offset,
        limit: MAX_UPDATES,
        timeout,
        // Telegram stores this filter for the bot. An empty list restores the default, which includes callback queries
        // and the messages from which users look up chat IDs.
        allowed_updates: [],
      };
      const result = await call('getUpdates', query, signal, {
        onResponse: (response) => {
          updates = objectsAt(response, 'result');
        },
      });
      if (result.kind === 'failed') return result;
      onConnected();
      const queries = updates
        .map((update) => objectAt(update, 'callback_query'))
        .filter((each) => each !== undefined);
      // The offset advances only after the write, so a successor repeats a press instead of losing it.
      await Promise.all(queries.map((each) => onPress(this.#pressOf(each, call, deps.clock))));
      const last = updates.at(-1);
      this.#offset = last && Number(last['update_id']) + 1;
      if (last === undefined) await sleep(deps.clock, EMPTY_POLL_PAUSE_MS, signal);
    }
    return CLOSED;
  }

  /** @throws CodedError if the token file is unreadable */
  async #connect({ sender, deps }: ListenerSession): Promise<CallMethod> {
    const { apiUrl, token: source } = this.#config;
    const token = await readSecret('bot_token', source.value, source.file, deps.readText);
    const timedOut = `no response within ${REQUEST_TIMEOUT_MS / 1000} s`;
    return (method, parameters, signal, { onResponse, secret = '' } = {}) =>
      withTimeout(deps.clock, REQUEST_TIMEOUT_MS, timedOut, signal, (limited) =>
        attempt(sender, {
          url: `${apiUrl}/bot${token}/${method}`,
          body: JSON.stringify(parameters),
          signal: limited,
          secrets: [token, secret],
          needsFullBody: true,
          describe: ({ body }) => textAt(parsedObject(body) ?? {}, 'description') || body,
          interpret: ({ body }) => {
            const response = parsedObject(body);
            if (response?.['ok'] !== true) return finalFailure(`unrecognized response: ${body}`);
            onResponse?.(response);
            return { kind: 'sent' };
          },
        }),
      );
  }

  #pressOf(query: Reply, call: CallMethod, clock: Clock): Press {
    const from = objectAt(query, 'from') ?? {};
    const name = textAt(from, 'username') || textAt(from, 'first_name');
    return {
      token: textAt(query, 'data'),
      user: { name, id: String(from['id']) },
      reply: async (reply, signal) => {
        const answer = {
          callback_query_id: query['id'],
          text: truncateRunes(reply.text, ANSWER_LIMIT),
          show_alert: true,
        };
        const result = await call('answerCallbackQuery', answer, signal);
        const message = chatMessageOf(reply, objectAt(query, 'message') ?? {});
        // A query that has waited for a failover is too old to answer, so the chat gets its confirmation in any case.
        const isPosted = isForChannel(reply) || (reply.isAcknowledged && result.kind === 'failed');
        return isPosted && this.#replyLimit.admit(String(message['chat_id']), reply, clock)
          ? call('sendMessage', message, signal, { secret: reply.token })
          : result;
      },
    };
  }
}

/** The parameters of `sendMessage` for a reply to the pressed message, in the same forum topic. */
function chatMessageOf({ text, needsAction, token }: PressReply, pressed: Reply): Reply {
  return {
    chat_id: objectAt(pressed, 'chat')?.['id'],
    ...(pressed['is_topic_message'] === true && {
      message_thread_id: pressed['message_thread_id'],
    }),
    text: breakMentions(text),
    disable_notification: !needsAction,
    disable_web_page_preview: true,
    reply_parameters: { message_id: pressed['message_id'], allow_sending_without_reply: true },
    reply_markup: token && buttonMarkup(token),
  };
}
