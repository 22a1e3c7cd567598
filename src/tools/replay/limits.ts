// Documented in docs/{reference,internals}/limits.md.

export const MAX_PERIOD_DAYS = 31;
export const MAX_FIRINGS = 100_000;
export const MAX_RECORDING_MIB = 256;

/** The work of one configuration, by the noun in the error message. */
export const WORK_LIMITS = {
  'group flushes': 5_000_000,
  'alerts in flushes': 100_000_000,
  'pairs of a firing and a receiver': 500_000,
} as const;

export function tooLargeError(limit: number, noun: string): Error {
  return new Error(`more than ${limit} ${noun}: record a shorter period with --from and --to`);
}
