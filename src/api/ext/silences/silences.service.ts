import { Injectable } from '@nestjs/common';
import { Clock } from '../../../base/clock.ts';
import { CodedError, messageOf, stackOf } from '../../../base/errors.ts';
import { Logger } from '../../../base/logger.ts';
import { forEachInSteps, type Steps, TimeSlices } from '../../../base/time-slices.ts';
import { AlertLookup } from '../../../explain/alert-lookup.ts';
import type { LabelSet } from '../../../labels/label-set.ts';
import { findContradiction } from '../../../labels/matchers/contradiction.ts';
import { type Matcher, matchesAll } from '../../../labels/matchers/matcher.ts';
import { PlannedSilenceReconciler } from '../../../muting/planned-silences/reconciler.ts';
import type { Upcoming } from '../../../muting/planned-silences/upcoming.ts';
import { lacksDomain } from '../../../muting/silences/machine.ts';
import { relatedIn } from '../../../muting/silences/related.ts';
import { Silences } from '../../../muting/silences/silences.ts';
import type { SilenceRecord } from '../../../state/records/records.ts';
import type { Caller } from '../../access/caller.ts';
import { Audit } from '../../../audit/audit.ts';
import {
  type ExpirePreview,
  type ExpireResponse,
  type PreviewRequest,
  type PreviewResponse,
  type SeenAlerts,
  type SilenceDetail,
  type SilencesResponse,
} from '../../../contract/silences.ts';
import { ApiError } from '../../http/api-error.ts';
import { exceededMatcherLimit } from '../../v2/matcher-limits.ts';
import { type AlertListParams, alertListQuery } from '../alerts/alert-list-query.ts';
import { AlertsService } from '../alerts/alerts.service.ts';
import { rejectIfExceeded } from '../common/errors.ts';
import { validate } from '../common/schema.pipe.ts';
import { HistoryService } from '../../../explain/history/history.service.ts';
import {
  compileMatchers,
  type FoundMachine,
  MachinesService,
  matcherSetsOf,
} from './machines.service.ts';
import { type SilencesQuery, silencesResponse, viewWithRelated } from './silence-views.ts';

type ExpireResult = ExpireResponse['silences'][number];

const DEFAULT_PREVIEW_ALERTS = 50;
const MAX_AUDIT_ENTRIES = 50;

@Injectable()
export class SilencesService {
  constructor(
    private readonly silences: Silences,
    private readonly reconciler: PlannedSilenceReconciler,
    private readonly machines: MachinesService,
    private readonly alerts: AlertsService,
    private readonly lookup: AlertLookup,
    private readonly history: HistoryService,
    private readonly audit: Audit,
    private readonly clock: Clock,
    private readonly slices: TimeSlices,
    private readonly logger: Logger,
  ) {}

  list(query: SilencesQuery): Promise<SilencesResponse> {
    return this.slices.run(
      silencesResponse(this.silences, query, this.lookup.firing(), this.clock.now()),
    );
  }

  /** @throws ApiError 404 */
  async get(id: string): Promise<SilenceDetail> {
    const silence = this.silences.get(id, this.clock.now());
    if (silence === undefined) throw ApiError.withCode(404, 'silence not found');
    const audit = await this.history.auditEntries({ target: id }, MAX_AUDIT_ENTRIES);
    return { ...viewWithRelated(silence, relatedIn(this.silences.records())), audit };
  }

