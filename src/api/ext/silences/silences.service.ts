import { Injectable } from '@nestjs/common';
import { Clock } from '../../../base/clock.ts';
import { CodedError, messageOf, stackOf } from '../../../base/errors.ts';
import { Logger } from '../../../base/logger.ts';
import { TimeSlices } from '../../../base/time-slices.ts';
import { AlertLookup } from '../../../explain/alert-lookup.ts';
import { findContradiction } from '../../../labels/matchers/contradiction.ts';
import { createMatcher, type Matcher } from '../../../labels/matchers/matcher.ts';
import { PlannedSilenceReconciler } from '../../../muting/planned-silences/reconciler.ts';
import type { Upcoming } from '../../../muting/planned-silences/upcoming.ts';
import { machineAddresses } from '../../../muting/silences/machine-addresses.ts';
import { Silences } from '../../../muting/silences/silences.ts';
import type { SilenceRecord } from '../../../state/records/records.ts';
import type { Caller } from '../../access/caller.ts';
import { Audit } from '../../audit/audit.ts';
import {
  type ExpirePreview,
  type ExpireResponse,
  MAX_RELATED_SILENCES,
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
import { parseField, rejectIfExceeded } from '../common/errors.ts';
import { validate } from '../common/schema.pipe.ts';
import { silenceView } from '../common/views.ts';
import { HistoryService } from '../../../explain/history/history.service.ts';
import { type SilencesQuery, silencesResponse } from './silence-views.ts';

type ExpireResult = ExpireResponse['silences'][number];

const DEFAULT_PREVIEW_ALERTS = 50;
const MAX_AUDIT_ENTRIES = 50;

@Injectable()
export class SilencesService {
  constructor(
    private readonly silences: Silences,
    private readonly reconciler: PlannedSilenceReconciler,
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
    return { ...silenceView(silence), audit };
  }

  /** @throws ApiError 400 */
  async preview(
    { matchers, also = [], limit = DEFAULT_PREVIEW_ALERTS, seen }: PreviewRequest,
    caller: Caller,
  ): Promise<PreviewResponse> {
    rejectIfExceeded('matchers', exceededMatcherLimit([matchers, ...also].flat()));
    const compiled = compile('matchers', matchers);
    const others = also.map((each, index) => compile(`also.${index}`, each));
    const list = seen && (await this.alerts.list(toListParams(seen)));
    const preview = await this.slices.run(
      this.lookup.preview(compiled, limit, list?.alerts, others),
    );
    const contradiction = findContradiction(compiled);
    const addresses = await this.#addressesOf(compiled, caller);
    return {
      ...preview,
      ...(contradiction && { contradiction }),
      ...(!caller.maySilence(compiled) && { forbidden: true }),
      ...(addresses && { addresses }),
    };
  }

  previewExpiry(ids: readonly string[]): Promise<ExpirePreview> {
    return this.slices.run(this.lookup.previewExpiry(new Set(ids)));
  }

  async expire(ids: readonly string[], caller: Caller): Promise<readonly ExpireResult[]> {
    const nowMs = this.clock.now();
    // An unknown ID may belong to an occurrence of a planned silence that has not been created yet.
    const hasUnknown = ids.some((id) => this.silences.get(id, nowMs) === undefined);
    const upcoming = hasUnknown ? await this.slices.run(this.reconciler.upcoming(nowMs)) : [];
    // All are checked first, so that a rejected request expires nothing.
    for (const id of ids) caller.checkStoredSilence(id, this.#matcherSetsOf(id, upcoming));
    const results = await Promise.all(
      ids.map((id) =>
        this.#resultOf(id, async () => {
          await this.audit.recordSilenceChanges(caller, (listener) =>
            this.silences.expire(id, nowMs, listener),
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

  async #addressesOf(
    matchers: readonly Matcher[],
    caller: Caller,
  ): Promise<PreviewResponse['addresses']> {
    const granted = caller.permissions?.grants.flatMap((grant) => grant.matchers) ?? [];
    // Node names and addresses repeat between clusters.
    const context = ['cluster', ...granted.map(({ name }) => name)];
    const found = await this.slices.run(machineAddresses(matchers, context, this.lookup.firing()));
    return found
      ?.slice(0, MAX_RELATED_SILENCES)
      .filter((each) => caller.maySilence(compile('matchers', each.matchers)));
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

function compile(field: string, matchers: PreviewRequest['matchers']): readonly Matcher[] {
  return matchers.map(({ name, operator, value }, index) =>
    parseField(`${field}.${index}`, () => createMatcher(operator, name, value.toWellFormed())),
  );
}

function toListParams(seen: SeenAlerts): AlertListParams {
  const query = Object.entries(seen).map(([name, value]) => [name, [value ?? []].flat()]);
  return validate(alertListQuery, Object.fromEntries(query), 'seen');
}
