import { Injectable } from '@nestjs/common';
import { AlertStore } from '../../../alerts/alert-store.ts';
import { type Alert, alertName, firingSinceOf, isResolvedAt } from '../../../alerts/alert.ts';
import { StateCompleteness } from '../../../alerts/completeness/state-completeness.ts';
import { AlertSharing } from '../../../alerts/sharing/alert-sharing.ts';
import { Clock } from '../../../base/clock.ts';
import { RejectedChange } from '../../../base/errors.ts';
import { Scheduler } from '../../../base/scheduler.ts';
import { ActiveGroups } from '../../readers/active-groups.ts';
import type { RouteReader } from '../../../generation/route-reader.ts';
import { Router } from '../../../generation/router.ts';
import { LabelInterner } from '../../../labels/interner.ts';
import type { LabelSet } from '../../../labels/label-set.ts';
import type { Flush } from '../../../notify/flush.ts';
import { openInclusions } from '../../acknowledgements/acknowledgement.ts';
import { Acknowledgements } from '../../acknowledgements/acknowledgements.ts';
import { checkInclusions } from '../../acknowledgements/capacity.ts';
import { includedFirings, type Inclusion } from '../../acknowledgements/inclusion.ts';
import { isAlertMuted } from '../../escalation/read-situation.ts';
import {
  canInclude,
  type Incident,
  type InclusionScope,
  isLinked,
  planInclusions,
  type Routing,
  routingOf,
} from './plan-inclusions.ts';

const SWEEP_INTERVAL_MS = 15_000;

/** An open inclusion, with its incidents under the current configuration. */
interface Watched extends Pick<Inclusion, 'equal' | 'joinedAfterMs'> {
  readonly id: string;
  /** Its position in the acknowledgement. */
  readonly index: number;
  readonly sample: LabelSet;
  readonly routing: Routing;
  /** The time of the previous sweep, if that did not find its incident. */
  missingSinceMs?: number | undefined;
}

/**
 * Adds the alerts that join an incident to the acknowledgements that include them, and records when each inclusion ends.
 * Every replica does both, and the versions merge. Everything else sees only an acknowledgement that covers more alerts.
 */
@Injectable()
export class IncidentAcknowledgements {
  /** By acknowledgement ID and index. */
  #watched = new Map<string, Watched>();
  #byAlertName = new Map<string, Watched[]>();
  /** The routing tree and the version of the acknowledgements that `#watched` was built from. */
  #source: { readonly tree: RouteReader['tree']; readonly version: number } | undefined;
  readonly #pending = new Set<LabelSet>();
  #isScheduled = false;

