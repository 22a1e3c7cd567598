import { expect, it } from '@jest/globals';
import { configOf } from '../../testing/configs.ts';
import { aNotification } from '../../testing/notifications.ts';
import { receiverDeps } from '../../testing/samples.ts';
import { ScriptedSender } from '../../testing/scripted-sender.ts';
import { createPagerdutySend } from './notifier.ts';
import { pagerdutySchema } from './schema.ts';

it('reports an empty key file as a configuration error', async () => {
  const send = createPagerdutySend(
    configOf(pagerdutySchema, { routing_key_file: '/key' }),
    receiverDeps({ readText: () => Promise.resolve('\n') }),
  );
  const result = await send(new ScriptedSender(), aNotification(), new AbortController().signal);
  expect(result).toMatchObject({ kind: 'failed', retry: false, reason: 'configError' });
});
