import { expect, it } from '@jest/globals';
import { isRejected } from './retry-rules.ts';

it.each([
  ['other', false],
  ['requestError', false],
  ['serverError', true],
] as const)('a retryable failure with reason %s counts as rejected: %s', (reason, expected) => {
  expect(isRejected({ kind: 'failed', retry: true, reason, message: '' })).toBe(expected);
});
