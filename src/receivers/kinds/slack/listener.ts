import { loadLazyModule } from '../../../base/node/lazy-module.ts';
import { openSocket } from '../../../http-client/transport/open-socket.ts';
import type { HttpConfig } from '../../../http-client/config/schema.ts';
import type { SendResult } from '../../../notify/notifier.ts';
import type { ButtonListener, ListenerSession, Press } from '../../buttons/listener.ts';
import type { ChatButtons } from '../../buttons/services.ts';
import { attempt } from '../../http/attempt.ts';
import { readSecret } from '../../http/read-secret.ts';
import { objectAt, objectsAt, type Reply, textAt } from '../../http/reply.ts';
import { SLACK_MARKUP } from './markup.ts';
import { BUTTON_ACTION_ID } from './payload.ts';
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
  return {
    token: textAt(action, 'value'),
    user: { name: textAt(user, 'username') || textAt(user, 'name'), id: textAt(user, 'id') },
    reply: ({ text }, signal) =>
      attempt(sender, {
        url: textAt(payload, 'response_url'),
        // Without `replace_original: false`, the reply would replace the notification.
        body: JSON.stringify({
          response_type: 'ephemeral',
          replace_original: false,
          text: SLACK_MARKUP.escape(text),
          mrkdwn: false,
        }),
        signal,
      }),
  };
}
