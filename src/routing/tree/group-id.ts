import { hash } from 'node:crypto';

const DIGITS = 16;

/** A short ID for a group. Includes the route, because sibling routes can share a group key. */
export function groupId(routeId: string, groupKey: string): string {
  return hash('sha1', `${routeId}\n${groupKey}`).slice(0, DIGITS);
}
