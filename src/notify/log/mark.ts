/**
 * Records when one alert of a group was reported to an integration. Each field is a time in the log's milliseconds, or 0 for
 * never. A request is an interval, because the receiver may have processed it at any time between its start and end.
 */
export interface Mark {
  /** The start of the last confirmed request that listed the alert as firing. */
  readonly firingFrom: number;
  /** The end of the last such request, whether it was confirmed or its outcome is unknown. */
  readonly firingUntil: number;
  readonly resolvedFrom: number;
  readonly resolvedUntil: number;
  /** The last flush that saw the alert firing and failed to notify it. */
  readonly due: number;
  /** The last permanent rejection, which cancels `due`. */
  readonly rejected: number;
}

/** The fields of a mark, in storage order. */
export const MARK_FIELDS = [
  'firingFrom',
  'firingUntil',
  'resolvedFrom',
  'resolvedUntil',
  'due',
  'rejected',
] as const;

export const NO_MARK: Mark = {
  firingFrom: 0,
  firingUntil: 0,
  resolvedFrom: 0,
  resolvedUntil: 0,
  due: 0,
  rejected: 0,
};

/** Whether the receiver certainly processed a request with the alert firing last. */
export function isFiringConfirmed({ firingFrom, resolvedUntil }: Mark): boolean {
  return firingFrom > 0 && firingFrom >= resolvedUntil;
}

/** Whether the receiver may have processed a request with the alert firing last. */
export function isFiringPossible({ firingUntil, resolvedFrom }: Mark): boolean {
  return firingUntil > resolvedFrom;
}

/** The maximum of each field, without those that can no longer matter. The order of the marks makes no difference. */
export function joinMarks(a: Mark, b: Partial<Mark>): Mark {
  const mark = { ...a };
  for (const field of MARK_FIELDS) mark[field] = Math.max(a[field], b[field] ?? 0);
  const confirmed = Math.max(mark.firingFrom, mark.resolvedFrom);
  if (mark.due <= Math.max(confirmed, mark.rejected)) mark.due = 0;
  if (mark.rejected <= confirmed) mark.rejected = 0;
  if (isFiringConfirmed(mark)) return { ...mark, resolvedFrom: 0, resolvedUntil: 0 };
  return isFiringPossible(mark) ? mark : { ...mark, firingUntil: 0 };
}

export function isSameMark(a: Mark, b: Mark): boolean {
  return MARK_FIELDS.every((field) => a[field] === b[field]);
}

export function latestTimeOf(mark: Mark): number {
  return MARK_FIELDS.reduce((latest, field) => Math.max(latest, mark[field]), 0);
}
