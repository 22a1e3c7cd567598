import type { Alert } from '../../alerts/alert.ts';
import type { FlushedAlert } from '../../notify/notifier.ts';
import type { Flush } from '../../notify/flush.ts';
import type { EscalationCondition } from '../../notify/escalation-rule.ts';
import type { NotifiedFiring } from '../../notify/log-reader.ts';
import type { Route } from '../../routing/tree/route.ts';
import type { ClockRecords } from './clock-records.ts';
import type { EscalationRequests } from './escalation-requests.ts';

export interface EscalationDeps {
  /** Undefined without a cluster. */
  readonly clockRecords?: ClockRecords | undefined;
  readonly requests: Pick<EscalationRequests, 'isEmpty' | 'find' | 'isDue'>;
  /** The alerts of a flush that remain after muting. */
  unmuted(flush: Flush): readonly FlushedAlert[];
  acknowledged(alert: Alert, nowMs: number): boolean;
  /** See `Acknowledgements.restartedAtMs`. */
  restartedAtMs(alert: Alert): number;
  /** Reads the notification log, which covers all replicas. */
  notifiedFiring(receiver: string, groupKey: string): NotifiedFiring;
  /** Like `notifiedFiring`, but for an on-call receiver it covers only the current member. */
  delivered(receiver: string, groupKey: string): NotifiedFiring;
  /** When the route's on-call member last changed; monotonic. -Infinity if it has no schedule. */
  handoverAtMs(route: Route): number;
  /** Whether this replica would know if a peer had notified an alert earlier. */
  isInformed(): boolean;
  /** Whether this replica has just stalled while its peers kept running. */
  hasStalled(): boolean;
  /** Counts an escalation. */
  escalated(unless: EscalationCondition): void;
}
