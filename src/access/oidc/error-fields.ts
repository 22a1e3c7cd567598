import { messageOf, stackOf } from '../../base/errors.ts';
import type { LogFields } from '../../base/logger.ts';
import { logValue } from '../log-value.ts';

/** The properties that openid-client sets on an error or on one of its causes. */
interface ErrorDetails {
  readonly message?: unknown;
  readonly cause?: unknown;
  readonly status?: unknown;
  readonly error?: unknown;
  readonly error_description?: unknown;
  readonly expected?: unknown;
  /** The current time in seconds, if a timestamp claim is invalid. */
  readonly now?: unknown;
  readonly claim?: string;
  readonly claims?: Readonly<Record<string, unknown>>;
  readonly attribute?: string;
  readonly body?: Readonly<Record<string, unknown>>;
}

const MAX_CAUSES = 3;
/** openid-client wraps every network error in this message. */
const GENERIC_MESSAGE = 'something went wrong';

/** Log fields for an openid-client error, whose own message omits the values. `secrets` are redacted. */
export function errorFields(error: unknown, secrets: readonly string[]): LogFields {
  const chain = causeChain(error);
  const find = (key: keyof ErrorDetails): unknown =>
    chain.find((details) => details[key] !== undefined)?.[key];
  const messages = chain
    .filter(({ message }) => typeof message === 'string' && message !== GENERIC_MESSAGE)
    .map(messageOf);
  const redact = (text: unknown): string | undefined =>
    typeof text === 'string'
      ? logValue(secrets.reduce((rest, secret) => rest.replaceAll(secret, '<secret>'), text))
      : undefined;
  return {
    err: redact([...new Set(messages)].join(': ')),
    stack: stackOf(error),
    status: find('status'),
    provider_error: redact(find('error')),
    provider_description: redact(find('error_description')),
    ...chain.map(mismatchOf).find((mismatch) => mismatch !== undefined),
  };
}

function causeChain(error: unknown): readonly ErrorDetails[] {
  const chain = [Object(error) as ErrorDetails];
  while (chain.length <= MAX_CAUSES && chain.at(-1)?.cause !== undefined)
    chain.push(Object(chain.at(-1)?.cause) as ErrorDetails);
  return chain;
}

/** The nonce is omitted, because it protects a sign-in that may still be in progress. */
function mismatchOf(details: ErrorDetails): LogFields | undefined {
  const { claim, claims, attribute, body, expected, now } = details;
  const name = claim ?? attribute;
  if (name === undefined || name === 'nonce') return undefined;
  return { received: logValue((claims ?? body)?.[name]), expected: logValue(expected), now };
}
