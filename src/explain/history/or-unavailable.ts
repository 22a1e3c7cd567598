import { CodedError, messageOf } from '../../base/errors.ts';

/** @throws CodedError `unavailable` if the history query fails */
export async function orUnavailable<T>(query: Promise<T>): Promise<T> {
  try {
    return await query;
  } catch (error) {
    throw new CodedError('unavailable', `failed to read history: ${messageOf(error)}`, {
      cause: error,
    });
  }
}
