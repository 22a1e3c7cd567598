import { expect, it } from '@jest/globals';
import { Secret } from '../../../base/secret.ts';
import { DEFAULT_HTTP_CONFIG } from '../../../go/http-client/config/schema.ts';
import type { SendResult } from '../../../notify/notifier.ts';
import { ScriptedSender } from '../../testing/scripted-sender.ts';
import { senderDeps } from '../../testing/senders.ts';
import { TelegramListener } from './listener.ts';

it('redacts the button token of a reply that a gateway echoes', async () => {
  const listener = new TelegramListener({
    http: DEFAULT_HTTP_CONFIG,
    apiUrl: 'http://127.0.0.1',
    token: { value: new Secret('bot-secret'), file: undefined },
  });
  const updates = { ok: true, result: [{ update_id: 1, callback_query: { data: 'pressed' } }] };
  const reply = {
    text: '',
    address: '',
    isAcknowledged: true,
    isAnnounced: false,
    needsAction: true,
    token: 'button-secret',
  };
  const { signal } = new AbortController();
  let result: SendResult | undefined;
  await listener.listen({
    sender: new ScriptedSender(JSON.stringify(updates), '{"ok":true}', [
      502,
      'callback_data: button-secret',
    ]),
    deps: senderDeps(),
    signal,
    onConnected: () => undefined,
    onPress: async (press) => {
      result = await press.reply(reply, signal);
    },
  });
  expect(result).toMatchObject({ message: expect.stringContaining('callback_data: <redacted>') });
});
