export type Claims = Readonly<Record<string, unknown>> & { readonly sub: string };

/**
 * Reads a claim by name or by dotted path, such as `realm_access.roles`. Names may contain dots themselves, as URLs
 * and client IDs do, so the longest matching name wins at each level. Null and an empty string count as absent.
 */
export function readClaim(claims: unknown, path: string): unknown {
  if (!isObject(claims)) return undefined;
  if (Object.hasOwn(claims, path)) {
    const value = claims[path];
    return value === null || value === '' ? undefined : value;
  }
  return Object.keys(claims)
    .filter((name) => path.startsWith(`${name}.`))
    .sort((a, b) => b.length - a.length)
    .map((name) => readClaim(claims[name], path.slice(name.length + 1)))
    .find((value) => value !== undefined);
}

/**
 * Accepts a list, a single string (AD FS, for a user in one group), or an object that maps each role to an object
 * (Zitadel). Strings are never split, because a part of one group's name must not match another group's grant.
 */
export function groupsOf(claim: unknown): readonly string[] {
  return [claim].flat().flatMap((entry) => {
    if (typeof entry === 'string') return [entry];
    return isObject(entry) ? Object.keys(entry).filter((role) => isObject(entry[role])) : [];
  });
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
