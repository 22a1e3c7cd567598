import { compileAnchored, programSize, releaseProgram } from '../../go/regexp/regexp.ts';
import { PLAN_ANNOTATION } from './query.ts';
import type { Silence } from './silence.ts';
import { addTo } from './silence-space.ts';

interface TotalOptions {
  /** The silences that the new ones replace. */
  readonly replacedIds: readonly string[];
  /** In instructions. */
  readonly limit: number;
  readonly nowMs: number;
}

/** The instructions that the regular expressions of the stored silences compile to. Equal patterns share a program. */
export class PatternTotal {
  readonly #uses = new Map<string, number>();
  /** Includes expired silences, because nothing reports the end of one. */
  #upperBound = 0;

  count(silence: Silence, sign: 1 | -1): void {
    for (const pattern of allPatternsOf(silence))
      if (addTo(this.#uses, pattern, sign) === (sign === 1 ? 1 : 0))
        this.#upperBound += sign * sizeOf([pattern]);
  }

  /**
   * Describes why the regular expressions of `silences` do not fit beside those of `stored`, or returns undefined. A silence
   * that adds no program always fits, so a store above the limit stays editable. Reads `stored` only near the limit.
   */
  exceededBy(
    silences: readonly Silence[],
    stored: Iterable<Silence>,
    { replacedIds, limit, nowMs }: TotalOptions,
  ): string | undefined {
    const patterns = silences.flatMap((silence) => patternsOf(silence, nowMs));
    const added = new Set(patterns);
    if (sizeOf(added) === 0 || this.#upperBound + sizeOf(added) <= limit) return undefined;
    const kept = new Set<string>();
    for (const other of stored)
      for (const pattern of patternsOf(other, nowMs)) {
        added.delete(pattern);
        if (!replacedIds.includes(other.id)) kept.add(pattern);
      }
    if (sizeOf(added) === 0) return undefined;
    for (const pattern of patterns) kept.add(pattern);
    const total = sizeOf(kept);
    if (total <= limit) return undefined;
    return `regular expressions of all silences compile to ${total} instructions (limit: ${limit}): expire other silences, simplify the expression or raise the server's memory limit`;
  }
}

/** Frees the programs that only expired silences use, because they no longer count towards the total. */
export function releaseExpiredPrograms(silences: readonly Silence[], nowMs: number): void {
  const needed = new Set(silences.flatMap((silence) => patternsOf(silence, nowMs)));
  for (const pattern of silences.flatMap(allPatternsOf))
    if (!needed.has(pattern)) releaseProgram(pattern);
}

/** An expired silence needs no program, unless it holds the definition of a named silence. */
function patternsOf(silence: Silence, nowMs: number): string[] {
  const isDefinition = (silence.record.annotations[PLAN_ANNOTATION] ?? '') !== '';
  return silence.stateAt(nowMs) === 'expired' && !isDefinition ? [] : allPatternsOf(silence);
}

function allPatternsOf(silence: Silence): string[] {
  return silence.matcherSets
    .flat()
    .filter(({ operator }) => operator.endsWith('~'))
    .map(({ value }) => value);
}

/** Compiles nothing: the silences keep their patterns in the cache of `compileAnchored`. */
function sizeOf(patterns: Iterable<string>): number {
  let size = 0;
  for (const pattern of patterns) size += programSize(compileAnchored(pattern));
  return size;
}
