import { isTreeMap, LAST_MAP, Scalar, type Tree } from '../../base/schema/scalar.ts';

const REFERENCE = /\$\{person\.([^{}]*)\}/g;
const TEMPLATE_ACTION = /\{\{[^]*?(?:\}\}|$)/g;
const URL_PATH = /^https?:\/\/[^/?\s]*[/?]\S*$/i;
const QUERY_VALUE = /\?.*=[^&]*$/;
const RESERVED_IN_VALUE = /%(?![\da-f]{2})|[^%]/giu;
/** A field can be the whole rest of a URL, so `/` and `?` keep their meaning. */
const RESERVED_IN_PATH = /%(?![\da-f]{2})|[#\s]/giu;

type Path = readonly (string | number)[];

/** A value of a contact method that refers to a person's fields. */
export interface Reference {
  readonly path: Path;
  readonly text: string;
  readonly fields: readonly string[];
}

export function referencesIn(node: Tree, path: Path = []): readonly Reference[] {
  if (node instanceof Scalar) {
    const fields = Array.from(node.text.matchAll(REFERENCE), ([, field = '']) => field);
    return fields.length === 0 ? [] : [{ path, text: node.text, fields }];
  }
  const children: readonly [string | number, Tree][] = isTreeMap(node)
    ? Object.entries(node)
    : [...node.entries()];
  return children.flatMap(([key, child]) => referencesIn(child, [...path, key]));
}

/** Within `{{ }}`, a field would be template code. */
export function isInTemplateAction({ text }: Reference): boolean {
  return (text.match(TEMPLATE_ACTION) ?? []).some((action) => action.includes('${person.'));
}

/** Also detects a `{{` that a field forms with the text next to it. */
export function addsTemplateAction(
  { text }: Reference,
  fields: ReadonlyMap<string, string>,
): boolean {
  const count = (each: string): number => each.match(/\{(?=\{)/g)?.length ?? 0;
  return count(substituteText(text, fields)) > count(text);
}

/** Makes a single pass, so a reference within a field stays literal. */
export function substitute(node: Tree, fields: ReadonlyMap<string, string>): Tree {
  if (node instanceof Scalar) {
    const text = substituteText(node.text, fields);
    return text === node.text ? node : new Scalar(text, typedValue(text), '!!str');
  }
  if (!isTreeMap(node)) return node.map((item) => substitute(item, fields));
  const entries = Object.entries(node).map(
    ([key, child]) => [key, substitute(child, fields)] as const,
  );
  const last = node[LAST_MAP] && { [LAST_MAP]: substitute(node[LAST_MAP], fields) };
  return Object.assign(Object.create(null), node, Object.fromEntries(entries), last) as Tree;
}

export function substituteText(text: string, fields: ReadonlyMap<string, string>): string {
  return text.replace(REFERENCE, (_match, field: string, offset: number) =>
    encodeFor(text.slice(0, offset).replace(TEMPLATE_ACTION, ''), fields.get(field) ?? ''),
  );
}

/** Percent-encodes a field that follows `prefix` in a URL. A field that is already encoded stays as it is. */
function encodeFor(prefix: string, value: string): string {
  if (!URL_PATH.test(prefix)) return value;
  const reserved = QUERY_VALUE.test(prefix) ? RESERVED_IN_VALUE : RESERVED_IN_PATH;
  return value.toWellFormed().replace(reserved, (character) => encodeURIComponent(character));
}

/** Only keys that require a number or a boolean read this value. All others read the text. */
function typedValue(text: string): Scalar['value'] {
  if (text === 'true' || text === 'false') return text === 'true';
  return /^-?\d+$/.test(text) ? BigInt(text) : text;
}
