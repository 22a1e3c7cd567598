import { describe, expect, it } from '@jest/globals';
import type { Notification, SendFailure, SendResult } from '../../notify/notifier.ts';
import { aFlushedAlert, aNotification } from '../testing/notifications.ts';
import { ScriptedSender } from '../testing/scripted-sender.ts';
import type { ButtonTokens } from './deps.ts';
import { withButton } from './with-button.ts';

/** A token lists the instances of its alerts. */
const tokens: ButtonTokens = {
  buttonTokenOf: (_service, { alerts }) =>
    `token-${alerts.map(({ labels }) => labels.get('instance')).join('-')}`,
  isAcknowledged: ({ labels }) => labels.get('instance') === 'acknowledged',
};

const groupOf = (...instances: readonly string[]): Notification =>
  aNotification({
    alerts: instances.map((instance) =>
      aFlushedAlert(instance === 'resolved' ? 'resolved' : 'firing', { instance }),
    ),
  });

/** Makes attempts whose text has room for two groups. Requests with a button get `withToken`. Returns each one's token. */
async function send(
  notification: Notification,
  withToken: SendResult = { kind: 'sent' },
  attempts = 1,
) {
  const sent: (string | undefined)[] = [];
  const attempt = withButton(
    'slack',
    { services: {}, tokens },
    async (_sender, { digest, named }, _signal, button) => {
      if (digest) named?.(digest.slice(0, 2));
      sent.push(button?.());
      return button ? withToken : { kind: 'sent' };
    },
  );
  let result: SendResult | undefined;
  for (let i = 0; i < attempts; i++)
    result = await attempt(new ScriptedSender(), notification, new AbortController().signal);
  return { sent, result };
}

const failure = (changes: Partial<SendFailure>): SendFailure => ({
  kind: 'failed',
  retry: false,
  reason: 'clientError',
  message: 'invalid value token-a',
  ...changes,
});

describe('withButton', () => {
  it('covers only unacknowledged firing alerts', async () => {
    expect((await send(groupOf('a', 'resolved', 'acknowledged', 'b'))).sent).toEqual(['token-a-b']);
    expect((await send(groupOf('resolved', 'acknowledged'))).sent).toEqual([undefined]);
  });

  it('covers only the groups that a digest shows, and still reports them', async () => {
    const digest = ['a', 'b', 'c'].map((instance) => groupOf(instance));
    const reported: number[] = [];
    const named = ({ length }: readonly Notification[]): void => void reported.push(length);
    expect((await send({ ...groupOf('a', 'b', 'c'), digest, named })).sent).toEqual(['token-a-b']);
    expect(reported).toEqual([2]);
  });

  it.each(['announcement', 'shift-notice', 'relay'] as const)(
    'adds none to the kind %s',
    async (kind) => {
      expect((await send({ ...groupOf('a'), kind })).sent).toEqual([undefined]);
    },
  );

  it('sends without it after a rejection, with a warning that has no token', async () => {
    const { sent, result } = await send(groupOf('a'), failure({}));
    expect(sent).toEqual(['token-a', undefined]);
    const detail =
      'sent without the Acknowledge button, after a rejection: invalid value <redacted>';
    expect(result).toEqual({ kind: 'sent', warnings: [{ code: 'other', detail }] });
  });

  it.each(['serverError', 'clientError'] as const)(
    'sends without it after the second temporary %s in a row',
    async (reason) => {
      const { sent } = await send(groupOf('a'), failure({ reason, retry: true }), 2);
      expect(sent).toEqual(['token-a', 'token-a', undefined]);
    },
  );

  it.each<Partial<SendFailure>>([
    { reason: 'rateLimited' },
    { reason: 'authError' },
    { reason: 'serverError', isOutcomeUnknown: true },
    { reason: 'serverError', pauseMs: 1000 },
  ])('leaves %j to the pipeline', async (changes) => {
    expect((await send(groupOf('a'), failure(changes), 2)).sent).toEqual(['token-a', 'token-a']);
  });
});
