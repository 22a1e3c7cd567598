import { Injectable } from '@nestjs/common';
import { AlertStore } from '../../../alerts/alert-store.ts';
import { type Alert, isResolvedAt } from '../../../alerts/alert.ts';
import { StateCompleteness } from '../../../alerts/completeness/state-completeness.ts';
import { Clock } from '../../../base/clock.ts';
import { sortedInSteps } from '../../../base/sort-in-steps.ts';
import { forEachInSteps, type Steps, TimeSlices } from '../../../base/time-slices.ts';
import { isCoveredByDefault } from '../../../contract/answer-scope.ts';
import type { MuteView } from '../../../contract/common.ts';
import { candidateReader } from '../../../explain/answer-candidates.ts';
import { PastAlerts } from '../../../explain/history/past-alerts.ts';
import { ActiveGroups } from '../../readers/active-groups.ts';
import { commonPairs } from '../../../labels/common-pairs.ts';
import type { LabelSet } from '../../../labels/label-set.ts';
import { parseMatchersUtf8 } from '../../../labels/matchers/matcher-utf8.ts';
import { createMatcher } from '../../../labels/matchers/matcher.ts';
import { Pairs } from '../../../labels/pairs.ts';
import { linkedGroup } from '../../acknowledgements/links.ts';
import type { HeldByOthers, Recipient } from '../../escalation/holders.ts';
import { compareBy, rankOf } from '../../../explain/sort-order.ts';
import { groupKeysOf, groupLabelsText, type Notified, NotifiedGroups } from './notified-groups.ts';

/** The firing alerts of a link's groups, most severe and newest first, and muted ones last. */
export interface LinkedAlerts {
  /** The group labels that the groups share. Empty if they are no longer known. */
  readonly labels: Pairs;
  readonly alerts: readonly Alert[];
  /** The mutes of the alerts that an answer covers only if the user selects them. */
  readonly muted: ReadonlyMap<LabelSet, readonly MuteView[]>;
  readonly responder: Recipient;
  readonly others: HeldByOthers;
  /** From `linkedGroup`. Includes the groups that continue the link's own after a route edit. */
  readonly groups: ReadonlySet<string>;
}

/** What is known about a link without firing alerts. */
export interface EndedAlerts {
  /** `ended`: the store has collected them, and with them whether they recovered. `unknown`: some may be firing. */
  readonly status: 'resolved' | 'expired' | 'ended' | 'unknown';
  readonly alerts: readonly Alert[];
  readonly expiredCount: number;
}

/** The alerts of a link are those of its groups, and those that were notified in them before a route edit. */
@Injectable()
export class LinkedAlertsLookup {
  constructor(
    private readonly groups: ActiveGroups,
    private readonly notified: NotifiedGroups,
    private readonly store: AlertStore,
    private readonly past: PastAlerts,
    private readonly completeness: StateCompleteness,
    private readonly clock: Clock,
    private readonly slices: TimeSlices,
  ) {}

