/** The values of an object, as a form shows them. They must survive JSON, except for undefined. */
export interface Editable {
  /** The object has expired, or was withdrawn or deleted. */
  readonly hasEnded: boolean;
}

/** What a user has done to an object that others may change too. */
export interface Edit<Values> {
  readonly changes: Partial<Values>;
  /** For each field that the save depends on, the value that the user saw. */
  readonly seen: Partial<Values>;
}

/** What the user must decide before saving. */
export type Question = 'ended' | 'changed';

export function startEdit<Values extends Editable>(
  opened: Values,
  dependsOn: readonly (keyof Values)[],
): Edit<Values> {
  return { changes: {}, seen: pick(opened, ['hasEnded', ...dependsOn]) };
}

/** A field that is set back to its current value is no change, and follows the object again. */
export function withChanges<Values>(
  edit: Edit<Values>,
  current: Values,
  update: Partial<Values>,
): Edit<Values> {
  const all = { ...edit.changes, ...update };
  const changed = keysOf(all).filter((key) => !isSame(all[key], current[key]));
  const reverted = keysOf(edit.changes).filter((key) => !changed.includes(key));
  const seen = { ...pick(current, changed), ...edit.seen };
  return {
    changes: pick(all, changed),
    seen: pick(
      seen,
      keysOf(seen).filter((key) => !reverted.includes(key)),
    ),
  };
}

export function questionOf<Values extends Editable>(
  { seen }: Edit<Values>,
  current: Values,
): Question | undefined {
  if (keysOf(seen).every((key) => isSame(seen[key], current[key]))) return undefined;
  return current.hasEnded ? 'ended' : 'changed';
}

/** The user has seen the current object, and keeps their changes. */
export function accepted<Values>(edit: Edit<Values>, current: Values): Edit<Values> {
  return { ...edit, seen: pick(current, keysOf(edit.seen)) };
}

function isSame(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}

function keysOf<Values>(values: Partial<Values>): (keyof Values)[] {
  return Object.keys(values) as (keyof Values)[];
}

function pick<Values>(values: Partial<Values>, keys: readonly (keyof Values)[]): Partial<Values> {
  return Object.fromEntries(keys.map((key) => [key, values[key]])) as Partial<Values>;
}
