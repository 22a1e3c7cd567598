import type { RE2JS } from 're2js';
import { compileRe2 } from './regexp.ts';

/** Receives the length of a match and the number of parts in its replacement. */
type MatchListener = (length: number, parts: number) => void;

export interface TextReplacer {
  /**
   * Go's `Regexp.ReplaceAllString`: `$1`, `$name` and `${name}` refer to groups, `$$` is a dollar
   * sign. Throws a `RangeError` as soon as the result exceeds `maxLength`, since it can be far
   * longer than the input. Calls `onMatch` before each replacement.
   */
  replaceAll(text: string, template: string, maxLength?: number, onMatch?: MatchListener): string;
}

/** Throws like `compileRe2`. */
export function compileReplacer(pattern: string): TextReplacer {
  const compiled = compileRe2(pattern);
  return {
    replaceAll: (text, template, maxLength = Infinity, onMatch) =>
      replaceAll(compiled, text, parseTemplate(template), { maxLength, onMatch }),
  };
}

/** Part of a replacement template: literal text, or a group number or name. */
type Segment = string | { readonly group: string };

interface ReplaceLimits {
  readonly maxLength: number;
  readonly onMatch: MatchListener | undefined;
}

function replaceAll(
  compiled: RE2JS,
  text: string,
  template: readonly Segment[],
  { maxLength, onMatch }: ReplaceLimits,
): string {
  const matcher = compiled.matcher(text);
  const { groupCount, expand } = groupsOf(compiled, matcher);
  let out = '';
  const append = (part: string): void => {
    out += part;
    if (out.length > maxLength) throw new RangeError(`text of more than ${maxLength} characters`);
  };
  let lastEnd = 0;
  let at = 0;
  while (at <= text.length && matcher.find(at)) {
    const start = matcher.start();
    const end = matcher.end();
    onMatch?.(end - start, template.length);
    append(text.slice(lastEnd, start));
    // An empty match directly after another match is not replaced.
    if (end > lastEnd || start === 0)
      for (const segment of template) append(expand(segment, groupCount));
    lastEnd = end;
    const width = (text.codePointAt(at) ?? 0) > 0xffff ? 2 : 1;
    at = Math.max(end, at + width);
  }
  return out + text.slice(lastEnd);
}

interface Groups {
  readonly groupCount: number;
  readonly expand: (segment: Segment, groupCount: number) => string;
}

/**
 * Expands segments for the current match. Unknown and unmatched groups expand to the empty string.
 */
function groupsOf(compiled: RE2JS, matcher: ReturnType<RE2JS['matcher']>): Groups {
  const names = compiled.namedGroups();
  const expand = (segment: Segment, groupCount: number): string => {
    if (typeof segment === 'string') return segment;
    if (/^(?:0|[1-9]\d*)$/.test(segment.group)) {
      const number = Number(segment.group);
      return number <= groupCount ? (matcher.group(number) ?? '') : '';
    }
    const number = Object.hasOwn(names, segment.group) ? names[segment.group] : undefined;
    return number === undefined ? '' : (matcher.group(number) ?? '');
  };
  return { groupCount: matcher.groupCount(), expand };
}

const REFERENCE = /\$(?:(\$)|\{([\p{L}\p{Nd}_]+)\}|([\p{L}\p{Nd}_]+))/gu;

/** A `$` that starts no reference is literal. The longest name wins: `$1x` is the group `1x`. */
function parseTemplate(template: string): readonly Segment[] {
  const segments: Segment[] = [];
  let at = 0;
  for (const found of template.matchAll(REFERENCE)) {
    const [text, dollar, braced, bare] = found;
    segments.push(template.slice(at, found.index));
    segments.push(dollar ?? { group: braced ?? bare ?? '' });
    at = found.index + text.length;
  }
  segments.push(template.slice(at));
  return segments.filter((segment) => segment !== '');
}