  /** `linked` come from `linkedGroup`. Scans all groups and alerts. */
  firing(linked: ReadonlySet<string>): Promise<LinkedAlerts> {
    return this.slices.run(this.#firing(linked));
  }

  /** The store keeps an alert for a while after a flush has deleted its group. After that, only the history names it. */
  async ended({ groups: linked, labels }: LinkedAlerts): Promise<EndedAlerts> {
    const notified = await this.slices.run(this.notified.find(linked));
    const { tree } = this.groups.current.routes;
    const isEnded = (alert: Alert): boolean =>
      isResolvedAt(alert, this.clock.now()) &&
      (notified.hashes.has(this.notified.hashOf(alert)) ||
        groupKeysOf(alert, tree).some((key) => linked.has(linkedGroup(key))));
    const stored: Alert[] = [];
    await this.slices.run(
      forEachInSteps(this.store.snapshot(), (alert) => isEnded(alert) && stored.push(alert)),
    );
    const expiredCount = stored.filter((alert) => this.completeness.hasExpired(alert)).length;
    if (stored.length > 0 && this.#accountsFor(notified, stored))
      return { status: expiredCount > 0 ? 'expired' : 'resolved', alerts: stored, expiredCount };

    const past = (await this.#pastAlerts(labels)).filter(isEnded);
    const alerts = [...new Map([...past, ...stored].map((each) => [each.labels, each])).values()];
    const hasEvidence = alerts.length > 0 || notified.groupKeys.size > 0;
    const status = hasEvidence && this.#accountsFor(notified, alerts) ? 'ended' : 'unknown';
    return { status, alerts, expiredCount };
  }

  /** Whom the link was sent to. Avoids the scan of `firing` unless that matters. */
  async responderOf(linked: ReadonlySet<string>): Promise<Recipient> {
    return this.groups.current.escalation?.holders.hasReassignments === true
      ? (await this.firing(linked)).responder
      : { kind: 'recipient', groupKeys: [] };
  }

  /** Several receivers can have the same group, so alerts are deduplicated. */
  *#firing(own: ReadonlySet<string>): Steps<LinkedAlerts> {
    const notified = yield* this.notified.find(own);
    const { groupKeys, hashes } = notified;
    const successors = new Set<string>();
    const found = new Map<LabelSet, Alert>();
    yield* forEachInSteps(hashes.size === 0 ? [] : this.store.snapshot(), (alert) => {
      if (!hashes.has(this.notified.hashOf(alert))) return;
      found.set(alert.labels, alert);
      for (const key of this.notified.successorsOf(alert, notified)) successors.add(key);
    });
    const linked = new Set([...own, ...Array.from(successors, (key) => linkedGroup(key))]);
    const groups = this.groups.current;
    const groupLabels = new Map([...groupKeys].map((key) => [key, groupLabelsOf(key)]));
    yield* forEachInSteps([...groups.all()], ({ group: live }) => {
      if (!linked.has(linkedGroup(live.key))) return;
      groupLabels.set(live.key, live.labels);
      for (const alert of live.alerts()) found.set(alert.labels, alert);
    });
    const candidateOf = candidateReader(groups.routes, this.clock.now());
    const muted = new Map<LabelSet, readonly MuteView[]>();
    const ranked: { alert: Alert; rank: ReturnType<typeof rankOf> }[] = [];
    yield* forEachInSteps([...found.values()], (alert) => {
      const candidate = candidateOf(alert);
      if (candidate === undefined) return;
      if (!isCoveredByDefault(candidate)) muted.set(alert.labels, candidate.muted);
      ranked.push({ alert, rank: rankOf(alert) });
    });
    const alerts = (yield* sortedInSteps(ranked, compareBy('severity'))).map(({ alert }) => alert);
    const responder = { kind: 'recipient', groupKeys: [...groupLabels.keys()] } as const;
    const isMuted = ({ labels }: Alert): boolean => muted.has(labels);
    return {
      labels: commonPairs([...groupLabels.values()]),
      alerts: [...alerts.filter((alert) => !isMuted(alert)), ...alerts.filter(isMuted)],
      muted,
      responder,
      others: groups.heldByOthers(alerts, responder),
      groups: linked,
    };
  }

  /** An alert that was notified as firing, and that this replica lacks, may be firing on a peer. */
  #accountsFor({ firing }: Notified, ended: readonly Alert[]): boolean {
    const known = new Set(ended.map((alert) => this.notified.hashOf(alert)));
    return [...firing].every((hash) => known.has(hash));
  }

  /** Empty while the history is unavailable. */
  async #pastAlerts(labels: Pairs): Promise<readonly Alert[]> {
    const matchers = labels.names.map((name) => createMatcher('=', name, labels.get(name)));
    const firings = await this.past.resolved(matchers, Infinity).catch(() => []);
    return firings.map((firing) => this.past.alertOf(firing));
  }
}

/** The inverse of `groupKeyOf`. Empty if a label value contains the separator. */
function groupLabelsOf(groupKey: string): Pairs {
  try {
    const matchers = parseMatchersUtf8(groupLabelsText(groupKey));
    return Pairs.of(Object.fromEntries(matchers.map(({ name, value }) => [name, value])));
  } catch {
    return Pairs.of({});
  }
}
