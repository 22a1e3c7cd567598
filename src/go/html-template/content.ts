import { textMethod } from '../text-template/fmt/printer.ts';
import { type GoType, named, type ScalarType, STRING } from '../text-template/types.ts';
import { GoPointer, Scalar, unboxed, type Value } from '../text-template/values.ts';
import { sprint } from './print.ts';

/**
 * Replaces content that is unsafe in its context. Same as Go's, so that users can search for it.
 */
export const FAILSAFE = 'ZgotmplZ';

/** The kinds of text that can be declared safe. */
export type SafeType = 'CSS' | 'HTML' | 'HTMLAttr' | 'JS' | 'JSStr' | 'URL' | 'Srcset';

/** Text with its content type. */
export interface Content {
  readonly text: string;
  readonly type: SafeType | 'plain';
}

/**
 * The Go types of trusted text, which is not escaped in the matching context:
 *
 * - `CSS`: a style sheet, rule, declarations or value;
 * - `HTML`: a fragment of a document, every tag and comment of it closed;
 * - `HTMLAttr`: an attribute with its value, as ` dir="ltr"`;
 * - `JS`: an expression; `JSStr`: what is between the quotes of a string;
 * - `URL`: a URL or part of one, whatever its scheme;
 * - `Srcset`: the value of a srcset.
 */
export const SAFE_TYPES: Readonly<Record<SafeType, ScalarType>> = {
  CSS: named('template.CSS', STRING),
  HTML: named('template.HTML', STRING),
  HTMLAttr: named('template.HTMLAttr', STRING),
  JS: named('template.JS', STRING),
  JSStr: named('template.JSStr', STRING),
  URL: named('template.URL', STRING),
  Srcset: named('template.Srcset', STRING),
};

/** Marks text as safe. It must come from a trusted source. */
export function safe(type: SafeType, text: string): Scalar {
  return new Scalar(SAFE_TYPES[type], text);
}

const KINDS: ReadonlyMap<ScalarType, SafeType> = new Map(
  (Object.keys(SAFE_TYPES) as SafeType[]).map((type) => [SAFE_TYPES[type], type]),
);

/** The content of a value of a safe type. */
export function safeContent(value: Value): Content | undefined {
  if (!(value instanceof Scalar) || typeof value.value !== 'string') return undefined;
  const type = KINDS.get(value.type);
  return type === undefined ? undefined : { text: value.value, type };
}

/**
 * Converts escaper arguments to text. A single value of a safe type keeps that type; anything else
 * is plain.
 */
export function contentOf(args: readonly Value[]): Content {
  if (args.length === 1) {
    const only = pointedTo(args[0]);
    if (typeof only === 'string') return { text: only, type: 'plain' };
    const known = safeContent(only);
    if (known !== undefined) return known;
  }
  return { text: printed(args), type: 'plain' };
}

/** Like Go's `fmt.Sprint`, but dereferences pointers and skips nil. */
export function printed(args: readonly Value[]): string {
  return sprint(
    args
      .map(unboxed)
      .filter((arg) => arg !== undefined)
      .map(printable),
  );
}

function pointedTo(value: Value): Value {
  const inner = unboxed(value);
  return inner instanceof GoPointer && inner.target !== undefined ? pointedTo(inner.target) : inner;
}

/** Dereferences a value, unless the pointer has a `String` or `Error` method. */
export function printable(value: Value): Value {
  return dereferenced(value, (type) =>
    ['String', 'Error'].some((name) => textMethod(type, name) !== undefined),
  );
}

/** Follows pointers to the first value of a wanted type, or to the last. */
export function dereferenced(value: Value, isWanted: (type: GoType) => boolean): Value {
  const inner = unboxed(value);
  if (!(inner instanceof GoPointer) || inner.target === undefined) return inner;
  return isWanted(inner.type) ? inner : dereferenced(inner.target, isWanted);
}
