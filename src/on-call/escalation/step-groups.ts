import { type Alert, isResolvedAt, TIME_TOLERANCE_MS } from '../../alerts/alert.ts';
import { firingOf, hadBegunBy } from '../../alerts/firing/firing.ts';
import { MINUTE_MS } from '../../base/duration.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import { hasNotified } from '../../notify/flush-trace.ts';
import type { GroupOperations } from '../../routing/dispatch/group-extension.ts';
import type { Step } from './chain.ts';
import type { EscalationDeps } from './deps.ts';
import { arrivalOf } from './incident.ts';
import { arrivalsAt, type LiveIncident } from './live-incident.ts';
import { type FiringAlert, isStepMuted } from './read-situation.ts';
import type { Situation } from './situation.ts';

/**
 * The aggregation groups of later steps, which notify like any other. Each holds the alerts that have reached its step,
 * and those whose resolution its receiver is owed.
 */
export class StepGroups {
  readonly #groups: GroupOperations;
  readonly #deps: EscalationDeps;

  constructor(groups: GroupOperations, deps: EscalationDeps) {
    this.#groups = groups;
    this.#deps = deps;
  }

  /** "Resolution": adds the alerts that the receiver was notified of by a peer, the previous process or an earlier run of the chain. */
  fill(incident: LiveIncident, step: Step): void {
    const { source, facts } = incident;
    const log = this.#deps.pipeline.log.notifiedFiring(step.route.options.receiver, source.key);
    if (log.entries.length === 0 && !facts.has(step.id)) return;
    const nowMs = this.#deps.clock.now();
    const isDue = this.#dueTest(incident, step);
    this.#add(incident, step, (alert) =>
      isResolvedAt(alert, nowMs)
        ? log.mayShow(alert.labels)
        : isDue(alert) || log.entries.some((entry) => hasNotified(entry, alert)),
    );
  }

  /** Removes the alerts that were acknowledged before the receiver was notified. */
  trim(incident: LiveIncident, step: Step): void {
    const { source, facts } = incident;
    const { group, flushingSinceMs } = this.#groups.find(step.route, source.labels) ?? {};
    if (group === undefined || flushingSinceMs !== undefined) return;
    const nowMs = this.#deps.clock.now();
    const isDue = this.#dueTest(incident, step);
    const idle = [...group.alerts()].filter((each) => !isResolvedAt(each, nowMs) && !isDue(each));
    if (idle.length === 0) return;
    const log = this.#deps.pipeline.log.notifiedFiring(step.route.options.receiver, source.key);
    const mayBeNotified = (alert: Alert): boolean => {
      if (log.entries.some((entry) => hasNotified(entry, alert))) return true;
      const { atMs = 0 } = facts.get(step.id)?.arrivals.get(alert.labels.fingerprint) ?? {};
      return hadBegunBy(firingOf(alert), atMs) && log.mayShow(alert.labels);
    };
    const removed = idle.filter((alert) => !mayBeNotified(alert)).map(({ labels }) => labels);
    if (removed.length > 0) this.#groups.remove(group, new Set(removed));
  }

  /** Notifies a step that this replica or a peer has reached. The peer may have failed to send. */
  notify(incident: LiveIncident, step: Step, isReached: boolean): void {
    const { source, facts } = incident;
    const nowMs = this.#deps.clock.now();
    const isDue = this.#dueTest(incident, step);
    const hasAdded = this.#add(
      incident,
      step,
      (alert) => !isResolvedAt(alert, nowMs) && isDue(alert),
    );
    const live = this.#groups.find(step.route, source.labels);
    if (live === undefined) return;
    const flushedAtMs = live.flushingSinceMs ?? live.group.lastReport?.nowMs ?? Infinity;
    // A peer's clock may be ahead. A flush evaluates the incident, so a future time would start one flush after another.
    const reachedAtMs = Math.min(facts.get(step.id)?.cause?.atMs ?? -Infinity, nowMs);
    if (isReached || hasAdded || reachedAtMs > flushedAtMs + TIME_TOLERANCE_MS)
      this.#groups.flushSoon(live.group);
  }

  /**
   * "Mute": flushes a step that is paused for an open alert, or has yet to deliver one. A mute also ends retries, and the step's
   * own flush can be a `group_interval` away.
   */
  resume({ source, facts }: LiveIncident, step: Step, situation: Situation<FiringAlert>): void {
    const live = this.#groups.find(step.route, source.labels);
    const state = situation.stateOf(step);
    if (live === undefined || live.flushingSinceMs !== undefined) return;
    const isWaiting = (alert: FiringAlert): boolean => {
      if (alert.isMuted || alert.isAcknowledged) return false;
      const arrival = arrivalOf(facts.get(step.id), alert, state.gapEndedAtMs);
      if (arrival?.kind === 'paused') return true;
      return arrival !== undefined && !state.isOutsideIntervals && !state.isDelivered(alert);
    };
    if (situation.alerts.some(isWaiting)) this.#groups.flushSoon(live.group);
  }

  /**
   * "Deferral": flushes a step whose time intervals have opened, and returns when to check again. Time intervals change only on
   * the minute.
   */
  resumeDeferred(incident: LiveIncident, step: Step, situation: Situation<FiringAlert>): number {
    const { gapEndedAtMs, isOutsideIntervals } = situation.stateOf(step);
    const isDeferred = (alert: FiringAlert): boolean =>
      !alert.isMuted &&
      !alert.isAcknowledged &&
      arrivalOf(incident.facts.get(step.id), alert, gapEndedAtMs)?.kind === 'deferred';
    if (!situation.alerts.some(isDeferred)) return Infinity;
    if (!isOutsideIntervals) this.resume(incident, step, situation);
    return (Math.floor(situation.nowMs / MINUTE_MS) + 1) * MINUTE_MS;
  }

  /** Returns a test of whether a later step's group holds an alert. */
  groupTest({ chain, source }: LiveIncident): (stepId: string, fingerprint: string) => boolean {
    let grouped: ReadonlySet<string> | undefined;
    const keysOf = ({ id, route }: Step): string[] =>
      Array.from(
        this.#groups.find(route, source.labels)?.group.alerts() ?? [],
        ({ labels }) => labels.fingerprint + id,
      );
    return (stepId, fingerprint) =>
      (grouped ??= new Set(chain.slice(1).flatMap(keysOf))).has(fingerprint + stepId);
  }

  /** Adds the selected alerts to the step's group, and returns whether any was missing. */
  #add({ source }: LiveIncident, step: Step, isSelected: (alert: Alert) => boolean): boolean {
    const missing = [...source.alerts()]
      // A reload routes only the alerts that are in no group yet, and evaluates the incident afterwards.
      .filter(({ labels }) => this.#groups.holding(labels).length > 0)
      .filter((alert) => !this.#isInGroup(alert.labels, source.key, step) && isSelected(alert));
    if (missing.length > 0) this.#groups.add(step.route, source.labels, missing);
    return missing.length > 0;
  }

  #dueTest(incident: LiveIncident, step: Step): (alert: Alert) => boolean {
    const { acknowledgements, reassignments, clock } = this.#deps;
    // A part of `to: everyone` that skips its member gets no group, which views would show as a gap.
    if (this.#deps.onCall.skipsMember(step.route.options.receiver)) return () => false;
    const arrivalAtStep = arrivalsAt(incident, step, this.#deps);
    const nowMs = clock.now();
    return (alert) =>
      arrivalAtStep(alert) !== undefined &&
      acknowledgements.of(alert, nowMs) === undefined &&
      !reassignments.isElsewhere(step.route, alert);
  }

  /**
   * Whether a group already holds the alert for the step. The group may belong to another route, with which the step shares
   * its notification log entries.
   */
  #isInGroup(labels: LabelSet, key: string, step: Step): boolean {
    const { muters, clock } = this.#deps;
    const isMuted = (each: Pick<Step, 'route'>): boolean => isStepMuted(each, muters, clock.now());
    return this.#groups.holding(labels).some(
      ({ group }) =>
        group.route.options.receiver === step.route.options.receiver &&
        group.key === key &&
        group.has(labels) &&
        // At night, the group of a daytime route does not notify for that of the night route.
        (!isMuted(group) || isMuted(step)),
    );
  }
}
