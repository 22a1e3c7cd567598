import type { Texts } from '../templating.ts';

/** Undefined for an empty string, like Go's `omitempty`. */
export function unlessEmpty(text: string): string | undefined {
  return text === '' ? undefined : text;
}

/** Undefined for an empty array. */
export function unlessNone<T>(items: readonly T[]): readonly T[] | undefined {
  return items.length === 0 ? undefined : items;
}

/** Undefined in the essential message. */
export function unlessEssential<T>(texts: Texts, optional: T): T | undefined {
  return texts.isEssential === true ? undefined : optional;
}

/** Renders optional fields; undefined if unset or empty, and in the essential message. */
export function detailsOf(texts: Texts): (template: string | undefined) => string | undefined {
  return (template) => unlessEmpty(texts.detail(unlessEssential(texts, template) ?? ''));
}

/** Like `detailsOf`, for attributes. */
export function attributesOf(texts: Texts): (template: string | undefined) => string | undefined {
  return (template) => unlessEmpty(texts.attribute(unlessEssential(texts, template) ?? ''));
}
