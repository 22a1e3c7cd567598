import type { StatusResponse } from '../../contract/status.ts';
import { visibleText } from '../base/safe-link.ts';

/** The name of a member as the members table shows it. */
export function displayNameOf(name: string, { clusterHealth }: StatusResponse): string {
  return visibleText(
    clusterHealth?.members.find((each) => each.name === name)?.displayName ?? name,
  );
}
