import type { DepartedPeer } from '../contract/common.ts';
import type { CliIo } from './io.ts';
import { printable } from './text.ts';
import { localTime } from './times.ts';

export interface ClusterResponse {
  readonly unavailablePeers?: readonly string[] | undefined;
  readonly departedPeers?: readonly DepartedPeer[] | undefined;
}

/** Warns of the replicas whose data is missing from any of the responses. */
export function warnOfMissingPeers(responses: readonly ClusterResponse[], io: CliIo): void {
  const names = [...new Set(responses.flatMap((each) => each.unavailablePeers ?? []))].join(', ');
  if (names !== '') io.err(`Warning: results may be incomplete; no response from ${names}.\n`);
  const departed = responses.find((each) => each.departedPeers)?.departedPeers ?? [];
  const last = departed.at(-1);
  if (last === undefined) return;
  const cause =
    departed.length === 1
      ? `${printable(last.displayName ?? last.name)} has left the cluster with its history`
      : `${departed.length} replicas have left the cluster with their history`;
  io.err(`Warning: results before ${localTime(last.lastSeenAt)} may be incomplete; ${cause}.\n`);
}
