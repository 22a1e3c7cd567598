import type { DepartedPeer } from '../contract/common.ts';
import type { CliIo } from './io.ts';
import { printable } from './text.ts';
import { localTime } from './times.ts';

export interface ClusterResponse {
  readonly unavailablePeers?: readonly string[] | undefined;
  readonly departedPeers?: readonly DepartedPeer[] | undefined;
}

/** Names the replicas whose data is missing from any of the responses. */
export function warnOfMissingPeers(responses: readonly ClusterResponse[], io: CliIo): void {
  const names = [...new Set(responses.flatMap((each) => each.unavailablePeers ?? []))].join(', ');
  if (names !== '') io.err(`Warning: results may be incomplete; no response from ${names}.\n`);
  for (const { name, lastSeenAt } of responses.find((each) => each.departedPeers)?.departedPeers ??
    [])
    io.err(
      `Warning: results before ${localTime(lastSeenAt)} may be incomplete; ${printable(name)} has left the cluster with its history.\n`,
    );
}
