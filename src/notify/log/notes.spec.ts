import { describe, expect, it } from '@jest/globals';
import { entryOf, type LogEntry } from './log-entry.ts';
import { type NoteChanges, NOTES, type ReceiverData, withNotes } from './notes.ts';

const SENT_MS = 1_767_225_600_000;
const SENT_NS = 1_767_225_600_000_000_000n;
const ONE = '0000000000000001';

function entryWith(receiverData: ReceiverData, { laterMs = 0, firing = [1n, 2n] } = {}): LogEntry {
  const timestampNs = SENT_NS + BigInt(laterMs) * 1_000_000n;
  const record = {
    groupKey: '{}:{}',
    receiver: { groupName: 'team', integration: 'webhook', index: 0 },
    firing: BigUint64Array.from(firing),
    resolved: new BigUint64Array(),
    receiverData,
    timestampNs,
    expiresAtNs: timestampNs,
  };
  return entryOf(record, Infinity);
}

// The values are those that releases store.
// prettier-ignore
const CASES: readonly [name: keyof typeof NOTES, value: unknown, stored: object, isStamped: boolean][] = [
  ['unconfirmed', { key: 'ab', content: 'cd' }, { tocsin_unconfirmed: `${SENT_NS}:ab:cd` }, true],
  ['notifiedAtNs', 5n, { tocsin_renewed: SENT_NS, tocsin_notified: 5n }, true],
  ['clockId', 'c1', { tocsin_clock: 'c1' }, false],
  ['sender', 'tocsin-1:9094', { tocsin_sender: `${SENT_NS}:tocsin-1:9094` }, true],
  ['owner', { position: 1, digest: '0a1b' }, { tocsin_owner: `${SENT_NS}:1:0a1b` }, true],
  ['callId', 'CA1', { tocsin_call: 'CA1' }, false],
  ['inheritance', { inheritedFrom: 'db', isCombined: true }, { tocsin_combined: 1n, tocsin_inherited: BigInt(SENT_MS), tocsin_inherited_from: 'db' }, true],
  ['mutedFiring', [1n], { tocsin_muted: ONE }, false],
  ['requested', [1n], { tocsin_listed: `0000000000000003:${ONE}` }, true],
  ['closesCarriedOver', true, { tocsin_carry_over: BigInt(SENT_MS) }, true],
];

describe.each(CASES)('the note %s', (name, value, stored, isStamped) => {
  const data: ReceiverData = new Map(Object.entries(stored));

  it('keeps its stored form', () => {
    const changes = { [name]: value } as NoteChanges;
    expect([...withNotes(entryWith(new Map()), changes)]).toEqual([...data]);
    expect(NOTES[name].read(entryWith(data))).toEqual(value);
  });

  it(`is ${isStamped ? 'ignored' : 'kept'} if another program copies it to a later entry`, () => {
    const later = entryWith(data, { laterMs: 1000, firing: [1n, 2n, 4n] });
    expect(NOTES[name].read(later)).toEqual(isStamped ? undefined : value);
  });

  it("is deleted without the integration's own data", () => {
    const entry = entryWith(new Map([...data, ['threadTs', '1']]));
    expect([...withNotes(entry, { [name]: undefined })]).toEqual([['threadTs', '1']]);
  });
});
