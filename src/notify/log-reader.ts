import { isUndeliveredCall } from '../contract/call-outcomes.ts';
import type { LabelSet } from '../labels/label-set.ts';
import type { SendStates } from './attempts/send-states.ts';
import type { IntegrationLog, PipelineDependencies } from './dependencies.ts';
import type { LogEvidence } from './flush-trace.ts';
import type { Flush } from './flush.ts';
import {
  deliveryOf,
  lastFiringAtMs,
  listedStatusOf,
  mayShowPredicate,
  notifiedFiringPredicate,
} from './log/alert-delivery.ts';
import { type LogEntry, loggedCallId, sentAtMs } from './log/log-entry.ts';
import { NOTES } from './log/notes.ts';
import { positionOf } from './log/slots.ts';
import { muteActionOf } from './decision/mute-action.ts';
import { type Integration, parseIntegrationName } from './notifier.ts';
import { omittedPredicate } from './log/omitted-alerts.ts';
import type { FlushShift } from './paging.ts';
import type { Subject, Target } from './pending-notification.ts';

type ReaderDeps = PipelineDependencies & { readonly states: SendStates };
type EvidenceDeps = Pick<PipelineDependencies, 'hash' | 'calls'>;

/** Which alerts of a group a receiver was notified of as firing, according to the log. */
export interface NotifiedFiring {
  /** Number of integrations in the receiver. */
  readonly integrations: number;
  /** One for each integration that has had a notification. See `hasNotified`. */
  readonly entries: readonly LogEvidence[];
  /** When the last call that rang one of its phones ends or ended, whichever group it was for; otherwise -Infinity. */
  readonly engagedUntilMs: number;
  /** Whether a service has rejected this replica's last attempt, or the last call did not ring. */
  readonly hasFailed: boolean;
  /** The end of the wait, if every integration that was not notified since then waits for `min_interval`; otherwise -Infinity. */
  queuedUntilMs(sinceMs: number): number;
  /** Whether the receiver may show the alert as firing. Also covers unknown outcomes and displaced entries. */
  mayShow(labels: LabelSet): boolean;
}

/** State of one alert in an integration's last notification of a group. */
export interface LoggedState {
  readonly status: 'firing' | 'resolved' | 'unlisted';
  readonly timestampMs: number;
  /** When this or an earlier notification reported the alert as resolved, if the log remembers that. */
  readonly resolvedAtMs?: number | undefined;
}

/** Reads from the notification log what the integrations of a receiver were told. */
export class LogReader {
  readonly #targetsOf: (receiver: string) => readonly Target[];
  readonly #deps: ReaderDeps;

  constructor(targetsOf: (receiver: string) => readonly Target[], deps: ReaderDeps) {
    this.#targetsOf = targetsOf;
    this.#deps = deps;
  }