  constructor(
    private readonly acknowledgements: Acknowledgements,
    private readonly store: AlertStore,
    private readonly interner: LabelInterner,
    private readonly router: Router,
    private readonly groups: ActiveGroups,
    private readonly completeness: StateCompleteness,
    private readonly sharing: AlertSharing,
    private readonly clock: Clock,
    scheduler: Scheduler,
  ) {
    store.subscribe('acknowledgements', (alerts) => this.#onAlerts(alerts));
    acknowledgements.onNewVersion(() => this.#schedule());
    // Not deferred, so that the response counts the alerts that joined while the user was deciding.
    acknowledgements.onNewOwner(() => this.#update());
    router.onFlush((flush) => this.#onFlush(flush));
    scheduler.every('acknowledged incidents', SWEEP_INTERVAL_MS, () => this.#sweep(), {
      isOptional: () => true,
    });
  }

  /** For `AcknowledgeRequest.inclusionsOf`. The function throws CodedError `conflict`, `LIMIT_EXCEEDED`. */
  planner(scope: InclusionScope = {}): (alerts: readonly Alert[]) => readonly Inclusion[] {
    return (alerts) => {
      const planned = this.plan(alerts, scope);
      checkInclusions(planned);
      if (planned.length > 0) return planned;
      throw new RejectedChange(
        'conflict',
        'cannot include new alerts: none of these alerts is in a group that escalates; acknowledge without that option, or use a silence',
        { type: 'noIncident' },
      );
    };
  }

  plan(alerts: readonly Alert[], scope: InclusionScope): readonly Inclusion[] {
    const own = alerts.filter((alert) => !this.#isReassigned(alert));
    return planInclusions(own, this.groups.current.routes, scope, this.clock.now());
  }

  /** The IDs of the acknowledgements that include new alerts outside these groups, which come from `linkedGroup`. */
  includingOthers(groups: ReadonlySet<string>): ReadonlySet<string> {
    this.#update();
    const others = [...this.#watched.values()].filter(({ routing }) => !isLinked(routing, groups));
    return new Set(others.map(({ id }) => id));
  }

  #onAlerts(alerts: readonly Alert[]): void {
    if (this.#byAlertName.size > 0)
      for (const alert of alerts)
        if (this.#byAlertName.has(alertName(alert))) this.#pending.add(alert.labels);
    const isUnwatched = this.#source === undefined && this.acknowledgements.size > 0;
    if (this.#pending.size > 0 || isUnwatched) this.#schedule();
  }

  /** Deferred, so that a batch of alerts or records from a peer causes one new version. */
  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.clock.after(0, () => {
      this.#isScheduled = false;
      this.#update();
    });
  }

  #update(): void {
    if (!this.router.isLoaded) return;
    const { routes } = this.groups.current;
    const alerts = this.#refresh(routes)
      ? this.store.values()
      : [...this.#pending].flatMap((labels) => this.store.get(labels) ?? []);
    this.#pending.clear();
    const nowMs = this.clock.now();
    const joined = new Map<Watched, Record<string, number>>();
    for (const alert of alerts)
      for (const watched of this.#byAlertName.get(alertName(alert)) ?? []) {
        if (!this.#hasJoined(alert, watched, routes, nowMs)) continue;
        const firings = joined.get(watched) ?? {};
        firings[alert.labels.fingerprint] = firingSinceOf(alert);
        joined.set(watched, firings);
      }
    for (const [{ id, index }, firings] of joined)
      this.acknowledgements.include(id, index, { alerts: firings }, nowMs);
  }

  /** Returns whether all stored alerts must be checked, because an inclusion or the configuration is new. */
  #refresh(routes: RouteReader): boolean {
    const { version } = this.acknowledgements;
    const isSameTree = this.#source?.tree === routes.tree;
    if (isSameTree && this.#source?.version === version) return false;
    this.#source = { tree: routes.tree, version };
    const previous = isSameTree ? this.#watched : undefined;
    this.#watched = new Map();
    let hasNew = false;
    const nowMs = this.clock.now();
    for (const acknowledgement of this.acknowledgements.all)
      for (const inclusion of openInclusions(acknowledgement, nowMs)) {
        const { id, inclusions = [] } = acknowledgement;
        const index = inclusions.indexOf(inclusion);
        const { equal, joinedAfterMs } = inclusion;
        const known = previous?.get(`${id} ${index}`);
        hasNew ||= known === undefined;
        const sample = known?.sample ?? this.interner.intern(inclusion.sample);
        const routing = known?.routing ?? routingOf(sample, routes);
        const watched = { ...known, id, index, equal, joinedAfterMs, sample, routing };
        this.#watched.set(`${id} ${index}`, watched);
      }
    this.#byAlertName = Map.groupBy(this.#watched.values(), ({ sample }) =>
      sample.get('alertname'),
    );
    return hasNew;
  }

  #hasJoined(alert: Alert, watched: Watched, routes: RouteReader, nowMs: number): boolean {
    const { joinedAfterMs, routing } = watched;
    if (isResolvedAt(alert, nowMs) || firingSinceOf(alert) <= joinedAfterMs) return false;
    if (!hasEqualLabels(alert, watched) || this.#covers(watched, alert)) return false;
    if (this.#isReassigned(alert)) return false;
    return canInclude(alert, routes) && routingOf(alert.labels, routes).key === routing.key;
  }

  /** A reassigned alert is in its target's incident, while the alerts that follow it join its own team's. */
  #isReassigned(alert: Alert): boolean {
    return this.groups.current.escalation?.holders.targetOf(alert) !== undefined;
  }

  #covers({ id }: Watched, alert: Alert): boolean {
    return [...this.acknowledgements.allOf(alert, this.clock.now())].some((each) => each.id === id);
  }

  /**
   * Ends the inclusions none of whose alerts the flush found firing. Muted alerts do not count, because the responder sees
   * the incident end without them. The flush may have taken minutes, so the end is dated back to its start.
   */
  #onFlush({ route, groupKey, alerts, nowMs }: Flush): void {
    if (this.acknowledgements.size === 0) return;
    this.#update();
    const { muters } = this.groups.current.routes;
    for (const watched of this.#watched.values()) {
      const incident = watched.routing.incidents.find(
        (each) => each.route.id === route.id && each.groupKey === groupKey,
      );
      if (incident === undefined || nowMs < (this.acknowledgements.get(watched.id)?.atMs ?? 0))
        continue;
      const keepsOpen = (alert: Alert): boolean =>
        hasEqualLabels(alert, watched) &&
        this.#covers(watched, alert) &&
        !isAlertMuted(alert.labels, muters, this.clock.now());
      if (alerts.some(({ alert, status }) => status === 'firing' && keepsOpen(alert))) continue;
      if (this.completeness.defersToOwner && this.#lacksCoveredAlert(watched)) continue;
      // A starting replica may have received the firing alerts during the flush.
      const wasFiring = (alert: Alert): boolean =>
        !isResolvedAt(alert, this.clock.now()) && firingSinceOf(alert) < nowMs && keepsOpen(alert);
      if (!this.#alertsOf(incident).some(wasFiring)) this.#end(watched, nowMs);
    }
  }

  /**
   * Ends the inclusions whose incident disappeared without a flush, as after a crash or a route edit. Two sweeps must agree,
   * because a record can arrive before its alerts, and a reload rebuilds the groups.
   */
  #sweep(): void {
    this.#update();
    if (!this.completeness.hasRecords || !this.completeness.isInformed) return;
    for (const watched of this.#watched.values()) {
      const { incidents } = watched.routing;
      const isOpen =
        (incidents.length > 0 && incidents.every((each) => this.#alertsOf(each).length > 0)) ||
        this.#coveredAlerts(watched).some((each) => this.sharing.isDeclined(each));
      if (isOpen) watched.missingSinceMs = undefined;
      else if (watched.missingSinceMs === undefined) watched.missingSinceMs = this.clock.now();
      else this.#end(watched, watched.missingSinceMs);
    }
  }

  /** Whether the acknowledgement covers an alert that this server has not received, which may still be firing. */
  #lacksCoveredAlert(watched: Watched): boolean {
    const stored = new Set(Array.from(this.store.values(), ({ labels }) => labels.fingerprint));
    return this.#coveredAlerts(watched).some((each) => !stored.has(each));
  }

  /** Fingerprints. */
  #coveredAlerts({ id }: Watched): readonly string[] {
    const acknowledgement = this.acknowledgements.get(id);
    if (acknowledgement === undefined) return [];
    const included = includedFirings(acknowledgement).map(([fingerprint]) => fingerprint);
    return [...acknowledgement.alerts, ...included];
  }

  #alertsOf({ route, labels }: Incident): readonly Alert[] {
    return [...(this.groups.current.get(route, labels)?.group.alerts() ?? [])];
  }

  #end({ id, index }: Watched, endedAtMs: number): void {
    this.acknowledgements.include(id, index, { alerts: {}, endedAtMs }, this.clock.now());
  }
}

function hasEqualLabels({ labels }: Alert, { equal, sample }: Watched): boolean {
  return equal.every((name) => labels.get(name) === sample.get(name));
}
