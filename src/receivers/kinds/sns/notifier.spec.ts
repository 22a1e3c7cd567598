import { describe, expect, it } from '@jest/globals';
import { Secret } from '../../../base/secret.ts';
import type { Notification, SendResult } from '../../../notify/notifier.ts';
import { configOf } from '../../testing/configs.ts';
import { aNotification } from '../../testing/notifications.ts';
import { receiverDeps } from '../../testing/samples.ts';
import { ScriptedSender } from '../../testing/scripted-sender.ts';
import { sns } from './index.ts';
import { snsSchema } from './schema.ts';

function notify(
  sender: ScriptedSender,
  region: string,
  { topicArn = 'arn:t', notification = aNotification() } = {},
): Promise<SendResult> {
  const sigv4 = { region, access_key: 'AKID', secret_key: new Secret('aws-secret') };
  const deps = { ...receiverDeps(), createHttpSender: () => sender };
  const notifier = sns.build(configOf(snsSchema, { topic_arn: topicArn, sigv4 }), deps);
  return notifier.notify(notification, new AbortController().signal);
}

async function deduplicationId(
  topicArn: string,
  fields: Partial<Notification>,
): Promise<string | null> {
  const sender = new ScriptedSender('{}');
  await notify(sender, 'eu-west-1', { topicArn, notification: { ...aNotification(), ...fields } });
  return new URLSearchParams(sender.requests[0]?.body).get('MessageDeduplicationId');
}

describe('sns', () => {
  it('derives the deduplication ID of a FIFO topic, and no other, from the idempotency key', async () => {
    const id = await deduplicationId('arn:t.fifo', { idempotencyKey: 'abc123' });
    expect(id).toMatch(/^[0-9a-f]{32}$/);
    expect(await deduplicationId('arn:t.fifo', { idempotencyKey: 'abc123', nowMs: 1 })).toBe(id);
    expect(await deduplicationId('arn:t.fifo', { idempotencyKey: 'abc124' })).not.toBe(id);
    expect(await deduplicationId('arn:t', { idempotencyKey: 'abc123' })).toBeNull();
  });

  it('gives each test notification to a FIFO topic its own deduplication ID', async () => {
    const first = await deduplicationId('arn:t.fifo', { nowMs: 1000 });

    expect(first).toMatch(/^[0-9a-f]{64}$/);
    expect(await deduplicationId('arn:t.fifo', { nowMs: 2000 })).not.toBe(first);
  });

  it('publishes to the regional endpoint', async () => {
    const sender = new ScriptedSender('{}');
    await notify(sender, 'cn-north-1');
    expect(sender.requests[0]?.url).toBe('https://sns.cn-north-1.amazonaws.com.cn/');
  });

  it('retries throttling, which AWS reports with status 400', async () => {
    const reply = '<E><Error><Code>Throttling</Code><Message>Rate &lt;x&gt;</Message></Error></E>';
    const sender = new ScriptedSender([400, reply]);
    expect(await notify(sender, 'eu-west-1')).toMatchObject({
      kind: 'failed',
      retry: true,
      reason: 'rateLimited',
      message: 'unexpected status code 400: Rate <x>',
    });
  });
});
