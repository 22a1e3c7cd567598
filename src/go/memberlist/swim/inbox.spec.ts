import { expect, it } from '@jest/globals';
import { Inbox } from './inbox.ts';
import { aliveMember, at } from './testing/harness.ts';

const userMessage = (mark: number) =>
  ({ kind: 'user', data: new Uint8Array([mark]), from: at(1) }) as const;

it('returns alive messages first, and the newest first', () => {
  const inbox = new Inbox(10);
  for (const message of [userMessage(1), aliveMember(1), userMessage(2), aliveMember(2)])
    inbox.push(message);
  const order = [1, 2, 3, 4].map(() => inbox.pop());
  expect(order).toEqual([aliveMember(2), aliveMember(1), userMessage(2), userMessage(1)]);
  expect(inbox.empty).toBe(true);
});

it('limits each queue to its depth', () => {
  const inbox = new Inbox(2);
  expect([1, 2, 3].map((mark) => inbox.push(userMessage(mark)))).toEqual([true, true, false]);
  expect([1, 2, 3].map((n) => inbox.push(aliveMember(n)))).toEqual([true, true, false]);
});
