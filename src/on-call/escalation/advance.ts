// When an incident reaches each step. `advance` is pure; docs/reference/escalation.md has its rules in one table.
import type { LabelSet } from '../../labels/label-set.ts';
import { MAX_CALL_MS } from '../../notify/calls/call-kinds.ts';
import { type Chain, type Link, passes, type Step } from './chain.ts';
import {
  type Announcement,
  type Incident,
  type IncidentAlert,
  isCurrent,
  NO_FACTS,
  sharing,
  type StepFacts,
  UNANSWERED_TIMER,
} from './incident.ts';

/** After a timer resumes, the current step gets this long, or the next step's delay if that is shorter. */
const GRACE_MS = 10_000;

export interface RuleAlert extends IncidentAlert {
  readonly labels: LabelSet;
  readonly isAcknowledged: boolean;
  /** Silenced or inhibited. */
  readonly isMuted: boolean;
}

export interface StepState<A> {
  /** By its time intervals. */
  readonly isMuted: boolean;
  /** When its on-call member last changed, or -Infinity. */
  readonly handoverAtMs: number;
  /** Like `handoverAtMs`, if nobody was on call before. */
  readonly gapEndedAtMs: number;
  /** The time by which all of its integrations were last notified, or -Infinity. */
  readonly deliveredAtMs: number;
  /** Whether its last notification is a call that may still fail. */
  readonly awaitsCallOutcome?: boolean;
  /** See `NotifiedFiring`. */
  readonly engagedUntilMs?: number;
  isDelivered(alert: A, announcement: Announcement | undefined): boolean;
  /** The user who has asked to escalate the alert to this step now. */
  requesterOf(alert: A): string | undefined;
}

export interface Situation<A extends RuleAlert = RuleAlert> {
  readonly nowMs: number;
  readonly alerts: readonly A[];
  stateOf(step: Step): StepState<A>;
  /** The steps whose groups have begun a flush, with their peer waits. */
  readonly flushes: ReadonlyMap<Step, number>;
  /** The first step's announcement of an alert that lacks one. Undefined if it has to wait for a flush. */
  firstAnnouncement(alert: A): Announcement | undefined;
  /** A restart gives all timers a grace period, and a reload those that were overdue. */
  readonly resumed: { readonly atMs: number; readonly after: 'restart' | 'reload' } | undefined;
  /** For a forecast: no step is reached. */
  readonly isDryRun?: boolean;
}

export interface PendingStep<A> {
  readonly link: Link;
  readonly dueMs: number;
  readonly alerts: readonly A[];
}

export interface Progress<A> {
  readonly incident: Incident;
  readonly reached: readonly Link[];
  readonly pending: readonly PendingStep<A>[];
}

export function advance<A extends RuleAlert>(
  chain: Chain,
  incident: Incident,
  situation: Situation<A>,
): Progress<A> {
  return new Advance(chain, incident, situation).run();
}

/** The step's announcement of the alert. A step that nobody was on call for has announced nothing once its gap ends. */
export function announcementOf(
  facts: StepFacts | undefined,
  alert: IncidentAlert,
  gapEndedAtMs: number,
): Announcement | undefined {
  const found = facts?.announced.get(alert.fingerprint);
  return found && isCurrent(found, alert) && found.atMs >= gapEndedAtMs ? found : undefined;
}

class Advance<A extends RuleAlert> {
  #incident: Incident;
  readonly #reached: Link[] = [];
  readonly #unacknowledged: readonly A[];
  readonly #chain: Chain;
  readonly #situation: Situation<A>;

  constructor(chain: Chain, incident: Incident, situation: Situation<A>) {
    this.#chain = chain;
    this.#situation = situation;
    this.#incident = incident;
    this.#unacknowledged = situation.alerts.filter(({ isAcknowledged }) => !isAcknowledged);
  }

