import { CodedError } from '../../../base/errors.ts';

const PERMANENT = 'aws_credentials_invalid';

/** A failed credential lookup. Only one that is not `permanent` is retried. */
export function credentialsError(
  message: string,
  kind: 'permanent' | 'transient',
  options?: ErrorOptions,
): CodedError {
  const code = kind === 'permanent' ? PERMANENT : 'aws_credentials_unavailable';
  return new CodedError(code, message, options);
}

/** Compares the code, because the SDK bundle has its own copy of the error class. */
export function isPermanentFailure(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === PERMANENT;
}
