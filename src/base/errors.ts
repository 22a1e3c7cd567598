/** An error with a machine-readable code. The message should name the location and the fix. */
export class CodedError extends Error {
  readonly code: string;

  constructor(code: string, message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = 'CodedError';
    this.code = code;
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
    return String(error.message).replace(SYSTEM_CA_ADVICE, '');
  return String(error);
}
