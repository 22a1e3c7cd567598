// Alertmanager keys the log by an integration's position, so an edit of the list hands its entry to another. A slot starts as
// the position, and then stays with the entry's owner. Nothing is written to move an entry, so replicas with different lists,
// and requests in flight, all use the same one. Plan: added-webhook-leaves-the-others-their-entries.
import type { LogEntry } from './log-entry.ts';
import { type EntryOwner, NOTES } from './notes.ts';

/** The owners of a list. Integrations with the same digest get none, and are told apart by position. */
export function ownersOf(
  list: readonly { readonly index: number; readonly addressDigest?: string }[],
): readonly EntryOwner[] {
  const byDigest = Map.groupBy(list, ({ addressDigest }) => addressDigest);
  return list.map(({ index, addressDigest = '' }) => ({
    position: index,
    digest: byDigest.get(addressDigest)?.length === 1 ? addressDigest : '',
  }));
}

/** The position that the entry's integration had when it was written. */
export function positionOf(entry: LogEntry): number {
  return NOTES.owner.read(entry)?.position ?? entry.receiver.index;
}

/** Whether the entry is in the slot of its position, and neither that position nor the address has changed. */
export function isUnmoved(entry: LogEntry | undefined, { position, digest }: EntryOwner): boolean {
  if (entry?.receiver.index !== position) return false;
  const noted = NOTES.owner.read(entry);
  return noted?.position === position && noted.digest === digest;
}

/**
 * Gives each integration of a list a different slot, by position. `entries` are those of one group. An integration takes the
 * first of these:
 *
 * 1. Its unmoved entry.
 * 2. The newest entry that has its digest, or that another program has written for its position.
 * 3. The newest remaining entry that was written for its position, because its address may have been edited.
 * 4. An empty slot. Any other entry belongs to a removed integration, and would swallow its page.
 */
export function assignSlots(
  owners: readonly EntryOwner[],
  entries: readonly LogEntry[],
): ReadonlyMap<number, number> {
  const byPosition = new Map(owners.map((each) => [each.position, each]));
  const byDigest = new Map(owners.map((each) => [each.digest, each]));
  byDigest.delete('');
  const rules: readonly ((entry: LogEntry) => EntryOwner | undefined)[] = [
    (entry) => {
      const owner = byPosition.get(entry.receiver.index);
      return owner && isUnmoved(entry, owner) ? owner : undefined;
    },
    (entry) => {
      const noted = NOTES.owner.read(entry);
      return noted ? byDigest.get(noted.digest) : byPosition.get(entry.receiver.index);
    },
    (entry) => byPosition.get(positionOf(entry)),
  ];
  const slots = new Map<number, number>();
  const remaining = new Set(entries.toSorted(newestFirst));
  for (const ownerOf of rules) {
    for (const entry of remaining) {
      const owner = ownerOf(entry);
      if (owner === undefined || slots.has(owner.position)) continue;
      slots.set(owner.position, entry.receiver.index);
      remaining.delete(entry);
    }
  }

  const used = new Set(entries.map(({ receiver }) => receiver.index));
  const unassigned = owners.map(({ position }) => position).filter((each) => !slots.has(each));
  const reserved = new Set([...used, ...unassigned]);
  let spare = 0;
  for (const position of unassigned) {
    while (reserved.has(spare)) spare++;
    slots.set(position, used.has(position) ? spare++ : position);
  }
  return slots;
}

/** Breaks ties by slot, so that all replicas agree. */
function newestFirst(a: LogEntry, b: LogEntry): number {
  return Number(b.delivery.sentNs - a.delivery.sentNs) || a.receiver.index - b.receiver.index;
}
