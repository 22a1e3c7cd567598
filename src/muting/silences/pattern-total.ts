import { compileAnchored, programSize, releaseProgram } from '../../labels/regexp/regexp.ts';
import { PLAN_ANNOTATION } from './query.ts';
import type { Silence } from './silence.ts';

interface TotalOptions {
  /** The silences that the new one replaces. */
  readonly replacedIds: readonly string[];
  /** In instructions. */
  readonly limit: number;
  readonly nowMs: number;
}

/**
 * Describes why the regular expressions of `silence` do not fit beside those of `others`, or returns undefined. Equal
 * patterns share a program. A silence that adds no program always fits, so a store above the limit stays editable.
 */
export function exceededPatternTotal(
  silence: Silence,
  others: Iterable<Silence>,
  { replacedIds, limit, nowMs }: TotalOptions,
): string | undefined {
  const added = new Set(patternsOf(silence, nowMs));
  if (sizeOf(added) === 0) return undefined;
  const kept = new Set<string>();
  for (const other of others)
    for (const pattern of patternsOf(other, nowMs)) {
      added.delete(pattern);
      if (!replacedIds.includes(other.id)) kept.add(pattern);
    }
  if (sizeOf(added) === 0) return undefined;
  for (const pattern of patternsOf(silence, nowMs)) kept.add(pattern);
  const total = sizeOf(kept);
  if (total <= limit) return undefined;
  return `regular expressions of all silences compile to ${total} instructions (limit: ${limit}): expire other silences, simplify the expression or raise the server's memory limit`;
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
function sizeOf(patterns: ReadonlySet<string>): number {
  let size = 0;
  for (const pattern of patterns) size += programSize(compileAnchored(pattern));
  return size;
}
