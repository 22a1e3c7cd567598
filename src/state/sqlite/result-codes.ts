import { CodedError } from '../../base/errors.ts';

const SQLITE_ERROR = 1;
export const SQLITE_BUSY = 5;
const SQLITE_CORRUPT = 11;
const SQLITE_NOTADB = 26;

/** The extended result code; undefined if the error is not SQLite's. */
export function extendedCodeOf(error: unknown): number | undefined {
  // No `instanceof`: under Jest, Node's errors come from another realm.
  const isCoded = typeof error === 'object' && error !== null && 'errcode' in error;
  return isCoded ? Number(error.errcode) : undefined;
}

/** The low byte of the extended result code. */
export function primaryCodeOf(error: unknown): number | undefined {
  const code = extendedCodeOf(error);
  return code === undefined ? undefined : code & 0xff;
}

export function isCorruption(error: unknown): boolean {
  if (error instanceof CodedError) return error.code === 'storage-damaged';
  const code = primaryCodeOf(error);
  return code === SQLITE_CORRUPT || code === SQLITE_NOTADB;
}

/** For errors while loading. A corrupt schema fails as an invalid query, and a corrupt value as invalid JSON or an oversized number. */
export function isInvalidContent(error: unknown): boolean {
  const { name } = error as Error;
  const isInvalidValue = name === 'SyntaxError' || name === 'RangeError';
  return isCorruption(error) || primaryCodeOf(error) === SQLITE_ERROR || isInvalidValue;
}
