import type { MemberState } from '../wire/messages.ts';
import type { Endpoint } from '../../../base/endpoint.ts';

/** Immutable snapshot of a member, as seen by this replica. */
export interface Member {
  readonly name: string;
  readonly endpoint: Endpoint;
  readonly meta: Uint8Array;
  readonly state: MemberState;
  readonly incarnation: number;
  /** Minimum, maximum and current protocol version, then the same for the delegate. */
  readonly versions: readonly number[];
}
