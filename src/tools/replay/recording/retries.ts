import { SECOND_MS } from '../../../base/duration.ts';
import { CodedError } from '../../../base/errors.ts';
import { type ApiClient, ResponseError } from '../../../cli/api-client.ts';

/** Long enough for a load balancer to notice a restarted replica. */
const RETRY_DELAYS_MS = [1, 2, 4, 8].map((seconds) => seconds * SECOND_MS);

/** Stores agree on neither the status code nor the wording for their limits of samples, series and time. */
const QUERY_LIMIT = /too many (?:samples|series|points)|exceed|more than|limit|timed out/i;

/** Whether a query for a shorter period may succeed. */
export function isQueryTooLarge(error: unknown): boolean {
  return error instanceof ResponseError && error.status !== 429 && QUERY_LIMIT.test(error.message);
}

/** Retries transient errors. A server that has never responded is more likely a wrong URL, so that fails immediately. */
export function withRetries(
  client: ApiClient,
  pause: (delayMs: number) => Promise<void>,
): ApiClient {
  let hasResponded = false;
  return {
    request: async (...args) => {
      for (let attempt = 0; ; attempt++)
        try {
          const body = await client.request(...args);
          hasResponded = true;
          return body;
        } catch (error) {
          hasResponded ||= error instanceof ResponseError;
          const delayMs = RETRY_DELAYS_MS[attempt];
          if (delayMs === undefined || !hasResponded || !isTransient(error)) throw error;
          await pause(delayMs);
        }
    },
  };
}

function isTransient(error: unknown): boolean {
  if (error instanceof ResponseError)
    return [429, 500, 502, 503, 504].includes(error.status) && !isQueryTooLarge(error);
  return error instanceof CodedError && error.code === 'unreachable';
}
