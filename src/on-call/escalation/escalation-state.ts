import type { Timer } from '../../base/clock.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import type { Pairs } from '../../labels/pairs.ts';
import type { Flush } from '../../notify/flush.ts';
import type { Route } from '../../routing/tree/route.ts';
import type { AggregationGroup } from '../../routing/dispatch/aggregation-group.ts';
import type { MemberGroup, GroupMembership } from '../../routing/dispatch/membership.ts';
import type { EscalationClock } from './escalation-clock.ts';

export type EscalationClocks = Map<LabelSet, EscalationClock>;

/** The escalation state of a group. */
export interface EscalationState {
  readonly group: AggregationGroup;
  /** Identifies the route across restarts and replicas. */
  readonly routeName: string;
  /** One clock per firing alert that has been due for notification. */
  clocks: EscalationClocks;
  /** Fires at the next escalation deadline. */
  escalationTimer: Timer | undefined;
  /** Deadlines up to this time have been evaluated. Monotonic milliseconds. */
  evaluatedAtMs: number;
  /** When the restarted escalation of an alert reached this group; monotonic. See `Restarts`. */
  reachedAtMs?: WeakMap<LabelSet, number>;
}

/** Shared by all groups without clocks. Must stay empty. */
export const NO_CLOCKS: EscalationClocks = new Map();

export const initialEscalationState = (): Omit<EscalationState, 'group' | 'routeName'> => ({
  clocks: NO_CLOCKS,
  escalationTimer: undefined,
  evaluatedAtMs: -Infinity,
});

/** The dispatcher operations that escalation needs. */
export interface GroupOperations<G extends EscalationState & MemberGroup<G>> {
  readonly memberships: Map<LabelSet, GroupMembership<G>>;
  /** Undefined if the group does not exist or is destroyed. */
  groupAt(route: Route, labels: Pairs): G | undefined;
  create(route: Route, labels: Pairs): G;
  /** Builds a flush from the group's current alerts, without running it. */
  flushNow(group: AggregationGroup): Flush;
  /** How long a flush of the group waits for other replicas. */
  peerWaitMs(group: AggregationGroup): number;
  /** Schedules an immediate flush. */
  flushSoon(group: G): void;
  /** Passes an expired timer to the group's current owner, which a reload may have changed. */
  due(group: G, dueMs: number): void;
  /** Marks the group for saving. */
  changed(group: G): void;
}
