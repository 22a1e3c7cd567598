/** A row as it is displayed. */
export interface ShownRow<Row> {
  readonly key: string;
  readonly row: Row;
  /** It has left the list, and only keeps its place. */
  readonly isGone: boolean;
}

type Rows<Row> = readonly ShownRow<Row>[];

/** The `shown` rows in their order, with the content of the `fresh` ones. */
export function holdRows<Row>(shown: Rows<Row>, fresh: Rows<Row>): Rows<Row> {
  const byKey = new Map(fresh.map((each) => [each.key, each]));
  return shown.map((each) => byKey.get(each.key) ?? { ...each, isGone: true });
}

/** Applies only the insertions and removals between `before` and `after`, such as those of expanding a row. */
export function patchRows<Row>(shown: Rows<Row>, before: Rows<Row>, after: Rows<Row>): Rows<Row> {
  const [shownKeys, beforeKeys, afterKeys] = [keysOf(shown), keysOf(before), keysOf(after)];
  const first: ShownRow<Row>[] = [];
  const following = new Map<string, ShownRow<Row>[]>();
  let inserted = first;
  for (const each of after) {
    if (shownKeys.has(each.key)) following.set(each.key, (inserted = []));
    else if (!beforeKeys.has(each.key)) inserted.push(each);
  }
  const kept = shown.filter(({ key }) => afterKeys.has(key) || !beforeKeys.has(key));
  return [...first, ...kept.flatMap((each) => [each, ...(following.get(each.key) ?? [])])];
}

/** The number of rows to add or remove. A new order alone counts as one change. */
export function countChanges<Row>(shown: Rows<Row>, fresh: Rows<Row>): number {
  const keys = keysOf(shown);
  const common = fresh.filter(({ key }) => keys.has(key)).length;
  const changed = shown.length + fresh.length - 2 * common;
  return changed > 0 ? changed : Number(shown.some(({ key }, i) => key !== fresh[i]?.key));
}

function keysOf<Row>(rows: Rows<Row>): ReadonlySet<string> {
  return new Set(rows.map(({ key }) => key));
}
