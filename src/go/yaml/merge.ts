import { MERGED_ITEMS, isTreeMap, LAST_MAP, DUPLICATE_KEYS } from '../../base/schema/scalar.ts';
import type { Tree, TreeList, TreeMap } from '../../base/schema/scalar.ts';
import { emptyRecord, type SourceMap } from './source.ts';

/**
 * Combines two values of one key, at least one of which came from a merge key (`<<`). Go decodes the later value into
 * the earlier one, so maps are merged, lists are concatenated if their schema opts in, and otherwise the later value
 * wins.
 */
export function mergeValues(earlier: Tree, later: Tree, sources: SourceMap): Tree {
  if (isList(earlier) && isList(later)) {
    const before = [...(later[MERGED_ITEMS] ?? []), ...earlier, ...(earlier[MERGED_ITEMS] ?? [])];
    return withOffsetOf(Object.assign([...later], { [MERGED_ITEMS]: before }), later, sources);
  }
  if (!isTreeMap(earlier) || !isTreeMap(later)) return later;
  const merged = Object.assign(emptyRecord<Tree>(), earlier);
  const offsets = emptyRecord<number>();
  const duplicates = new Set([
    ...(earlier[DUPLICATE_KEYS] ?? []),
    ...(later[DUPLICATE_KEYS] ?? []),
  ]);
  for (const [key, value] of Object.entries(later)) {
    const existing = earlier[key];
    if (existing !== undefined) duplicates.add(key);
    merged[key] = existing === undefined ? value : mergeValues(existing, value, sources);
  }
  for (const key of Object.keys(merged)) {
    const offset = sources.keyOffset(later, key) ?? sources.keyOffset(earlier, key);
    if (offset !== undefined) offsets[key] = offset;
  }
  const map: TreeMap = Object.assign(merged, {
    [DUPLICATE_KEYS]: duplicates,
    [LAST_MAP]: later[LAST_MAP] ?? later,
  });
  sources.setKeyOffsets(map, offsets);
  return withOffsetOf(map, later, sources);
}

function withOffsetOf(tree: Tree, original: Tree, sources: SourceMap): Tree {
  const offset = sources.offsetOf(original);
  if (offset !== undefined) sources.setOffset(tree, offset);
  return tree;
}

function isList(tree: Tree): tree is TreeList {
  return Array.isArray(tree);
}
