import { Injectable } from '@nestjs/common';
import { AlertStore } from '../alerts/alert-store.ts';
import type { Alert } from '../alerts/alert.ts';
import { StateCompleteness } from '../alerts/completeness/state-completeness.ts';
import { Clock } from '../base/clock.ts';
import { CodedError } from '../base/errors.ts';
import { toTimestamp } from '../base/time/time-format.ts';
import { TimeSlices } from '../base/time-slices.ts';
import type { RecordedFiring } from '../history/history-store.ts';
import { LabelInterner } from '../labels/interner.ts';
import type { LabelSet } from '../labels/label-set.ts';
import { MatcherParser } from '../labels/matchers/matcher-parser.ts';
import { createMatcher } from '../labels/matchers/matcher.ts';
import { Acknowledgements } from '../on-call/acknowledgements/acknowledgements.ts';
import { groupId } from '../routing/tree/group-id.ts';
import { ActiveGroups } from '../on-call/readers/active-groups.ts';
import type { AlertView } from '../contract/alert-view.ts';
import type { Labels } from '../contract/common.ts';
import type { ExplainRequest, ExplainResponse } from '../contract/explain.ts';
import type { StatusResponse } from '../contract/status.ts';
import { AlertLookup } from './alert-lookup.ts';
import { unavailablePeersField } from './history/unavailable-peers.ts';
import { HistoryService } from './history/history.service.ts';
import { PastAlerts, pastAlertView } from './history/past-alerts.ts';
import { TimelineService } from './timeline/timeline.service.ts';
import { heldAlertsField, holdField } from './hold.ts';
import { inhibitionField } from './inhibition.ts';
import { explain } from './explain.ts';

const MAX_LABELS = 200;
const MAX_FLUSHES_PER_ROUTE = 5;
/** Limits on the firing and resolved alerts that are suggested for a partial label set. */
const MAX_FIRING_CANDIDATES = 50;
const MAX_RESOLVED_CANDIDATES = 20;

/** Adds the timeline, the history and similar alerts to the explanation of the current state. */
@Injectable()
export class ExplainService {
  constructor(
    private readonly alerts: AlertLookup,
    private readonly history: HistoryService,
    private readonly timelines: TimelineService,
    private readonly past: PastAlerts,
    private readonly store: AlertStore,
    private readonly completeness: StateCompleteness,
    private readonly interner: LabelInterner,
    private readonly parser: MatcherParser,
    private readonly acknowledgements: Acknowledgements,
    private readonly groups: ActiveGroups,
    private readonly clock: Clock,
    private readonly slices: TimeSlices,
  ) {}

  /** @throws CodedError `invalid`, `not_found`, `unavailable` */
  async explain(
    request: ExplainRequest,
    scopeOf?: (alert: Alert) => Pick<ExplainResponse, 'outOfScope'> | undefined,
  ): Promise<ExplainResponse> {
    const labels = await this.#labelsOf(request);
    const source = {
      groups: this.groups.memoized(),
      acknowledgements: this.acknowledgements,
      nowMs: this.clock.now(),
      alert: this.store.get(labels),
    };
    const current = await this.slices.run(explain(labels, source));
    const hold = await this.slices.run(holdField(labels, source, this.completeness));
    const [flushes, timeline, muted] = await Promise.all([
      this.#withFlushes(current),
      this.timelines.timeline(labels),
      Promise.all(current.muted.map(this.history.muterNamer())),
    ]);
    const explained = { ...current, ...hold, ...flushes, muted, ...(timeline && { timeline }) };
    const inhibition = await inhibitionField(labels, explained, {
      inhibitor: source.groups.routes.inhibitor,
      labelsOf: (fingerprints) => this.#knownLabels(fingerprints),
    });
    const response = { ...explained, ...inhibition };
    if (response.fires) return { ...response, ...(source.alert && scopeOf?.(source.alert)) };
    const forecast = await this.timelines.forecast(labels, source.groups);
    return { ...response, forecast, ...(await this.#candidates(labels)) };
  }

  heldAlerts(): Promise<Pick<StatusResponse, 'heldAlerts'>> {
    return this.slices.run(heldAlertsField(this.store, this.completeness));
  }

  async #labelsOf({ labels, fingerprint }: ExplainRequest): Promise<LabelSet> {
    if ((labels === undefined) === (fingerprint === undefined))
      throw new CodedError('invalid', 'invalid request: expected either labels or a fingerprint');
    if (fingerprint === undefined) return this.#intern(labels ?? {});
    return this.alerts.labelsOf(fingerprint);
  }

  /** Omits the resolved alerts that the history does not have, also while it is unavailable. */
  async #knownLabels(fingerprints: readonly string[]): Promise<readonly LabelSet[]> {
    const stored = await this.slices.run(this.alerts.findAll(fingerprints));
    const found = await Promise.all(
      fingerprints.map(async (id) => stored.get(id) ?? this.past.last(id).catch(() => undefined)),
    );
    return found.flatMap((alert) => (alert === undefined ? [] : [alert.labels]));
  }

