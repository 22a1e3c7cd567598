/**
 * Up to this many nodes, 99% may come from aliases. The allowed share falls until `MAX_NODES`. Source: yaml.v2's
 * decoder.
 */
const SMALL_DOCUMENT_NODES = 400_000;
export const MAX_NODES = 4_000_000;
/** Characters that aliases may add. Consumers of the tree, such as the status API, copy a text once per alias. */
export const MAX_ALIASED_LENGTH = 32 * 1024 * 1024;

/** Detects an alias bomb ("billion laughs") with the thresholds of Go's yaml.v2. */
export function excessiveAliasing(aliased: number, total: number): boolean {
  if (total >= MAX_NODES) return true;
  return aliased > 100 && total > 1000 && aliased / total > allowedRatio(total);
}

function allowedRatio(total: number): number {
  return total <= SMALL_DOCUMENT_NODES
    ? 0.99
    : 0.99 - 0.89 * ((total - SMALL_DOCUMENT_NODES) / (MAX_NODES - SMALL_DOCUMENT_NODES));
}
