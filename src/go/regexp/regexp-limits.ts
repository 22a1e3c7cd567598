import { HEAP_LIMIT_BYTES } from '../../base/memory/heap-shares.ts';
import { regexpCost } from './regexp-cost.ts';

/** Limits for the patterns of one request. Reaching one blocks for about a second; 3,000 host names fit. */
const MAX_LENGTH = 65_536;
const MAX_SIZE = 100_000;
const MAX_FOLDED_CODE_POINTS = 2_000_000;

/** The most that one instruction of a compiled pattern takes of the heap. */
const INSTRUCTION_BYTES = 256;
/**
 * Instructions that the compiled patterns of all matchers may keep in memory. This is not a heap share: a program lives
 * only as long as the configuration, request or silence that uses it, and is compiled again when needed.
 */
export const PROGRAM_CAPACITY = Math.floor(HEAP_LIMIT_BYTES / 3 / INSTRUCTION_BYTES);

/** Describes the limit that client-supplied patterns exceed together, or returns undefined. Compiles nothing. */
export function exceededPatternLimit(patterns: readonly string[]): string | undefined {
  if (sum(patterns.map(({ length }) => length)) > MAX_LENGTH)
    return `more than ${MAX_LENGTH} characters of regular expressions`;
  const costs = patterns.map(regexpCost);
  if (sum(costs.map(({ size }) => size)) > MAX_SIZE)
    return `regular expressions compile to more than ${MAX_SIZE} instructions: use fewer or smaller counted repeats and Unicode classes`;
  if (sum(costs.map(({ foldedCodePoints }) => foldedCodePoints)) > MAX_FOLDED_CODE_POINTS)
    return `case-insensitive ranges of regular expressions span more than ${MAX_FOLDED_CODE_POINTS} characters: narrow the ranges or remove (?i)`;
  return undefined;
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}
