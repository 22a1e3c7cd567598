import { expect, it } from '@jest/globals';
import { CodedError, messageOf } from '../../../base/errors.ts';
import { ResponseError } from '../../../cli/api-client.ts';
import { withRetries } from './retries.ts';

const UNAVAILABLE = new ResponseError(503, 'unavailable');
const UNREACHABLE = new CodedError('unreachable', 'connection refused');

it.each([
  ['retries a 503 and a lost connection', [UNAVAILABLE, UNREACHABLE], 'body', 3],
  ['retries a rate limit', [new ResponseError(429, 'limit exceeded')], 'body', 2],
  ['fails after five attempts', Array<Error>(5).fill(UNAVAILABLE), UNAVAILABLE.message, 5],
  ['does not retry a server that has never responded', [UNREACHABLE], UNREACHABLE.message, 1],
  ['does not retry a 401', [new ResponseError(401, 'no org id')], 'no org id', 1],
  ['does not retry a query timeout', [new ResponseError(503, 'query timed out')], 'timed out', 1],
])('%s', async (_, errors, expected, expectedAttempts) => {
  let attempts = 0;
  const request = async (): Promise<string> => {
    const error = errors[attempts++];
    if (error !== undefined) throw error;
    return 'body';
  };
  const result = withRetries({ request }, async () => undefined)
    .request('GET', '/')
    .catch(messageOf);
  expect([await result, attempts]).toEqual([expect.stringContaining(expected), expectedAttempts]);
});
