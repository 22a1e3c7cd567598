/** A JSON response object with unvalidated values. */
export type Reply = Readonly<Record<string, unknown>>;

/**
 * Parses a JSON object without its empty fields; undefined for any other body. As in Go, `null` is an object without
 * fields.
 */
export function parsedObject(body: string): Reply | undefined {
  try {
    const parsed: unknown = JSON.parse(body) ?? {};
    return isObject(parsed) ? withoutEmptyFields(parsed) : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Omits the top-level fields that are null, an empty string or an empty list. Many services serialize their unused
 * fields that way, and Go's clients treat them as absent.
 */
export function withoutEmptyFields(reply: Reply): Reply {
  const isEmpty = (value: unknown): boolean =>
    value === null || value === '' || (Array.isArray(value) && value.length === 0);
  return Object.fromEntries(Object.entries(reply).filter(([, value]) => !isEmpty(value)));
}

/** Ignores the case of `key` if there is no exact match, as Go's JSON decoder does. */
export function valueAt(reply: Reply, key: string): unknown {
  const folded = key.toLowerCase();
  return reply[key] ?? Object.entries(reply).find(([name]) => name.toLowerCase() === folded)?.[1];
}

/** The string at `key`, or an empty string. */
export function textAt(reply: Reply, key: string): string {
  const value = valueAt(reply, key);
  return typeof value === 'string' ? value : '';
}

/** The strings in the array at `key`. */
export function listAt(reply: Reply, key: string): readonly string[] {
  const value = reply[key];
  return Array.isArray(value) ? value.filter((item) => typeof item === 'string') : [];
}

/** The objects in the array at `key`. */
export function objectsAt(reply: Reply, key: string): readonly Reply[] {
  const value = reply[key];
  return Array.isArray(value) ? value.filter(isObject) : [];
}

/** The object at `key`, if any. */
export function objectAt(reply: Reply, key: string): Reply | undefined {
  const value = reply[key];
  return isObject(value) ? value : undefined;
}

function isObject(value: unknown): value is Reply {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
