import { expect, it } from '@jest/globals';
import { withoutJson } from './error-text.ts';

it.each([
  [
    'status 400: {"code": 21211, "message": "Invalid \\"To\\" number", "more_info": "https://t.example", "status": 400}',
    'status 400: Invalid "To" number (code 21211)',
  ],
  [
    '{"status":"invalid event","message":"Event is invalid","errors":["no key","no summary"]}',
    'Event is invalid; no key; no summary',
  ],
  ['{"error":{"message":"Too many requests","details":null}}', 'Too many requests'],
  ['status 403: {"ok":false,"retry":3}', 'status 403: ok false, retry 3'],
  ['{"errmsg":"\\u4ee4\\u724c","trace":"0123…', '令牌'],
])('explains %s', (error, expected) => {
  expect(withoutJson(error)).toBe(expected);
});

it.each(['connection refused', 'invalid matcher {team="db"}', '{"message":"trunc'])(
  'keeps %s, which has no readable JSON',
  (error) => {
    expect(withoutJson(error)).toBe(error);
  },
);
