import { expect, it } from '@jest/globals';
import { formatOutcome } from './explain-text.ts';

it.each([
  ['settled elsewhere', 'slack[0] sent by peer (all alerts resolved)'],
  ['unwanted', 'slack[0] not sent: send_resolved is false (all alerts resolved)'],
] as const)('the outcome that the API calls "%s" is printed as "%s"', (kind, text) => {
  const outcome = { integration: 'slack', index: 0, reason: 'all alerts resolved' } as const;
  expect(formatOutcome({ ...outcome, kind })).toBe(text);
});

it.each([
  [{ kind: 'sent', sentBy: 'am-1' }, 'slack[0] sent by am-1'],
  [{ kind: 'settled elsewhere', sentBy: 'am-1' }, 'slack[0] already sent by am-1'],
  [{ kind: 'skipped', alreadySent: true, sentBy: 'am-1' }, 'slack[0] already sent by am-1'],
  [{ kind: 'skipped', alreadySent: true }, 'slack[0] already sent'],
] as const)('names the sender of %j if it is known', (fields, text) => {
  expect(formatOutcome({ integration: 'slack', index: 0, reason: 'none', ...fields })).toBe(text);
});
