import { type KeysDocs, required, withFile } from '../../base/schema/key-docs.ts';
import { commonKeys } from '../integration.docs.ts';
import { SLACK_API_URL } from './schema.ts';

const { http_config } = commonKeys;

export const buttonServiceKeys: KeysDocs = {
  ntfy: {
    text: 'Receives the presses of [buttons in ntfy](../guides/buttons.md#ntfy).',
    section: {
      keys: {
        url: required('Address of the server, as in `ntfy_configs`.'),
        public_url: { text: 'Address at which phones reach the server.', defaultText: '`url`' },
        topic: required('Answer topic. Everyone may write to it, and only Tocsin should read it.'),
        ...withFile(
          'token',
          "Access token that can read the answer topic and write to the recipients' topics.",
        ),
        http_config,
      },
    },
  },
  slack: {
    text: 'Receives the presses of [buttons in Slack](../guides/buttons.md#slack) through Socket Mode.',
    section: {
      keys: {
        ...withFile(
          'socket_token',
          'App-level token (`xapp-`) with the scope `connections:write`. Either this or `socket_token_file` is required.',
        ),
        api_url: { text: 'Base URL of the Web API.', default: SLACK_API_URL },
        http_config: { ...http_config, text: 'Only the proxy and TLS settings apply.' },
      },
    },
  },
  telegram: {
    text: 'Receives the presses of [buttons in Telegram](../guides/buttons.md#telegram) by long polling.',
    section: {
      keys: {
        ...withFile(
          'bot_token',
          'Token of the bot. Integrations get a button if they have the same `bot_token`, or the same `bot_token_file`.',
        ),
        api_url: { text: 'Base URL of the Bot API.', defaultText: '`global.telegram_api_url`' },
        http_config,
      },
    },
  },
};
