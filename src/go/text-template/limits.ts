import { TemplateError } from './errors.ts';

/** Limits of one execution, so that no template can hang the process or exhaust its memory. */
export interface Limits {
  /** The longest output, and the longest text any function may return, in UTF-16 units. */
  readonly maxOutput: number;
  /** Maximum nesting of blocks, pipelines and template calls. */
  readonly maxDepth: number;
  /**
   * Maximum number of nodes executed. Long strings cost extra steps in proportion to their length.
   */
  readonly maxSteps: number;
}

/**
 * Far above the needs of any notification: ranging over 10,000 alerts takes about a million steps.
 * Ten million steps take a few seconds, so callers that know the data size pass a lower limit to
 * `execute`. The depth limit prevents stack overflows.
 */
export const DEFAULT_LIMITS: Limits = {
  maxOutput: 32 * 1024 * 1024,
  maxDepth: 1000,
  maxSteps: 10_000_000,
};

/** Counts steps toward `maxSteps`. Throws `template.limit` beyond it. */
export type Charge = (steps: number) => void;

const MAX_CONVERTED_LENGTH = 2 * 1024 * 1024;

/**
 * Guards a conversion that works character by character, such as escaping. It needs dozens of bytes per character
 * before the length of its result is known. Returns `text`, or throws `template.limit`.
 */
export function convertible<T extends string | Uint8Array>(text: T): T {
  if (text.length <= MAX_CONVERTED_LENGTH) return text;
  throw new TemplateError(
    'template.limit',
    `cannot escape or format more than ${MAX_CONVERTED_LENGTH} characters: shorten the text with slice`,
  );
}
