import { ApiError } from './http.ts';

/** Browsers open six HTTP/1.1 connections per server. Two stay free for polling. */
const MAX_CONCURRENT = 4;

/**
 * Makes one request per item, and returns the results or errors in the same order. Once the server
 * is unreachable, the remaining items fail with that error instead of each waiting for a timeout.
 */
export async function settleEach<T, R>(
  items: readonly T[],
  request: (item: T) => Promise<R>,
): Promise<readonly (R | Error)[]> {
  const results: (R | Error)[] = [];
  const queue = items.entries();
  let unreachable: Error | undefined;
  const work = async (): Promise<void> => {
    for (const [index, item] of queue) {
      const result = unreachable ?? (await request(item).catch(toError));
      if (result instanceof ApiError && result.status === 0) unreachable = result;
      results[index] = result;
    }
  };
  await Promise.all(Array.from({ length: MAX_CONCURRENT }, work));
  return results;
}

export function toError(error: unknown): Error {
  return error instanceof Error ? error : new Error(String(error));
}
