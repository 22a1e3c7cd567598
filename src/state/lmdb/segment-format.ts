/**
 * A segment of the alert journal: header, rows, strings. Numbers are big-endian.
 *
 *     header   version u8 · time f64 (wall-clock ms of writing) · offset of the strings u32
 *     row      kind u8 · slot u48 (low 32 bits, high 16) · fields by kind:
 *       shape    count · each name                      label names; numbered from 0 within the segment
 *       alert    times · label shape · each value · annotations as JSON, one character per byte · URL
 *       former   older form of `alert`, with annotation shape · each value instead of the JSON
 *       times    times                                  updates an alert from an earlier row
 *       removed                                         the slot is never reused
 *       woke                                            the process restarted at the header's time
 *     times    flags u8 · starts f64 · ends f64 · updated f64 · if flagged: nanos u32 · offset minutes i32, for start, end
 *     string   2 × length in UTF-16 units for a new string, which gets the next index (from 0), or
 *              2 × index + 1 for an earlier string of the segment, so that shared strings are stored once
 *     strings  concatenated in index order, UTF-8
 *
 * Counts, lengths and indexes are unsigned LEB128 varints.
 * Only slots carry over between segments. Rows for a slot that was defined in a lost segment are ignored.
 */
export const VERSION = 2;

/** Bytes before the first row. */
export const HEADER_BYTES = 13;

/** The kinds of rows. */
export const ROWS = { shape: 1, legacy: 2, times: 3, removed: 4, woke: 5, alert: 6 } as const;

/** The bits of a row's flags. */
export const FLAGS = { timeout: 1, wasNotified: 2, startsAtDetail: 4, endsAtDetail: 8 } as const;

/** Multiplier of a slot's high part. */
export const HIGH_FACTOR = 2 ** 32;

/** Higher slots are treated as corruption. */
export const MAX_SLOT = 2 ** 47;