  /** @throws ApiError 400 */
  async preview(
    { matchers, also = [], machine: scope, limit = DEFAULT_PREVIEW_ALERTS, seen }: PreviewRequest,
    caller: Caller,
  ): Promise<PreviewResponse> {
    rejectIfExceeded('matchers', exceededMatcherLimit([matchers, ...also].flat()));
    const compiled = compileMatchers('matchers', matchers);
    const machine = await this.machines.find(matchers, scope, caller);
    const others = [...also, ...matcherSetsOf(machine, scope)].map((each, index) =>
      compileMatchers(`also.${index}`, each),
    );
    const list = seen && (await this.alerts.list(toListParams(seen)));
    const preview = await this.slices.run(
      this.lookup.preview(compiled, limit, list?.alerts, others),
    );
    const contradiction = findContradiction(compiled);
    const machinePreview =
      scope &&
      machine &&
      (await this.slices.run(this.#previewMachine(machine, [compiled, ...others], limit)));
    return {
      ...preview,
      ...(contradiction && { contradiction }),
      ...(!caller.maySilence(compiled) && { forbidden: true }),
      ...(machine && { addresses: machine.addresses }),
      ...(machinePreview && { machine: machinePreview }),
    };
  }

  previewExpiry(ids: readonly string[]): Promise<ExpirePreview> {
    const all = [...this.#withRelated(ids).values()].flat();
    return this.slices.run(this.lookup.previewExpiry(new Set(all)));
  }

  async expire(ids: readonly string[], caller: Caller): Promise<readonly ExpireResult[]> {
    const nowMs = this.clock.now();
    // An unknown ID may belong to an occurrence of a planned silence that has not been created yet.
    const hasUnknown = ids.some((id) => this.silences.get(id, nowMs) === undefined);
    const upcoming = hasUnknown ? await this.slices.run(this.reconciler.upcoming(nowMs)) : [];
    // All are checked first, so that a rejected request expires nothing.
    const members = this.#withRelated(ids);
    for (const id of [...members.values()].flat())
      caller.checkStoredSilence(id, this.#matcherSetsOf(id, upcoming));
    const results = await Promise.all(
      ids.map((id) =>
        this.#resultOf(id, async () => {
          await this.audit.recordSilenceChanges(caller, (listener) =>
            Promise.all(
              (members.get(id) ?? []).map((each) => this.silences.expire(each, nowMs, listener)),
            ),
          );
          return true;
        }),
      ),
    );
    return Promise.all(
      results.map(async (result) => {
        if (result.outcome !== 'not found') return result;
        const { id } = result;
        const skipped = await this.#resultOf(id, () => this.reconciler.skip(id, upcoming, nowMs));
        if (skipped.outcome === 'expired')
          await this.audit.record(caller, { action: 'silence expired', target: id });
        return skipped;
      }),
    );
  }

  /** For each ID, itself and those of its related silences. */
  #withRelated(ids: readonly string[]): ReadonlyMap<string, readonly string[]> {
    const relatedOf = relatedIn(this.silences.records());
    return new Map(
      ids.map((id) => {
        const stored = this.silences.get(id, this.clock.now());
        return [id, [id, ...(stored ? relatedOf(stored.record) : []).map((each) => each.id)]];
      }),
    );
  }

  *#previewMachine(
    { name, alerts, isAmbiguous, fullName }: FoundMachine,
    sets: readonly (readonly Matcher[])[],
    limit: number,
  ): Steps<PreviewResponse['machine']> {
    const uncovered: LabelSet[] = [];
    yield* forEachInSteps(alerts, (labels) => {
      if (!sets.some((set) => matchesAll(set, labels))) uncovered.push(labels);
    });
    const open = isAmbiguous ? 'ambiguous' : 'open';
    const page = yield* this.lookup.mostSevere([uncovered], limit);
    const domain = lacksDomain(name) ? open : 'fixed';
    return { name, domain, ...(fullName && { fullName }), uncovered: uncovered.length, page };
  }

  /** `expire` returns whether the silence exists. */
  async #resultOf(id: string, expire: () => Promise<boolean>): Promise<ExpireResult> {
    try {
      return { id, outcome: (await expire()) ? 'expired' : 'not found' };
    } catch (error) {
      if (stackOf(error) !== undefined)
        this.logger.error('Failed to expire silence', { component: 'api', err: error });
      const isUnknown = error instanceof CodedError && error.code === 'not_found';
      return isUnknown
        ? { id, outcome: 'not found' }
        : { id, outcome: 'failed', message: messageOf(error) };
    }
  }

  /** Empty for an unknown ID. */
  #matcherSetsOf(id: string, upcoming: readonly Upcoming[]): SilenceRecord['matcherSets'] {
    const stored = this.silences.get(id, this.clock.now());
    if (stored !== undefined) return stored.record.matcherSets;
    return upcoming
      .filter(({ next }) => next.some((occurrence) => occurrence.id === id))
      .map(({ silence }) => silence.matchers);
  }
}

function toListParams(seen: SeenAlerts): AlertListParams {
  const query = Object.entries(seen).map(([name, value]) => [name, [value ?? []].flat()]);
  return validate(alertListQuery, Object.fromEntries(query), 'seen');
}
