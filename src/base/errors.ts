import type { ErrorReason } from '../contract/common.ts';
import { explainOpenSslErrors } from './openssl-errors.ts';
import { redactPasswords } from './redact-passwords.ts';

/** An error with a machine-readable code. The message should name the location and the fix. */
export class CodedError extends Error {
  readonly code: string;

  constructor(code: string, message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = 'CodedError';
    this.code = code;
  }
}

/** A change that a user may not make. The API reports `reason`, which the web UI translates. */
export class RejectedChange extends CodedError {
  readonly reason: ErrorReason | undefined;

  constructor(code: string, message: string, reason: ErrorReason | undefined) {
    super(code, message);
    this.reason = reason;
  }
}

/** Node appends this to certificate errors. The option has no effect on Tocsin, which loads the CAs itself. */
const SYSTEM_CA_ADVICE =
  '; if the root CA is installed locally, try running Node.js with --use-system-ca';

/**
 * The message of any thrown value. Avoids `instanceof`, because errors may come from another realm,
 * as in Jest.
 */
export function messageOf(error: unknown): string {
  if (typeof error === 'object' && error !== null && 'message' in error)
    return explainOpenSslErrors(String(error.message).replace(SYSTEM_CA_ADVICE, ''));
  return String(error);
}

/** The properties that a thrown value may have. */
interface Thrown {
  readonly name?: unknown;
  readonly code?: unknown;
  readonly cause?: unknown;
  readonly stack?: unknown;
  /** Set by {@link withStack}. */
  readonly unexpectedStack?: string;
}

const BUG_TYPES: readonly unknown[] = ['TypeError', 'RangeError', 'ReferenceError'];
/** Node's other codes on these types report invalid input, such as `ERR_INVALID_URL`. */
const BUG_CODES: readonly unknown[] = [undefined, 'ERR_INVALID_ARG_TYPE'];
/** Ends a circular chain of causes. */
const MAX_CAUSES = 10;

/**
 * The stack trace of an unexpected error; undefined for an expected failure. An error is unexpected if its root cause has
 * a type that JavaScript throws for bugs, or if it is {@link unhandled}. To report such a type as invalid input, wrap it
 * without `cause`. The trace has no message, so it needs no redaction.
 */
export function stackOf(error: unknown): string | undefined {
  let root = Object(error) as Thrown;
  for (let depth = 0; depth < MAX_CAUSES && root.cause !== undefined; depth++)
    root = Object(root.cause) as Thrown;
  const isBug = BUG_TYPES.includes(root.name) && BUG_CODES.includes(root.code);
  return isBug ? formatStack(root) : root.unexpectedStack;
}

/** Marks an error of any type as unexpected, because only a last-resort handler caught it. */
export function unhandled(error: unknown): Error {
  const stack = stackOf(error) ?? formatStack(Object(error) as Thrown);
  return new Error(messageOf(error), withStack(stack));
}

/** Gives an error a result of {@link stackOf}, in place of a cause that has secrets or is on another thread. */
export function withStack(stack: string | undefined): ErrorOptions {
  return stack === undefined ? {} : { cause: { unexpectedStack: stack } satisfies Thrown };
}

/** An error as plain data, for results and for messages between threads. */
export interface ErrorSummary {
  readonly message: string;
  /** Set only for an unexpected error. */
  readonly stack?: string | undefined;
}

export function summarizeError(error: unknown): ErrorSummary {
  const stack = stackOf(error);
  return { message: messageOf(error), ...(stack !== undefined && { stack }) };
}

/** The text for a terminal: the message, followed by the stack trace if the error is unexpected. */
export function formatError(error: unknown): string {
  const { message, stack } = summarizeError(error);
  return stack === undefined ? message : `${redactPasswords(message)}\n${stack}`;
}

/** The error's type and frames. The message is removed first, because its lines could look like frames. */
function formatStack(error: Thrown): string | undefined {
  if (typeof error.stack !== 'string') return undefined;
  const lines = error.stack.replace(`: ${messageOf(error)}`, '').split('\n');
  return [String(error.name), ...lines.filter((line) => line.startsWith('    at '))].join('\n');
}
