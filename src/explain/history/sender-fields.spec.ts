import { expect, it } from '@jest/globals';
import type { FlushDetail } from '../../history/flush-event.ts';
import { senderFields } from './sender-fields.ts';

const EMAIL = { integration: 'email', index: 0 };

it.each([
  ['was sent', { firing: [0, 1], resolved: [1, 2] }, { alreadySent: true, sentBy: 'a' }],
  ['was not sent', { firing: [0, 2] }, {}],
])('describes a skipped flush whose resolution %s', (_title, listed, expected) => {
  const logged = [{ ...EMAIL, ...listed, sender: 'a' }];
  const detail = { replicaName: 'b', firing: 1, resolved: 1, perAlert: { logged } };
  const outcome = { ...EMAIL, kind: 'skipped', reason: 'none' } as const;
  expect(senderFields(outcome, detail as unknown as FlushDetail)).toEqual(expected);
});
