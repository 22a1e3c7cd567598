import { AlertStore } from '../../alerts/alert-store.ts';
import type { Alert } from '../../alerts/alert.ts';
import { CodedError } from '../../base/errors.ts';
import { Scheduler } from '../../base/scheduler.ts';
import { finish } from '../../base/time-slices.ts';
import type { VirtualClock } from '../../base/time/virtual-clock.ts';
import { WatchedClock } from '../../base/time/watched-clock.ts';
import { ActiveConfig } from '../../config/active-config.ts';
import { obstacleText } from '../../contract/reassignments.ts';
import { planReassignment } from '../../explain/reassignments.ts';
import { ActiveGroups } from '../../on-call/readers/active-groups.ts';
import { LabelInterner } from '../../labels/interner.ts';
import type { Acknowledgement } from '../../on-call/acknowledgements/acknowledgement.ts';
import { Acknowledgements } from '../../on-call/acknowledgements/acknowledgements.ts';
import { EscalationRequests } from '../../on-call/escalation/escalation-requests.ts';
import { targetId } from '../../on-call/escalation/targets.ts';
import { IncidentAcknowledgements } from '../../on-call/messages/inclusions/incident-acknowledgements.ts';
import { Silences } from '../../muting/silences/silences.ts';
import type { OverrideDraft } from '../../on-call/schedules/override-edits.ts';
import { Overrides } from '../../on-call/schedules/overrides.ts';
import { ActiveRoster } from '../../on-call/readers/active-roster.ts';
import { Router } from '../../generation/router.ts';
import { type MatcherRecord, msToNs } from '../../state/records/records.ts';
import { type Application, startApplication } from '../lifecycle.ts';
import { createVirtualApp, type VirtualAppOptions } from './virtual-app.ts';

/** The lifetime of a firing alert: longer than any test, so that it needs no resends. */
export const FIRING_MS = 365 * 86_400_000;

export interface PostedAlert extends Pick<Alert, 'startsAtMs' | 'endsAtMs'> {
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
}

/** A virtual clock never jumps, and checking it every second would slow down days of virtual time. */
class UnwatchedClock extends WatchedClock {
  override watch(): void {
    return undefined;
  }
}

/** A running server on virtual time. Its methods do what the API does for senders and users, and take no time. */
export class VirtualServer {
  readonly app: Application;
  readonly #clock: VirtualClock;

  private constructor(app: Application, clock: VirtualClock) {
    this.app = app;
    this.#clock = clock;
  }

  /** @throws CodedError if the configuration is invalid */
  static async start(
    clock: VirtualClock,
    options: Omit<VirtualAppOptions, 'clock'>,
  ): Promise<VirtualServer> {
    const app = await createVirtualApp({ ...options, clock: new UnwatchedClock(clock) });
    await clock.complete(startApplication(app));
    return new VirtualServer(app, clock);
  }

  /** Returns the interned labels. */
  post({ labels, annotations = {}, startsAtMs, endsAtMs }: PostedAlert): Alert['labels'] {
    const interner = this.app.get(LabelInterner);
    const nowMs = this.#clock.now();
    const alert: Alert = {
      labels: interner.intern(labels),
      annotations: interner.annotations(annotations),
      startsAtMs,
      startsAtDetail: undefined,
      endsAtMs,
      endsAtDetail: undefined,
      updatedAtMs: nowMs,
      generatorUrl: '',
      timeout: false,
    };
    this.app.get(AlertStore).put([alert], nowMs);
    return alert.labels;
  }

  /** The stored alert with exactly these labels. */
  find(labels: PostedAlert['labels']): Alert | undefined {
    return this.app.get(AlertStore).get(this.app.get(LabelInterner).intern(labels));
  }

  /** `forMs` defaults to the configured duration. Returns undefined if none of the alerts is firing. */
  acknowledge(
    alerts: readonly Alert[],
    by: string,
    forMs = this.app.get(ActiveConfig).current.acknowledgeForMs,
    includeNew = false,
  ): Promise<Acknowledgement | undefined> {
    const inclusionsOf = includeNew ? this.app.get(IncidentAcknowledgements).planner() : undefined;
    const request = { alerts, by, via: 'api', comment: '', forMs, inclusionsOf } as const;
    return this.#clock.complete(this.app.get(Acknowledgements).add(request, this.#clock.now()));
  }

  /** Also ends the alerts' acknowledgements. @throws CodedError if the target is unknown or cannot have them */
  async reassign(selected: readonly Alert[], to: string, by: string): Promise<void> {
    const acknowledgements = this.app.get(Acknowledgements);
    const nowMs = this.#clock.now();
    const source = { groups: this.app.get(ActiveGroups).current, acknowledgements, nowMs };
    const plan = finish(planReassignment(selected, { to, by }, source));
    if (plan.obstacle !== undefined)
      throw new CodedError('conflict', obstacleText(plan.obstacle, plan.to));
    const details = { target: targetId(plan.to), by, note: '', digest: '' };
    const ending = new Set(
      plan.alerts.flatMap(({ alert }) => [...acknowledgements.allOf(alert, nowMs)]),
    );
    await this.#clock.complete(
      Promise.all([
        this.app.get(EscalationRequests).reassign(plan.alerts, details),
        ...Array.from(ending, ({ id }) => acknowledgements.withdraw(id, nowMs)),
      ]),
    );
  }

  /** Starts now. @throws CodedError if the silence is invalid */
  async silence(matchers: readonly MatcherRecord[], by: string, forMs: number): Promise<void> {
    const nowMs = this.#clock.now();
    const silence = {
      id: '',
      matcherSets: [matchers],
      startsAtNs: msToNs(nowMs),
      endsAtNs: msToNs(nowMs + forMs),
      createdBy: by,
      comment: '',
      annotations: {},
    };
    await this.#clock.complete(this.app.get(Silences).set(silence, nowMs));
  }

  /** Starts now. @throws CodedError if the override is invalid */
  async override(
    name: string,
    { member, replaces }: Pick<OverrideDraft, 'member' | 'replaces'>,
    createdBy: string,
    forMs: number,
  ): Promise<void> {
    const schedule = this.app.get(ActiveRoster).current.schedules.get(name);
    if (schedule === undefined)
      throw new CodedError('not_found', `unknown schedule ${JSON.stringify(name)}`);
    const times = { startsAtMs: undefined, endsAtMs: this.#clock.now() + forMs };
    const draft = {
      id: `${member}-${replaces ?? 'any'}-${this.#clock.now()}`,
      member,
      replaces,
      ...times,
      createdBy,
      comment: '',
    };
    await this.#clock.complete(this.app.get(Overrides).put(schedule, draft));
  }

  /** Stops flushes and periodic tasks, without a graceful shutdown. */
  kill(): void {
    this.app.get(Scheduler).stop();
    this.app.get(Router).kill();
  }
}
