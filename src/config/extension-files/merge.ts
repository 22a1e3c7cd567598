import { isNull, isTreeMap, type Tree, type TreeList } from '../../base/schema/scalar.ts';
import { emptyRecord } from '../../go/yaml/source.ts';
import type { Path } from '../problem.ts';
import type { Origin } from './origins.ts';

/** The root and its sections are merged by key. A deeper map, such as `access.oidc`, is one setting. */
const MAX_MAP_DEPTH = 1;

/** The value that one file has at a path. */
interface FileValue {
  readonly file: string;
  readonly tree: Tree;
}

/** A setting that several files have. */
export interface Conflict {
  readonly path: Path;
  readonly first: string;
  readonly others: readonly string[];
}

interface Merged {
  readonly tree: Tree;
  readonly origin: Origin;
}

/** Concatenates lists and merges sections. A key without a value yields to the same key in another file. */
export function mergeFiles(
  values: readonly [FileValue, ...FileValue[]],
  onConflict: (conflict: Conflict) => void,
  path: Path = [],
): Merged {
  const given = values.filter(({ tree }) => !isNull(tree));
  const [first = values[0], ...others] = given;
  const { file } = first;
  if (others.length === 0) return { tree: first.tree, origin: { file } };
  if (given.every(({ tree }) => Array.isArray(tree))) {
    const items = given.flatMap((each) =>
      (each.tree as TreeList).map((tree, index) => ({ tree, origin: { file: each.file, index } })),
    );
    const children = new Map(items.map(({ origin }, index) => [index, origin]));
    return { tree: items.map(({ tree }) => tree), origin: { file, children } };
  }
  if (path.length <= MAX_MAP_DEPTH && given.every(({ tree }) => isTreeMap(tree))) {
    const tree = emptyRecord<Tree>();
    const children = new Map<string, Origin>();
    for (const [key, each] of valuesByKey(given)) {
      const child = mergeFiles(each, onConflict, [...path, key]);
      tree[key] = child.tree;
      children.set(key, child.origin);
    }
    return { tree, origin: { file, children } };
  }
  onConflict({ path, first: file, others: others.map((each) => each.file) });
  return { tree: first.tree, origin: { file } };
}

function valuesByKey(maps: readonly FileValue[]): ReadonlyMap<string, [FileValue, ...FileValue[]]> {
  const byKey = new Map<string, [FileValue, ...FileValue[]]>();
  for (const { file, tree: map } of maps)
    for (const [key, tree] of Object.entries(map as Record<string, Tree>)) {
      const values = byKey.get(key);
      if (values === undefined) byKey.set(key, [{ file, tree }]);
      else values.push({ file, tree });
    }
  return byKey;
}
