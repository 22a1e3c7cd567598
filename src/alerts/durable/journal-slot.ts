// `LabelSet.journalSlot` packs an alert's row ID and how it was sent into one number.

/** The slot of an alert that has no row. */
export const NO_SLOT = -1;

const SEND_STATES = ['once', 'changed', 'resent'] as const;

/** `changed`: sent again with changes, which were written. `resent`: sent again unchanged, so its row has an old end time. */
export type SendState = (typeof SEND_STATES)[number];

export function slotOf(id: number, state: SendState): number {
  return id * SEND_STATES.length + SEND_STATES.indexOf(state);
}

export function idOf(slot: number): number {
  return Math.floor(slot / SEND_STATES.length);
}

export function sendStateOf(slot: number): SendState {
  return SEND_STATES[Math.max(slot, 0) % SEND_STATES.length] ?? 'once';
}

export function isResent(slot: number): boolean {
  return sendStateOf(slot) === 'resent';
}
