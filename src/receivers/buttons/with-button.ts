import type { ButtonService } from '../../contract/buttons.ts';
import { redactText } from '../../go/http-client/redact-text.ts';
import { REDACTED } from '../../go/http-client/redact-url.ts';
import type { Notification, SendResult } from '../../notify/notifier.ts';
import type { OutgoingCall } from '../calls/call-links.ts';
import type { SendFunction } from '../http/http-notifier.ts';
import type { ButtonDeps, ButtonTokens } from './deps.ts';

export const BUTTON_LABEL = 'Acknowledge';

/**
 * Returns the token of the message's button, or undefined if it gets none. Call it after rendering the text, which decides
 * how many groups of a digest fit. `recipient` is for services that do not identify the user.
 */
export type ButtonToken = (recipient?: string) => string | undefined;

export type SendWithButton = (
  ...request: [...Parameters<SendFunction>, button?: ButtonToken]
) => Promise<SendResult>;

/** Offers `send` a button, and sends the message again without it if the service rejects the request. */
export function withButton(
  service: ButtonService,
  deps: ButtonDeps | undefined,
  send: SendWithButton,
): SendFunction {
  if (deps === undefined) return send;
  let temporaryErrors = 0;
  return async (sender, notification, signal) => {
    let shown: readonly Notification[] = [];
    const named = (groups: readonly Notification[]): void => {
      if (groups.length > shown.length) shown = groups;
      notification.named?.(groups);
    };
    const issued: string[] = [];
    const button: ButtonToken = (recipient = '') => {
      const scope = scopeOf(notification, shown, deps.tokens);
      const token = scope && deps.tokens.buttonTokenOf(service, { ...scope, recipient });
      if (token !== undefined) issued.push(token);
      return token;
    };
    const result = redact(await send(sender, { ...notification, named }, signal, button), issued);
    if (issued.length === 0) return result;
    // One temporary error is usually transient, but a compatible service may always fail on a field that it does not know.
    const failure = possibleRejection(result);
    temporaryErrors = failure === 'temporary' ? temporaryErrors + 1 : 0;
    const isRejected = failure === 'permanent' || temporaryErrors > 1;
    if (result.kind === 'sent' || !isRejected) return result;
    const plain = await send(sender, notification, signal);
    if (plain.kind === 'failed') return plain;
    const detail = `sent without the ${BUTTON_LABEL} button, after a rejection: ${result.message}`;
    return { ...plain, warnings: [{ code: 'other', detail }, ...(plain.warnings ?? [])] };
  };
}

/** The unacknowledged firing alerts that the message describes. The groups that a digest omits follow in another message. */
function scopeOf(
  notification: Notification,
  shown: readonly Notification[],
  tokens: ButtonTokens,
): Omit<OutgoingCall, 'recipient'> | undefined {
  const { kind, nowMs, digest = [notification] } = notification;
  if (kind === 'test') return { groupKeys: [], alerts: [], nowMs };
  if (kind !== 'alerts') return undefined;
  const groups = shown.length > 0 ? shown : digest;
  const open = groups
    .flatMap(({ alerts }) => alerts)
    .filter(({ alert, status }) => status === 'firing' && !tokens.isAcknowledged(alert));
  const alerts = [...new Map(open.map(({ alert }) => [alert.labels, alert])).values()];
  const groupKeys = groups.map(({ groupKey }) => groupKey);
  return alerts.length === 0 ? undefined : { groupKeys, alerts, nowMs };
}

/** Classifies a failure that the button may have caused. Undefined if the request may have been delivered, or a pause was requested. */
function possibleRejection(result: SendResult): 'permanent' | 'temporary' | undefined {
  if (result.kind === 'sent' || result.isOutcomeUnknown === true || result.pauseMs !== undefined)
    return undefined;
  // Slack reports its internal errors with status 200, which Alertmanager's metrics count as client errors.
  if (result.reason === 'clientError') return result.retry ? 'temporary' : 'permanent';
  return result.reason === 'serverError' ? 'temporary' : undefined;
}

/** Services echo the message in their responses, which viewers can read. A token acknowledges without a login. */
function redact(result: SendResult, tokens: readonly string[]): SendResult {
  // Responses are truncated, so the start of a token is enough to match it.
  const patterns = tokens.map((token) => new RegExp(`${token.slice(0, 16)}[\\w-]*`, 'g'));
  const safe = (text: string): string => redactText(text, patterns, REDACTED);
  if (result.kind === 'failed') return { ...result, message: safe(result.message) };
  const { response, warnings } = result;
  return {
    ...result,
    ...(response && { response: () => safe(response()) }),
    ...(warnings && { warnings: warnings.map((each) => ({ ...each, detail: safe(each.detail) })) }),
  };
}
