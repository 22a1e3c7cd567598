import { isTreeMap, Scalar, type Tree, withMergedItems } from '../../base/schema/scalar.ts';
import type { Printable } from '../../go/yaml/print.ts';

/** A file as written, including its secrets, with aliases, merge keys and variables resolved. */
export function printableTree(node: Tree, key = ''): Printable {
  if (node instanceof Scalar) {
    if (node.value === null) return { kind: 'verbatim', text: 'null' };
    // The text of a number is kept, because `password: 0123` is not 83.
    return { kind: typeof node.value === 'string' ? 'text' : 'verbatim', text: node.text };
  }
  if (isTreeMap(node)) {
    const entries = Object.entries(node).map(
      ([name, value]) => [name, printableTree(value, name)] as const,
    );
    return { kind: 'map', entries };
  }
  // A merge key appends only to lists of matchers.
  const items = key.endsWith('matchers') ? (withMergedItems(node) as readonly Tree[]) : node;
  return { kind: 'list', items: items.map((item) => printableTree(item)) };
}
