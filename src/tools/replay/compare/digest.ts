import { hash } from 'node:crypto';
import { Secret } from '../../../base/secret.ts';
import { matchersKey } from '../../../labels/matchers/equivalence.ts';
import type { Matcher } from '../../../labels/matchers/matcher.ts';

/** Replaces a text with a form that includes the templates that it calls. */
export type TemplateResolver = (text: string) => string;

export function digestOf(value: unknown, resolve?: TemplateResolver): string {
  return hash('sha256', canonicalJson(value, resolve));
}

/** Reveals secrets, and ignores the order of keys and the spelling of matchers. */
export function canonicalJson(root: unknown, resolve: TemplateResolver = (text) => text): string {
  return JSON.stringify(root, function (this: Record<string, unknown>, key, value: unknown) {
    const original = this[key];
    if (original instanceof Secret) return resolve(original.reveal());
    if (typeof value === 'string') return resolve(value);
    if (typeof value === 'bigint') return `${value}`;
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return isMatcherList(value) ? matchersKey(value) : (value as unknown);
    return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
  });
}

function isMatcherList(list: readonly unknown[]): list is readonly Matcher[] {
  return typeof (list[0] as Partial<Matcher> | null | undefined)?.matches === 'function';
}
