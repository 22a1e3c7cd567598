import { isTreeMap, Scalar, type Tree, withMergedItems } from '../base/schema/scalar.ts';
import type { Path } from './problem.ts';

export interface ScalarAt {
  readonly scalar: Scalar;
  readonly path: Path;
}

/** The scalar values under `root`, in document order. An aliased value appears once per use. */
export function* scalarsOf(root: Tree | undefined, path: Path = []): Generator<ScalarAt> {
  // Not recursive, because each level of generators would pass on every scalar.
  const pending = root === undefined ? [] : [{ tree: root, path }];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const { tree, path: at } = next;
    if (tree instanceof Scalar) {
      yield { scalar: tree, path: at };
      continue;
    }
    // A merge key appends only to lists of matchers. Other overridden lists have no effect.
    const node = String(at.at(-1)).endsWith('matchers')
      ? (withMergedItems(tree) as typeof tree)
      : tree;
    const children = isTreeMap(node) ? Object.entries(node) : [...node.entries()];
    for (const [key, child] of children.reverse())
      pending.push({ tree: child, path: [...at, key] });
  }
}