  /** Reads a group's entries for a receiver. Covers all members of an on-call receiver, unless `only` selects one. */
  notifiedFiring(
    receiver: string,
    groupKey: string,
    only?: Pick<FlushShift, 'member'>,
  ): NotifiedFiring {
    const { calls, destinations, hash, states } = this.#deps;
    const targets = this.#targetsOf(receiver).filter(
      ({ integration }) => only === undefined || integration.member === only.member,
    );
    const shown = targets.flatMap(({ log }) => log.query(groupKey) ?? []).map(mayShowPredicate);
    const lines = targets.flatMap(({ integration }) => integration.phoneLine ?? []);
    const entries = targets.flatMap((each) => evidenceOf(each, groupKey, this.#deps));
    const isNotified = ({ integration }: Target, sinceMs: number): boolean =>
      entries.some((each) => each.integration === integration && each.atMs >= sinceMs);
    return {
      engagedUntilMs: Math.max(...lines.map((line) => calls?.engagedUntilMs(line) ?? -Infinity)),
      integrations: targets.length,
      entries,
      hasFailed:
        targets.some((each) => states.isRejected(each, groupKey)) ||
        entries.some(({ call }) => isUndeliveredCall(call?.outcome)),
      queuedUntilMs: (sinceMs) => {
        const timesMs = targets
          .filter((each) => !isNotified(each, sinceMs))
          .map(({ integration }) => destinations.queuedUntilMs(integration, sinceMs));
        return timesMs.includes(-Infinity) ? -Infinity : Math.max(...timesMs);
      },
      mayShow: (labels) => shown.some((mayShow) => mayShow(hash(labels))),
    };
  }

  /** Returns a test for the alerts that any integration's last notification lists as firing, or a request in flight does. */
  pagedPredicate(receiver: string, groupKey: string): (labels: LabelSet) => boolean {
    const { hash, states } = this.#deps;
    const targets = this.#targetsOf(receiver);
    const notified = targets
      .flatMap(({ log }) => log.query(groupKey) ?? [])
      .map(notifiedFiringPredicate);
    const inFlight = new Set(
      targets
        .flatMap((target) => states.attemptsOf(target, groupKey))
        .flatMap(({ alerts }) => alerts.filter(({ status }) => status === 'firing'))
        .map(({ alert }) => alert.labels),
    );
    return (labels) => inFlight.has(labels) || notified.some((lists) => lists(hash(labels)));
  }

  /** The last notified status of one alert, for each integration. Undefined where the log has no unexpired entry. */
  logged(receiver: string, groupKey: string, labels: LabelSet): (LoggedState | undefined)[] {
    const { clock, hash } = this.#deps;
    return this.#targetsOf(receiver).map((target) => {
      const last = target.log.query(groupKey);
      if (last === undefined || last.expiresAtMs <= clock.now()) return undefined;
      const { timestampMs } = last;
      const { listedAs, mayShowFiring, resolvedAtMs } = deliveryOf(last, hash(labels));
      if (listedAs === 'firing') return { status: 'firing', timestampMs };
      const unlisted = { status: 'unlisted', timestampMs } as const;
      // With this action, an alert that is listed as resolved may only have been muted.
      if (muteActionOf(target.integration) === 'treat_mute_as_resolved') return unlisted;
      if (listedAs === 'resolved')
        return { status: 'resolved', timestampMs, resolvedAtMs: timestampMs };
      return !mayShowFiring && resolvedAtMs > -Infinity ? { ...unlisted, resolvedAtMs } : unlisted;
    });
  }

  /** When any replica last notified the integration, in any group; -Infinity if unknown, or if that call did not ring. */
  lastNotifiedAtMs(integration: Integration): number {
    const { receiver, stepId = receiver } = integration;
    // Each scrape asks about every integration, and must not create their logs.
    if (this.#deps.notificationLog.allOf(stepId).length === 0) return -Infinity;
    const target = this.#targetsOf(receiver).find((each) => each.integration === integration);
    const last = target?.log.lastNotification(integration.sendResolved);
    if (last === undefined) return -Infinity;
    return isUndeliveredCall(callOf(last.entry, this.#deps)?.outcome) ? -Infinity : last.atMs;
  }

  /** The logs of the on-call members that the flush is not addressed to, including people who have been deleted. */
  logsOfOtherMembers({ route: { receiver }, paging }: Flush): readonly IntegrationLog[] {
    const shift = paging?.shift;
    if (shift === undefined) return [];
    const names = this.#targetsOf(receiver).map(({ log }) => log.groupName);
    return [...new Set(names)]
      .flatMap((name) => this.#deps.notificationLog.allOf(name))
      .filter((log) => parseIntegrationName(log.receiver.integration).person !== shift.member);
  }

  entriesOfOtherMembers(flush: Flush): readonly LogEntry[] {
    return this.logsOfOtherMembers(flush).flatMap((log) => log.query(flush.groupKey) ?? []);
  }

  /** The last notification of a group to each integration that has had one. */
  evidence(receiver: string, groupKey: string): readonly LogEvidence[] {
    return this.#targetsOf(receiver).flatMap((each) => evidenceOf(each, groupKey, this.#deps));
  }
}

/** Adds the group's current log entry to the trace of a flush. */
export function traceLogEntry({ target, flush }: Subject, deps: EvidenceDeps): void {
  flush.trace?.evidence.push(...evidenceOf(target, flush.groupKey, deps));
}

function callOf(entry: LogEntry | undefined, { calls }: EvidenceDeps): LogEvidence['call'] {
  const id = loggedCallId(entry);
  return id === undefined || calls === undefined ? undefined : { id, outcome: calls.outcomeOf(id) };
}

function evidenceOf(
  { integration, log }: Target,
  groupKey: string,
  deps: EvidenceDeps,
): LogEvidence[] {
  const entry = log.query(groupKey);
  if (entry === undefined) return [];
  const lastCall = callOf(entry, deps);
  // Without `send_resolved`, an entry without firing alerts was not sent, so its call is an earlier one.
  const call = integration.sendResolved || entry.firing.length > 0 ? lastCall : undefined;
  const statusOf: LogEvidence['statusOf'] = (labels) => {
    if (isUndeliveredCall(call?.outcome)) return undefined;
    const status = listedStatusOf(entry, deps.hash(labels));
    // Without send_resolved, the log also lists resolved alerts that were not sent.
    return integration.sendResolved || status === 'firing' ? status : undefined;
  };
  // Lazy, because escalation reads evidence often and never needs this.
  let omitted: ((hash: bigint) => boolean) | undefined;
  const isOmitted = (labels: LabelSet): boolean =>
    (omitted ??= omittedPredicate(entry))(deps.hash(labels));
  const pagedAtMs = (): number =>
    isUndeliveredCall(lastCall?.outcome) ? -Infinity : lastFiringAtMs(entry);
  const evidence = {
    integration,
    position: positionOf(entry),
    atMs: sentAtMs(entry),
    sender: NOTES.sender.read(entry),
    isUnconfirmed: entry.unconfirmed !== undefined,
    call,
    statusOf,
    pagedAtMs,
    isOmitted,
    ...NOTES.inheritance.read(entry),
  };
  return [evidence];
}
