import { createHash } from 'node:crypto';
import { compareBytewise } from '../../../base/compare.ts';
import { keyForBody } from '../../../notify/attempts/idempotency.ts';
import type { Notification } from '../../../notify/notifier.ts';
import type { Correct } from '../../http/corrector.ts';
import { groupKeyHash } from '../../payload/group-key-hash.ts';
import { oneLine } from '../../payload/one-line.ts';
import { nonBlank, type Texts, unlessItFails } from '../../templating.ts';
import { truncateRunes } from '../../payload/truncate.ts';
import { goQuery } from '../../../go/http-client/url-parts.ts';
import type { SnsConfig } from './schema.ts';

/**
 * Maximum bytes of a message including attributes, bytes of an SMS, and characters of a subject. Source: SNS quotas and
 * the `Publish` documentation.
 */
const LIMITS = { message: 256 * 1024, sms: 1600, subject: 99 };

/** Source: "Message attribute items and validation" in the SNS documentation. */
const ATTRIBUTE_NAME = /^[\w-]+(?:\.[\w-]+)*$/;

/** The form body of a `Publish` request, and its target if configured. */
export interface SnsPublication {
  readonly apiUrl: string;
  readonly body: string;
}

export function snsPublication(
  config: SnsConfig,
  notification: Notification,
  texts: Texts,
  correct: Correct,
): SnsPublication {
  const topicArn = texts.required(config.topicArn ?? '');
  // Even the essential message has them, because subscriptions filter on attributes.
  const rendered = attributesOf(config, texts);
  const given = correct(
    'attributes',
    rendered,
    rendered.filter(([name]) => ATTRIBUTE_NAME.test(name)),
  );
  const maxBytes =
    config.phoneNumber === undefined ? LIMITS.message - sizeOf([...given, TRUNCATED]) : LIMITS.sms;
  const rejected: string[] = [];
  const fits = (text: string): boolean => {
    const isWithinLimit = Buffer.byteLength(text) <= maxBytes;
    if (!isWithinLimit) rejected.push(text);
    return isWithinLimit;
  };
  const message = nonBlank(
    texts,
    (each) => each.message(config.message, fits),
    (text) => text === '',
  );
  const attributes = rejected.length > 0 ? [...given, TRUNCATED] : given;
  const isFifo = topicArn.endsWith('.fifo');
  const subject =
    config.subject === '' || texts.isEssential === true
      ? ''
      : subjectOf(texts.detail(config.subject, 'Alertmanager'));
  const body = goQuery({
    Action: 'Publish',
    Version: '2010-03-31',
    Message: message,
    ...entries(attributes),
    ...(isFifo && {
      MessageDeduplicationId: deduplicationId(notification, message),
      MessageGroupId: groupKeyHash(notification),
    }),
    ...(config.topicArn !== undefined && { TopicArn: topicArn }),
    ...(config.phoneNumber !== undefined && { PhoneNumber: texts.required(config.phoneNumber) }),
    ...(config.targetArn !== undefined && { TargetArn: texts.required(config.targetArn) }),
    ...(subject !== '' && { Subject: subject }),
  });
  return { apiUrl: texts.required(config.apiUrl), body };
}

/** SNS silently drops a message whose ID it has seen within five minutes. A test notification has no idempotency key. */
function deduplicationId(
  { groupKey, nowMs, idempotencyKey }: Notification,
  message: string,
): string {
  if (idempotencyKey !== undefined) return keyForBody(idempotencyKey, message);
  return createHash('sha256').update(`${groupKey}\0${nowMs}\0${message}`).digest('hex');
}

/** SNS rejects subjects that are too long, start with a space, or contain line breaks or control characters. */
function subjectOf(text: string): string {
  return truncateRunes(oneLine(text).trimStart(), LIMITS.subject);
}

type Attribute = readonly [name: string, value: string];

/** Marks a message that omits alerts. */
const TRUNCATED: Attribute = ['truncated', 'true'];

/** SNS rejects empty attributes. */
function attributesOf(config: SnsConfig, texts: Texts): readonly Attribute[] {
  return Object.entries(config.attributes).flatMap(([template, given]) => {
    const name = unlessItFails(texts, () => texts.required(template)) ?? '';
    const value = texts.detail(given);
    return name === '' || value === '' ? [] : [[name, value] as const];
  });
}

/** Names and types count toward the size too. */
function sizeOf(attributes: readonly Attribute[]): number {
  return attributes.reduce((sum, parts) => sum + Buffer.byteLength(`${parts.join('')}String`), 0);
}

function entries(attributes: readonly Attribute[]): Readonly<Record<string, string>> {
  const sorted = [...new Map(attributes)].sort(([a], [b]) => compareBytewise(a, b));
  return Object.fromEntries(
    sorted.flatMap(([name, value], i) => {
      const entry = `MessageAttributes.entry.${i + 1}`;
      return [
        [`${entry}.Name`, name],
        [`${entry}.Value.DataType`, 'String'],
        [`${entry}.Value.StringValue`, value],
      ];
    }),
  );
}