  run(): Progress<A> {
    const [chain, situation] = [this.#chain, this.#situation];
    // Until a flush finds nothing firing, another alert continues the incident.
    if (situation.alerts.length === 0 && !situation.flushes.has(chain[0]))
      return { incident: this.#incident, reached: [], pending: [] };
    this.#announceFirst();
    for (const [step, peerWaitMs] of situation.flushes) {
      this.#pause(step, this.#unacknowledged);
      this.#resume(step, peerWaitMs);
    }
    if (situation.isDryRun !== true) for (const step of chain) this.#reachOnRequest(step);
    for (;;) {
      // A step that has announced nothing has started no timer.
      const pending = chain
        .filter(({ id }) => this.#incident.has(id))
        .flatMap(({ outgoing }) => outgoing.flatMap((link) => this.#runTimer(link) ?? []));
      const due = pending.filter(({ dueMs }) => dueMs <= situation.nowMs);
      const [next] = due.sort((a, b) => a.dueMs - b.dueMs);
      if (next === undefined || situation.isDryRun === true) {
        this.#runUnansweredTimer();
        return { incident: this.#incident, reached: this.#reached, pending };
      }
      // A timer may continue for other alerts, so it is evaluated again after a pause.
      if (!this.#pause(next.link.from, next.alerts)) this.#reachWhenDue(next);
    }
  }

  #announceFirst(): void {
    const [first] = this.#chain;
    this.#change(first, this.#situation.alerts, (alert, known) =>
      known !== undefined || this.#isMuted(first, alert)
        ? undefined
        : this.#situation.firstAnnouncement(alert),
    );
  }

  /** A muted alert takes the progress of the timers with it. Returns whether any alert was paused. */
  #pause(step: Step, alerts: readonly A[]): boolean {
    const { nowMs } = this.#situation;
    const paused = new Map<number, (known: Announcement) => Announcement>();
    return this.#change(step, alerts, (alert, known) => {
      if (known === undefined || known.pausedAtMs !== undefined) return undefined;
      if (step.outgoing.length === 0 || !this.#isMuted(step, alert)) return undefined;
      const startsMs = step.outgoing
        .filter((link) => link.rule.unless === 'acknowledged' && this.#awaits(link, alert))
        .map((link) => this.#runningSinceMs(link));
      const sinceMs = Math.min(known.sinceMs, ...startsMs);
      const pause =
        paused.get(sinceMs) ??
        sharing((each) => ({ ...each, sinceMs, pausedAtMs: nowMs, revision: each.revision + 1 }));
      paused.set(sinceMs, pause);
      return pause(known);
    });
  }

  #resume(step: Step, peerWaitMs: number): void {
    const { nowMs } = this.#situation;
    const resume = sharing(({ pausedAtMs = nowMs, ...known }: Announcement) => ({
      ...known,
      sinceMs: known.sinceMs + nowMs - pausedAtMs,
      resumedAtMs: nowMs + peerWaitMs,
      deliveredAtMs: undefined,
      revision: known.revision + 1,
    }));
    this.#change(step, this.#unacknowledged, (alert, known) => {
      if (known?.pausedAtMs === undefined || this.#isMuted(step, alert)) return undefined;
      const isHeld = known.pausedAtMs === known.atMs && this.#situation.stateOf(step).isMuted;
      return isHeld ? undefined : resume(known);
    });
  }

  /** Starts, continues or clears the link's timer. */
  #runTimer(link: Link): PendingStep<A> | undefined {
    const { from, rule } = link;
    const candidates = this.#unacknowledged.filter((alert) => this.#awaits(link, alert));
    const isDelivery = rule.unless === 'delivered';
    const carriedMs = this.#runningSinceMs(link);
    let [sinceMs, resumedAtMs] = [carriedMs, Infinity];
    const alerts = (isDelivery ? this.#undelivered(from, candidates) : candidates).filter(
      (alert) => {
        const known = this.#announcement(from, alert);
        // An alert that the previous step has not announced yet starts no timer, but keeps one running.
        if (known === undefined) return carriedMs < Infinity && this.#isOpen(link, alert);
        if (known.pausedAtMs !== undefined) return false;
        sinceMs = Math.min(
          sinceMs,
          isDelivery ? Math.max(known.atMs, known.sinceMs) : known.sinceMs,
        );
        resumedAtMs = Math.min(resumedAtMs, known.resumedAtMs ?? -Infinity);
        return true;
      },
    );
    if (alerts.length === 0) {
      this.#setTimer(from, link.timer, undefined);
      return undefined;
    }
    if (!this.#isInserted(link, sinceMs)) this.#setTimer(from, link.timer, sinceMs);
    return { link, alerts, dueMs: this.#dueMs(link, sinceMs, resumedAtMs) };
  }

  #dueMs({ from, rule }: Link, sinceMs: number, resumedAtMs: number): number {
    const { afterMs, unless, restartsAtHandover } = rule;
    const { resumed } = this.#situation;
    const graceMs = Math.min(afterMs, GRACE_MS);
    const handoverMs = this.#situation.stateOf(from).handoverAtMs + afterMs;
    let dueMs = sinceMs + afterMs;
    if (unless === 'delivered') dueMs = Math.max(this.#afterCall(from, dueMs), handoverMs);
    // A series of handovers must not postpone an unanswered incident indefinitely.
    else if (restartsAtHandover) dueMs = Math.max(dueMs, Math.min(handoverMs, dueMs + afterMs));
    if (resumedAtMs < Infinity) dueMs = Math.max(dueMs, resumedAtMs + graceMs);
    const hasGrace = resumed && (resumed.after === 'restart' || dueMs <= resumed.atMs);
    return hasGrace ? Math.max(dueMs, resumed.atMs + graceMs) : dueMs;
  }

  /** An alert that waits while the person is on another call from us is announced by the next one. */
  #afterCall(step: Step, dueMs: number): number {
    const { engagedUntilMs = -Infinity } = this.#situation.stateOf(step);
    return Math.max(dueMs, Math.min(engagedUntilMs + GRACE_MS, dueMs + MAX_CALL_MS));
  }

  /** Infinity unless the timer is running. */
  #runningSinceMs(link: Link): number {
    const { sinceMs = Infinity } = this.#facts(link.from).timers.get(link.timer) ?? {};
    const state = this.#situation.stateOf(link.from);
    if (sinceMs < state.gapEndedAtMs) return Infinity;
    const isAnswered =
      link.rule.unless === 'delivered' && sinceMs < Infinity && state.deliveredAtMs >= sinceMs;
    return isAnswered ? Infinity : sinceMs;
  }

  /** Whether the configuration has just added the step, and it is overdue. */
  #isInserted(link: Link, sinceMs: number): boolean {
    const { from, to, rule } = link;
    if (to.route.stepId === undefined || rule.unless !== 'acknowledged') return false;
    const isOverdue = sinceMs + rule.afterMs < (this.#situation.resumed?.atMs ?? -Infinity);
    return isOverdue && !this.#facts(from).timers.has(link.timer);
  }

  #undelivered(step: Step, alerts: readonly A[]): readonly A[] {
    const { nowMs } = this.#situation;
    const state = this.#situation.stateOf(step);
    const delivered = sharing((known: Announcement) => ({ ...known, deliveredAtMs: nowMs }));
    const undelivered: A[] = [];
    this.#change(step, alerts, (alert, known) => {
      if ((known?.deliveredAtMs ?? -Infinity) > state.handoverAtMs) return undefined;
      if (state.isDelivered(alert, known))
        return state.awaitsCallOutcome === true ? undefined : known && delivered(known);
      undelivered.push(alert);
      return undefined;
    });
    return undelivered;
  }

  #reachWhenDue({ link, alerts }: PendingStep<A>): void {
    const { from, to, rule } = link;
    const startMs = alerts.reduce(
      (earliestMs, alert) =>
        Math.min(earliestMs, this.#announcement(from, alert)?.sinceMs ?? Infinity),
      Infinity,
    );
    // An inserted step counts from when it was due, so that it does not postpone the next one.
    const sinceMs = this.#isInserted(link, startMs) ? startMs + rule.afterMs : undefined;
    const open = this.#unacknowledged.filter(
      (alert) => this.#awaits(link, alert) && this.#isOpen(link, alert),
    );
    this.#reach(link, open, { sinceMs });
    for (const each of to.incoming) this.#setTimer(each.from, each.timer, undefined);
  }

  /** Affects only the alerts that the user saw. */
  #reachOnRequest(step: Step): void {
    const link = step.incoming.find(({ rule }) => rule.unless === 'acknowledged');
    if (link === undefined) return;
    const state = this.#situation.stateOf(step);
    let requestedBy: string | undefined;
    const alerts = this.#unacknowledged.filter((alert) => {
      const by = state.requesterOf(alert);
      if (by === undefined || this.#isMuted(this.#chain[0], alert)) return false;
      if (this.#announcement(step, alert) !== undefined) return false;
      requestedBy = by;
      return true;
    });
    if (requestedBy !== undefined) this.#reach(link, alerts, { requestedBy });
  }

  #reach(
    link: Link,
    alerts: readonly A[],
    { sinceMs, requestedBy }: { sinceMs?: number | undefined; requestedBy?: string },
  ): void {
    const { from, to, rule } = link;
    const { nowMs } = this.#situation;
    const announcement = {
      atMs: nowMs,
      sinceMs: nowMs,
      revision: 0,
      // A step outside its time intervals holds the later ones.
      ...(this.#situation.stateOf(to).isMuted
        ? { pausedAtMs: nowMs }
        : sinceMs !== undefined && { sinceMs, resumedAtMs: nowMs }),
    };
    this.#change(to, alerts, () => announcement);
    const { unless, afterMs } = rule;
    const cause = { from: from.id, unless, afterMs, atMs: nowMs };
    this.#update(to, { cause: requestedBy === undefined ? cause : { ...cause, requestedBy } });
    this.#reached.push(link);
  }

  #runUnansweredTimer(): void {
    const [first] = this.#chain;
    const open = this.#unacknowledged.filter((alert) => !this.#isMuted(first, alert));
    const sinceMs = open.reduce(
      (earliestMs, alert) =>
        Math.min(earliestMs, this.#announcement(first, alert)?.atMs ?? Infinity),
      this.#facts(first).timers.get(UNANSWERED_TIMER)?.sinceMs ?? Infinity,
    );
    const isRunning = open.length > 0 && sinceMs < Infinity;
    this.#setTimer(first, UNANSWERED_TIMER, isRunning ? sinceMs : undefined);
  }

  #awaits(link: Link, alert: A): boolean {
    return this.#announcement(link.to, alert) === undefined && passes(link, alert.labels);
  }

  #isOpen({ from }: Link, alert: A): boolean {
    return !this.#isMuted(this.#announcement(from, alert) ? from : this.#chain[0], alert);
  }

  /** The time intervals of the route hold an alert only at the first step, and those of a later step only on arrival. */
  #isMuted(step: Step, alert: A): boolean {
    return alert.isMuted || (step === this.#chain[0] && this.#situation.stateOf(step).isMuted);
  }

  #facts({ id }: Step): StepFacts {
    return this.#incident.get(id) ?? NO_FACTS;
  }

  #announcement(step: Step, alert: A): Announcement | undefined {
    const state = this.#situation.stateOf(step);
    const known = announcementOf(this.#facts(step), alert, state.gapEndedAtMs);
    // A peer may have been sending the resolution when the alert fired again. Then the next flush announces it.
    return known?.isFlap === true && !state.isDelivered(alert, known) ? undefined : known;
  }

  /** Replaces the announcements for which `change` returns one. Returns whether there were any. */
  #change(
    step: Step,
    alerts: readonly A[],
    change: (alert: A, known: Announcement | undefined) => Announcement | undefined,
  ): boolean {
    let announced: Map<string, Announcement> | undefined;
    for (const alert of alerts) {
      const changed = change(alert, this.#announcement(step, alert));
      if (changed === undefined) continue;
      // The replica that received the alert may have a clock that is ahead.
      const { sinceMs, afterMs } = alert.firing;
      const atMs = Math.max(changed.atMs, sinceMs, afterMs + 1, alert.restartedAtMs);
      announced ??= new Map(this.#facts(step).announced);
      announced.set(alert.fingerprint, isCurrent(changed, alert) ? changed : { ...changed, atMs });
    }
    if (announced !== undefined) this.#update(step, { announced });
    return announced !== undefined;
  }

  #setTimer(step: Step, name: string, sinceMs: number | undefined): void {
    const { timers } = this.#facts(step);
    const known = timers.get(name);
    if (known?.sinceMs === sinceMs) return;
    // A later start begins a new run, which must win against the peers' copies of the previous one.
    const isNewRun = known?.sinceMs !== undefined && (sinceMs ?? Infinity) > known.sinceMs;
    const clearedAtMs = isNewRun ? this.#situation.nowMs : (known?.clearedAtMs ?? 0);
    this.#update(step, { timers: new Map(timers).set(name, { sinceMs, clearedAtMs }) });
  }

  #update(step: Step, facts: Partial<StepFacts>): void {
    this.#incident = new Map(this.#incident).set(step.id, { ...this.#facts(step), ...facts });
  }
}
