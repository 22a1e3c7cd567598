import { expect, it } from '@jest/globals';
import { Secret } from '../../../base/secret.ts';
import { DEFAULT_HTTP_CONFIG } from '../../../go/http-client/config/schema.ts';
import { configOf } from '../../testing/configs.ts';
import { aNotification } from '../../testing/notifications.ts';
import { receiverDeps } from '../../testing/samples.ts';
import { ScriptedSender } from '../../testing/scripted-sender.ts';
import { createNtfySend } from './notifier.ts';
import { ntfySchema } from './schema.ts';

it('redacts the answer topic from the response', async () => {
  const server = { http: DEFAULT_HTTP_CONFIG, url: new Secret('http://127.0.0.1') };
  const buttons = {
    services: { ntfy: { ...server, topic: 'answers', answerUrl: 'http://ntfy.test/answers' } },
    tokens: { buttonTokenOf: () => 'token', isAcknowledged: () => false },
  };
  const config = configOf(ntfySchema, { url: server.url, topic: new Secret('pages') });
  const send = createNtfySend(config, { ...receiverDeps(), buttons });
  const sender = new ScriptedSender('{"actions":[{"url":"http://ntfy.test/answers"}]}');
  const result = await send(sender, aNotification(), new AbortController().signal);
  expect(result.kind === 'sent' && result.response?.()).toContain('http://ntfy.test/<redacted>');
});
