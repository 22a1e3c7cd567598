import { expect, it } from '@jest/globals';
import { CodedError, formatError, stackOf, unhandled, withStack } from './errors.ts';

const bug = new TypeError('bug');
const withCode = (code: string): Error => Object.assign(new TypeError('invalid'), { code });

it.each<[string, unknown]>([
  ['a TypeError', bug],
  ['a wrapped bug', new CodedError('template', 'failed', { cause: bug })],
  ['a bug on another thread', new Error('failed', withStack(stackOf(bug)))],
  ['an argument of the wrong type', withCode('ERR_INVALID_ARG_TYPE')],
  ['an unhandled error', unhandled(new Error('failed'))],
])('returns the stack trace of %s', (_title, error) => {
  expect(stackOf(error)).toMatch(/^\w*Error\n +at .*\.spec\.ts/);
});

it.each<[string, unknown]>([
  ['a plain error', new Error('connection closed')],
  ['an invalid URL', withCode('ERR_INVALID_URL')],
  ['a failed fetch', new TypeError('fetch failed', { cause: new Error('ECONNREFUSED') })],
  ['null', null],
])('returns no stack trace for %s', (_title, error) => {
  expect(stackOf(error)).toBeUndefined();
});

it('stops at a circular cause', () => {
  const error = new Error('circular');
  error.cause = error;
  expect(stackOf(error)).toBeUndefined();
});

it('omits the message from the stack trace, even if it looks like a frame', () => {
  expect(stackOf(new TypeError('s3cret\n    at s3cret'))).not.toContain('s3cret');
});

it('prints a stack trace only after the message of an unexpected error', () => {
  expect(formatError(new Error('not found'))).toBe('not found');
  expect(formatError(bug)).toMatch(/^bug\nTypeError\n +at /);
});
