import type { NotificationWarning } from '../../../contract/history.ts';
import { CodedError, summarizeError } from '../../../base/errors.ts';
import { withTimeout } from '../../../base/timeout.ts';
import type { SendResult } from '../../../notify/notifier.ts';
import { attempt, unrecognizedResponse } from '../../http/attempt.ts';
import { type SendWithButton, withButton } from '../../buttons/with-button.ts';
import type { ReceiverDeps } from '../../deps.ts';
import { Corrector } from '../../http/corrector.ts';
import { readSecret } from '../../http/read-secret.ts';
import type { ReadText } from '../../../go/http-client/file-texts.ts';
import type { HttpResponse } from '../../../go/http-client/http-sender.ts';
import { withIntegrationTimeout } from '../../../go/http-client/integration-timeout.ts';
import type { SendFunction } from '../../http/http-notifier.ts';
import { pauseInBody } from '../../http/pause.ts';
import { objectAt, parsedObject, textAt } from '../../../go/http-client/reply.ts';
import { causeOfStatus } from '../../http/retry.ts';
import { withWarnings } from '../../http/with-warnings.ts';
import type { Texts } from '../../templating.ts';
import { groupLink } from '../../texts/alerts-link.ts';
import { telegramPayload, type TelegramText, telegramText, withoutMarkup } from './payload.ts';
import type { TelegramConfig } from './schema.ts';

/** Allows one immediate retry without markup and one with a migrated chat ID. */
const MAX_REQUESTS = 3;
/** The flush's timeout does not abort a request, so it needs its own. Equal to that of an SMTP response. */
const DEFAULT_TIMEOUT_MS = 5 * 60_000;

/** Sends each notification to a Telegram chat. As in Alertmanager, only template errors are permanent. */
export function createTelegramSend(config: TelegramConfig, deps: ReceiverDeps): SendFunction {
  const { clock, readText, templating } = deps;
  const timeout = { kind: 'telegram', timeoutMs: config.timeoutMs };
  const withRequestTimeout = (
    signal: AbortSignal,
    run: (limited: AbortSignal) => Promise<SendResult>,
  ): Promise<SendResult> =>
    config.timeoutMs > 0
      ? withIntegrationTimeout(clock, timeout, signal, run)
      : withTimeout(clock, DEFAULT_TIMEOUT_MS, 'no response within 5 minutes', signal, run);
  // Cached: a rate-limited chat allows one request at a time, so a notification that had to rediscover the ID would
  // never succeed. Not in the notification log, where a forged entry would redirect notifications to any chat.
  const moved = new Map<string, string>();
  const post = async (
    rendered: TelegramText,
    ...[sender, , signal, button]: Parameters<SendWithButton>
  ): Promise<SendResult> => {
    let message = rendered;
    const buttonToken = button?.();
    let token: string;
    let chatId: string;
    try {
      token = await readSecret('bot_token', config.botToken, config.botTokenFile, readText);
      chatId = await chatOf(config, readText);
    } catch (error) {
      return { kind: 'failed', retry: true, reason: 'other', ...summarizeError(error) };
    }
    const configured = chatId;
    chatId = moved.get(configured) ?? configured;
    const url = `${config.apiUrl}/bot${token}/sendMessage`;
    const warnings: NotificationWarning[] = [];
    for (let left = MAX_REQUESTS; ; left--) {
      const seen: FixableError = {};
      const body = telegramPayload(config, chatId, message, buttonToken);
      const result = await withRequestTimeout(signal, (limited) =>
        attempt(sender, {
          url,
          body,
          signal: limited,
          notificationSignal: signal,
          secrets: [token],
          interpret,
          describe: (response) => describe(response, seen),
        }),
      );
      if (result.kind === 'sent') return withWarnings(result, warnings);
      if (left > 1 && seen.movedTo !== undefined && seen.movedTo !== chatId) {
        chatId = seen.movedTo;
        moved.set(configured, chatId);
        warnings.push({ code: 'chat_migrated', detail: chatId });
      } else if (left > 1 && seen.isMarkup === true && message.parseMode !== '') {
        warnings.push({ code: 'sent_as_plain_text', detail: result.message });
        message = withoutMarkup(message);
      } else return { ...result, retry: true };
    }
  };
  const corrector = new Corrector(templating);
  return withButton('telegram', deps.buttons, (sender, notification, ...rest) => {
    const build = (texts: Texts): TelegramText =>
      telegramText(config, texts, groupLink(deps.externalUrl, notification));
    return corrector.send(notification, build, (text) => post(text, sender, notification, ...rest));
  });
}

/** The causes of a rejection that an immediate retry can fix. */
interface FixableError {
  movedTo?: string;
  isMarkup?: boolean;
}

/** @throws CodedError if the file is unreadable or does not contain an integer */
async function chatOf({ chatId, chatIdFile }: TelegramConfig, read: ReadText): Promise<string> {
  if (chatIdFile === undefined) return String(chatId ?? 0);
  const content = await readSecret('chat_id', undefined, chatIdFile, read);
  if (!/^[-+]?\d+$/.test(content) || BigInt.asIntN(64, BigInt(content)) !== BigInt(content)) {
    throw new CodedError('bad_chat_id', `could not parse chat_id from ${chatIdFile}`);
  }
  return BigInt(content).toString();
}

function interpret({ body }: HttpResponse): SendResult {
  const reply = parsedObject(body);
  if (reply?.['ok'] === true) return { kind: 'sent' };
  if (reply?.['ok'] === undefined) return unrecognizedResponse(body, { retry: true });
  const code = Number(reply['error_code'] ?? 0);
  const pauseMs = pauseInBody(body);
  return {
    kind: 'failed',
    retry: true,
    ...causeOfStatus(code),
    message: `telegram: ${textAt(reply, 'description')} (${code})`,
    ...(pauseMs !== undefined && { pauseMs }),
  };
}

function describe({ body }: HttpResponse, seen: FixableError): string {
  const reply = parsedObject(body);
  if (reply === undefined) return body;
  const movedTo = objectAt(reply, 'parameters')?.['migrate_to_chat_id'];
  if (typeof movedTo === 'number') seen.movedTo = String(movedTo);
  const description = textAt(reply, 'description');
  seen.isMarkup = /can't parse|can't find end|entities/i.test(description);
  return description;
}
