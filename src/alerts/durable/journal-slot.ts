// `LabelSet.journalSlot` packs an alert's row ID and how it was sent into one number.

/** The slot of an alert that has no row. */
export const NO_SLOT = -1;

const SENDS = ['once', 'changed', 'resent'] as const;

/** `changed`: sent again with changes, which were written. `resent`: sent again unchanged, so its row has an old end time. */
export type Sends = (typeof SENDS)[number];

export function slotOf(id: number, sends: Sends): number {
  return id * SENDS.length + SENDS.indexOf(sends);
}

export function idOf(slot: number): number {
  return Math.floor(slot / SENDS.length);
}

export function sendsOf(slot: number): Sends {
  return SENDS[Math.max(slot, 0) % SENDS.length] ?? 'once';
}

export function isResent(slot: number): boolean {
  return sendsOf(slot) === 'resent';
}