  #intern(labels: Labels): LabelSet {
    const entries = Object.entries(labels);
    if (entries.length > MAX_LABELS)
      throw new CodedError('invalid', `invalid labels: expected at most ${MAX_LABELS}`);
    for (const [name] of entries)
      if (!this.parser.isValidLabelName(name))
        throw new CodedError(
          'invalid',
          `invalid labels: ${JSON.stringify(name)} is not a valid label name`,
        );
    if (entries.every(([, value]) => value === ''))
      throw new CodedError('invalid', 'invalid labels: expected at least one non-empty label');
    return this.interner.intern(
      Object.fromEntries(entries.map(([name, value]) => [name, value.toWellFormed()])),
    );
  }

  /** For an alert that is not firing, prefers the flushes that included it. */
  async #withFlushes({
    fires,
    fingerprint,
    routes,
  }: ExplainResponse): Promise<Pick<ExplainResponse, 'routes' | 'unavailablePeers'>> {
    const results = await Promise.all(
      routes.map(async (route) => {
        // A reload can change the receiver of a group.
        const query = { group: groupId(route.routeId, route.groupKey), receiver: route.receiver };
        const withAlert = fires
          ? undefined
          : await this.history.latest({ ...query, fingerprint }, MAX_FLUSHES_PER_ROUTE);
        const latest =
          withAlert !== undefined && withAlert.flushes.length > 0
            ? withAlert
            : await this.history.latest(query, MAX_FLUSHES_PER_ROUTE);
        return { route, ...latest };
      }),
    );
    return {
      routes: results.map(({ route, flushes }) => ({ ...route, flushes })),
      ...unavailablePeersField(results.flatMap(({ unavailablePeers }) => unavailablePeers)),
    };
  }

  /** Alerts that the user may have meant, because they include all of these labels. */
  async #candidates(
    labels: LabelSet,
  ): Promise<Pick<ExplainResponse, 'last' | 'candidates' | 'past'>> {
    const matchers = Object.entries(labels.toRecord()).map((pair) => createMatcher('=', ...pair));
    const { alerts, page } = await this.slices.run(
      this.alerts.preview(matchers, MAX_FIRING_CANDIDATES, undefined),
    );
    const resolved = await this.past.resolved(matchers, MAX_RESOLVED_CANDIDATES);
    const last = resolved.find(({ fingerprint }) => fingerprint === labels.fingerprint);
    const others = resolved.filter((each) => each !== last);
    return {
      ...(last === undefined ? {} : { last: pastAlertView(last) }),
      ...(alerts === 0 ? {} : { candidates: { alerts, page } }),
      ...(alerts > 0 || others.length === 0
        ? {}
        : { past: others.map((each) => this.#resolvedView(each)) }),
    };
  }

  #resolvedView(firing: RecordedFiring): AlertView & { readonly endsAt?: string } {
    const view = this.alerts.view({ alert: this.past.alertOf(firing), muted: [] });
    return firing.endsMs === undefined ? view : { ...view, endsAt: toTimestamp(firing.endsMs) };
  }
}
