import { Injectable } from '@nestjs/common';
import { Clock } from '../../../base/clock.ts';
import { treeOf } from '../../../base/schema/scalar.ts';
import { readTree } from '../../../base/schema/schema.ts';
import { toTimestamp } from '../../../base/time/time-format.ts';
import { TimeSlices } from '../../../base/time-slices.ts';
import { ActiveConfig } from '../../../config/active-config.ts';
import { MatcherParser } from '../../../labels/matchers/matcher-parser.ts';
import { NamedSilencesService } from '../../../muting/planned-silences/named-silences.service.ts';
import { PlannedSilenceReconciler } from '../../../muting/planned-silences/reconciler.ts';
import {
  type PlannedSilence,
  plannedSilenceSchema,
} from '../../../muting/planned-silences/schema.ts';
import type { Upcoming } from '../../../muting/planned-silences/upcoming.ts';
import type { Caller } from '../../access/caller.ts';
import { Audit } from '../../../audit/audit.ts';
import type { AuditedState } from '../../../contract/audit.ts';
import type { PlannedSilenceView } from '../../../contract/planned-silences.ts';
import { ApiError } from '../../http/api-error.ts';
import { exceededFilterLimit, exceededMatcherLimit } from '../../v2/matcher-limits.ts';
import { rejectIfExceeded } from '../common/errors.ts';
import { matcherView } from '../common/views.ts';

const NO_TIMES = { startsAtMs: undefined, endsAtMs: undefined };

/** Parses, authorizes and audits the requests for planned silences. */
@Injectable()
export class PlannedSilencesService {
  constructor(
    private readonly reconciler: PlannedSilenceReconciler,
    private readonly named: NamedSilencesService,
    private readonly parser: MatcherParser,
    private readonly config: ActiveConfig,
    private readonly audit: Audit,
    private readonly clock: Clock,
    private readonly slices: TimeSlices,
  ) {}

  async list(): Promise<readonly PlannedSilenceView[]> {
    const all = await this.slices.run(this.reconciler.upcoming(this.clock.now()));
    return all.map(plannedView);
  }

  async put(
    name: string,
    body: Readonly<Record<string, unknown>>,
    caller: Caller,
  ): Promise<PlannedSilenceView> {
    this.named.checkWritable(name);
    const silence = this.#authorize(this.#parse(name, body), body, caller);
    const { previous, isChanged } = await this.named.put(silence);
    if (isChanged)
      await this.audit.record(caller, {
        action: previous === undefined ? 'silence created' : 'silence changed',
        target: name,
        claimedUser: silence.createdBy,
        after: stateOf(silence),
        ...(previous === undefined ? {} : { before: stateOf(previous) }),
      });
    return plannedView(await this.named.upcoming(name));
  }

  async remove(name: string, caller: Caller): Promise<void> {
    const removed = await this.named.remove(name, () => this.#checkStored(name, caller));
    await this.audit.record(caller, {
      action: 'silence expired',
      target: name,
      before: stateOf(removed),
    });
  }

  /** Returns the silence with the author to store. */
  #authorize(
    silence: PlannedSilence,
    body: Readonly<Record<string, unknown>>,
    caller: Caller,
  ): PlannedSilence {
    const { name, matchers, comment, plan, createdBy } = silence;
    this.#checkStored(name, caller);
    const { startsAtMs, endsAtMs } = plan.kind === 'intervals' ? NO_TIMES : plan;
    // The defaults for the comment and the author must not count as something that the client wrote.
    const draft = {
      matcherSets: [matchers],
      comment: body['comment'] ? comment : '',
      startsAtMs,
      endsAtMs,
    };
    caller.checkNewSilence(draft, this.clock.now());
    return {
      ...silence,
      createdBy: caller.author(body['created_by'] ? createdBy : '') || createdBy,
    };
  }

  #checkStored(name: string, caller: Caller): void {
    const stored = this.reconciler.named.get(name);
    if (stored !== undefined) caller.checkStoredSilence(name, [stored.matchers]);
  }

  #parse(name: string, body: Readonly<Record<string, unknown>>): PlannedSilence {
    const texts = [body['matchers']].flat().filter((each) => typeof each === 'string');
    rejectIfExceeded('matchers', exceededFilterLimit(texts));
    const schema = plannedSilenceSchema(this.parser);
    const result = readTree(schema, treeOf({ ...body, name }));
    const silence = 'value' in result ? result.value : undefined;
    if (silence === undefined) {
      const [issue] = result.issues;
      const path = (issue?.path ?? []).join('.');
      throw ApiError.withCode(
        400,
        `${path === '' ? 'body' : path}: ${issue?.message ?? 'invalid'}`,
      );
    }
    rejectIfExceeded('matchers', exceededMatcherLimit(silence.matchers));
    const { plan } = silence;
    const known = this.config.current.timeIntervals;
    const unknown = plan.kind === 'intervals' && plan.names.find((each) => !known.includes(each));
    if (typeof unknown === 'string')
      throw ApiError.withCode(
        400,
        `time_intervals: undefined time interval ${JSON.stringify(unknown)}`,
      );
    return silence;
  }
}

function plannedView({ silence, next }: Upcoming): PlannedSilenceView {
  const { name, plan, matchers, comment, createdBy, putAtMs } = silence;
  return {
    name,
    source: putAtMs === undefined ? 'file' : 'api',
    matchers: matchers.map(matcherView),
    ...(plan.kind === 'intervals' ? { timeIntervals: plan.names } : {}),
    comment,
    createdBy,
    next: next.map(({ id, startsAtMs, endsAtMs, state = 'pending', replacedBy }) => ({
      id,
      startsAt: toTimestamp(startsAtMs),
      ...(endsAtMs === undefined ? {} : { endsAt: toTimestamp(endsAtMs) }),
      state: state === 'expired' ? 'skipped' : state,
      ...(replacedBy !== undefined && { state: 'replaced', replacedBy }),
    })),
  };
}

function stateOf({ matchers, plan, comment, createdBy }: PlannedSilence): AuditedState {
  const set = matchers.map(({ name, operator, value }) => ({ name, operator, value }));
  const { startsAtMs, endsAtMs } = plan.kind === 'intervals' ? NO_TIMES : plan;
  return {
    matcherSets: [set],
    ...(startsAtMs !== undefined && { startsAt: toTimestamp(startsAtMs) }),
    ...(endsAtMs !== undefined && { endsAt: toTimestamp(endsAtMs) }),
    ...(plan.kind === 'intervals' && { timeIntervals: plan.names }),
    comment,
    createdBy,
  };
}
