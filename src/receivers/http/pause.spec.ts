import { expect, it } from '@jest/globals';
import { pauseOf } from './pause.ts';

const date = 'Fri, 18 Dec 2026 10:00:00 GMT';
const in7s = Date.parse(date) + 7000;

it.each<[string, number, Readonly<Record<string, string>>, string, number | undefined]>([
  ['seconds', 429, { 'retry-after': '30' }, '', 30_000],
  ['nothing in a 202, where it is a polling interval', 202, { 'retry-after': '30' }, '', undefined],
  ['nothing in a 500', 500, { 'retry-after': '30' }, '', undefined],
  ['nothing in a 400', 400, { 'x-ratelimit-remaining': '0', 'retry-after': '2' }, '', undefined],
  [
    'an exhausted quota in a 403',
    403,
    { 'x-ratelimit-remaining': '0', 'retry-after': '2' },
    '',
    2000,
  ],
  ['fractional seconds, as sent by Discord', 429, { 'retry-after': '0.35' }, '', 350],
  ['a short maintenance', 503, { 'retry-after': '2' }, '', 2000],
  ['at most five seconds in a 503', 503, { 'retry-after': '3600' }, '', 5000],
  ['a date', 429, { 'retry-after': new Date(in7s).toUTCString(), date }, '', 7000],
  ['a date in the past', 503, { 'retry-after': 'Fri, 18 Dec 2026 09:00:00 GMT', date }, '', 0],
  ['a date without a Date header', 503, { 'retry-after': date }, '', undefined],
  [
    'an exhausted quota',
    200,
    { 'x-ratelimit-remaining': '0', 'x-ratelimit-reset-after': '2' },
    '',
    2000,
  ],
  [
    'nothing if quota remains',
    200,
    { 'x-ratelimit-remaining': '3', 'x-ratelimit-reset-after': '2' },
    '',
    undefined,
  ],
  [
    'a timestamp in milliseconds, as sent by Rocket.Chat',
    429,
    { 'x-ratelimit-reset': `${in7s}`, date },
    '',
    7000,
  ],
  ['a timestamp in seconds', 429, { 'x-ratelimit-reset': `${in7s / 1000}`, date }, '', 7000],
  ['the body, as Telegram does', 429, {}, '{"parameters":{"retry_after":5}}', 5000],
  [
    'nothing in a success whose quota resets in minutes',
    200,
    { 'x-ratelimit-remaining': '0', 'x-ratelimit-reset': '600' },
    '',
    undefined,
  ],
  ['nonsense', 429, { 'retry-after': 'soon' }, '{', undefined],
  ['nothing', 429, {}, '', undefined],
])('detects a pause requested by %s', (_name, status, headers, body, pause) => {
  expect(pauseOf({ status, headers, body })).toBe(pause);
});
