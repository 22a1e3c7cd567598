import { expect, it, jest } from '@jest/globals';
import { ManualClock } from '../base/testing/manual-clock.ts';
import { NOTES } from './log/notes.ts';
import { ownersOf } from './log/slots.ts';
import { TargetLog } from './target-log.ts';
import { memoryLog } from './testing/memory-log.ts';

const SENT = { firing: [1n], resolved: [], receiverData: new Map(), expiryMs: 0 };
const idOf = (index: number) => ({ groupName: 'team', integration: 'webhook', index });

function setUp() {
  const clock = new ManualClock();
  const log = memoryLog(clock);
  const listOf = (...digests: readonly string[]): TargetLog[] => {
    const owners = ownersOf(digests.map((addressDigest, index) => ({ addressDigest, index })));
    return owners.map(({ position }) => new TargetLog(log, idOf(position), owners));
  };
  return { clock, log, listOf };
}

it('searches nothing for the only integration of its type', async () => {
  const { clock, log, listOf } = setUp();
  const [only] = listOf('a');
  await only?.record('g', SENT, clock.now());
  const peek = jest.spyOn(log.of(idOf(0)), 'peek');
  expect(only?.query('g')).toBeDefined();
  expect(peek).not.toHaveBeenCalled();
});

it('does not trust an owner that another program has copied to its own notification', async () => {
  const { clock, log, listOf } = setUp();
  await listOf('a')[0]?.record('g', SENT, clock.now());
  const slot = log.of(idOf(0));
  const receiverData = slot.query('g')?.receiverData ?? new Map();
  await slot.record('g', { ...SENT, receiverData }, clock.now() + 1);
  expect(listOf('b', 'a').map((each) => each.query('g') !== undefined)).toEqual([true, false]);
});

it('notes the owner of an attempt whose outcome is unknown', async () => {
  const { clock, listOf } = setUp();
  const attempt = { ...SENT, key: 'ab', content: 'cd', mayResolveGroup: false };
  await listOf('a')[0]?.markUnconfirmed('g', attempt, clock.now());
  const entries = listOf('b', 'a').map((each) => each.query('g'));
  expect(entries.map((each) => each && NOTES.owner.read(each)?.digest)).toEqual([undefined, 'a']);
});
