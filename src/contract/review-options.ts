// Separate from `review.ts`, so that the web UI can import these without bundling zod.

export const REVIEW_SORTS = [
  'notifications',
  'firings',
  'escalations',
  'offHours',
  'timeToAcknowledge',
] as const;
export type ReviewSort = (typeof REVIEW_SORTS)[number];

export const MAX_REVIEW_DAYS = 92;
export const DEFAULT_WORKING_HOURS = 'mon-fri 09:00-18:00';

const DAY_MINUTES = 24 * 60;
const WEEKDAYS = ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'];
const WORKING_HOURS = /^([a-z]{3})-([a-z]{3}) (\d\d):([0-5]\d)-(\d\d):([0-5]\d)$/;

export interface WorkingHours {
  /** 0 is Sunday. */
  readonly weekdays: readonly number[];
  /** Minutes after the start of a working day. The end is exclusive, and exceeds 24 hours for a night shift. */
  readonly fromMinute: number;
  readonly toMinute: number;
}

/** Parses the format of `DEFAULT_WORKING_HOURS`. The range of days may wrap, as in `sat-wed`, and so may the times. */
export function parseWorkingHours(text: string): WorkingHours | undefined {
  const [, firstDay = '', lastDay = '', ...times] = WORKING_HOURS.exec(text.toLowerCase()) ?? [];
  const [first, last] = [WEEKDAYS.indexOf(firstDay), WEEKDAYS.indexOf(lastDay)];
  const minuteAt = (i: number): number => Number(times[i]) * 60 + Number(times[i + 1]);
  const [fromMinute, endMinute] = [minuteAt(0), minuteAt(2)];
  const isValid = fromMinute !== endMinute && fromMinute < DAY_MINUTES && endMinute <= DAY_MINUTES;
  if (first < 0 || last < 0 || !isValid) return undefined;
  const toMinute = endMinute < fromMinute ? endMinute + DAY_MINUTES : endMinute;
  const weekdays = Array.from({ length: ((last - first + 7) % 7) + 1 }, (_, i) => (first + i) % 7);
  return { weekdays, fromMinute, toMinute };
}
