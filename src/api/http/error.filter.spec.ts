import { expect, it } from '@jest/globals';
import { CodedError } from '../../base/errors.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { LIMIT_EXCEEDED } from '../../on-call/acknowledgements/capacity.ts';
import { ErrorFilter } from './error.filter.ts';

it.each([
  ['invalid', 400],
  [LIMIT_EXCEEDED, 400],
  ['not_found', 404],
  ['conflict', 409],
  ['unavailable', 503],
])('maps the error code %s to status %d', (code, expected) => {
  const logger = new MemoryLogger();
  const { status, body } = new ErrorFilter(logger).toApiError(new CodedError(code, 'reason'));
  expect(status).toBe(expected);
  expect(JSON.parse(body)).toEqual({ code: expected, message: 'reason' });
  expect(logger.lines).toEqual([]);
});

it('logs an error with an unknown code and responds with status 500', () => {
  const logger = new MemoryLogger();
  const { status, body } = new ErrorFilter(logger).toApiError(new CodedError('other', 'reason'));
  expect(status).toBe(500);
  expect(body).toBe('"reason"\n');
  expect(logger.lines).toHaveLength(1);
});
