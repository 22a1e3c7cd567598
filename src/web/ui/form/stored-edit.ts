import { serverNow } from '../../base/now.ts';
import type { Edit } from './edit.ts';

const KEY = 'tocsin edit';
/** Older edits are discarded. */
const MAX_AGE_MS = 3_600_000;

/** The fields are pairs, because JSON drops an undefined value from an object, but makes it null in a list. */
interface StoredEdit {
  readonly formId: string;
  readonly atMs: number;
  readonly fields: readonly (readonly [name: string, value: unknown])[][];
}

/** The last unsaved edit of this tab, if it belongs to this form. */
export function readEdit<Values>(formId: string): Edit<Values> | undefined {
  try {
    const stored = JSON.parse(window.sessionStorage.getItem(KEY) ?? 'null') as StoredEdit | null;
    if (stored?.formId !== formId || serverNow() - stored.atMs > MAX_AGE_MS) return undefined;
    const [changes, seen] = stored.fields.map((pairs) =>
      Object.fromEntries(pairs.map(([name, value]) => [name, value ?? undefined])),
    );
    return { changes, seen } as Edit<Values>;
  } catch {
    return undefined;
  }
}

export function storeEdit<Values>(formId: string, edit: Edit<Values> | undefined): void {
  try {
    const fields = edit && [edit.changes, edit.seen].map((each) => Object.entries(each));
    if (fields === undefined) window.sessionStorage.removeItem(KEY);
    else window.sessionStorage.setItem(KEY, JSON.stringify({ formId, atMs: serverNow(), fields }));
  } catch {
    // Without session storage, edits are not restored.
  }
}
