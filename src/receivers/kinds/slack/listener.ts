import { type GoJson, goJson } from '../../../base/encoding/go-json.ts';
import { loadLazyModule } from '../../../base/node/lazy-module.ts';
import { openSocket } from '../../../go/http-client/transport/open-socket.ts';
import type { HttpConfig } from '../../../go/http-client/config/schema.ts';
import type { SendResult } from '../../../notify/notifier.ts';
import { isForChannel, type Press, type PressReply } from '../../buttons/listener.ts';
import type { ButtonListener, ListenerSession } from '../../buttons/listener.ts';
import type { ChatButtons } from '../../buttons/services.ts';
import { attempt } from '../../http/attempt.ts';
import { readSecret } from '../../http/read-secret.ts';
import { objectAt, objectsAt, type Reply, textAt } from '../../../go/http-client/reply.ts';
import { SLACK_MARKUP } from './markup.ts';
import { BUTTON_ACTION_ID, buttonAttachment } from './payload.ts';
import type * as SocketMode from './socket-mode.ts';

/** Receives `block_actions` payloads through Socket Mode. Slack does not store them while no replica is connected. */
export class SlackListener implements ButtonListener {
  readonly http: HttpConfig;
  /** Slack delivers each payload to one of an app's connections, of which it allows ten. */
  readonly replicas = 3;
  readonly #config: ChatButtons;

  constructor(config: ChatButtons) {
    this.http = config.http;
    this.#config = config;
  }

  async listen(session: ListenerSession): Promise<SendResult> {
    const { deps, signal, onConnected, onPress } = session;
    const { apiUrl, token, http } = this.#config;
    const appToken = await readSecret('socket_token', token.value, token.file, deps.readText);
    const { runSocketMode } = await loadLazyModule<typeof SocketMode>({
      from: import.meta.url,
      source: './socket-mode.ts',
      bundle: './slack-sdk.cjs',
    });
    return runSocketMode({
      apiUrl,
      appToken,
      clock: deps.clock,
      signal,
      connect: (url, closing) => openSocket(url, http, deps, closing),
      onConnected,
      onInteraction: (payload) => {
        for (const action of objectsAt(payload, 'actions'))
          if (textAt(action, 'action_id') === BUTTON_ACTION_ID)
            void onPress(pressOf(payload, action, session));
      },
    });
  }
}

function pressOf(payload: Reply, action: Reply, { sender }: ListenerSession): Press {
  const user = objectAt(payload, 'user') ?? {};
  const id = textAt(user, 'id');
  return {
    token: textAt(action, 'value'),
    user: { name: textAt(user, 'username') || textAt(user, 'name'), id },
    reply: (reply, signal) =>
      attempt(sender, {
        url: textAt(payload, 'response_url'),
        body: goJson({
          response_type: isForChannel(reply) ? 'in_channel' : 'ephemeral',
          // By default, the reply would replace the notification.
          replace_original: false,
          thread_ts: threadOf(payload),
          ...contentOf(reply, id),
        }),
        signal,
        secrets: [reply.token ?? []].flat(),
      }),
  };
}

/** The thread in which the pressed message is a reply. The parent of a thread has a `thread_ts` too, but is in the channel. */
function threadOf(payload: Reply): string | undefined {
  const container = objectAt(payload, 'container') ?? {};
  const thread =
    textAt(container, 'thread_ts') || textAt(objectAt(payload, 'message') ?? {}, 'thread_ts');
  return thread === '' || thread === textAt(container, 'message_ts') ? undefined : thread;
}

/** A reply with a button mentions the user who pressed, which is Slack's only way to ask for a sound. */
function contentOf({ text, token }: PressReply, userId: string): Readonly<Record<string, GoJson>> {
  const escaped = SLACK_MARKUP.escape(text);
  if (token === undefined) return { text: escaped, mrkdwn: false };
  // The text of an attachment is not formatted unless `mrkdwn_in` lists it.
  const attachments = [{ text: escaped, fallback: escaped }, buttonAttachment(token, escaped)];
  return { text: `<@${SLACK_MARKUP.escape(userId)}>`, attachments };
}
