import { Injectable } from '@nestjs/common';
import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { Clock } from '../../../base/clock.ts';
import { parseAlertTime } from '../../../base/time/time-format.ts';
import { uuidOf } from '../../../base/uuid-generator.ts';
import type { SaveSilenceRequest, SilenceView } from '../../../contract/silences.ts';
import {
  RELATED_ANNOTATION,
  REPLACED_ANNOTATION,
  type SilenceView as StoredSilence,
} from '../../../muting/silences/query.ts';
import { sameMatcherSets } from '../../../muting/silences/silence.ts';
import { Silences } from '../../../muting/silences/silences.ts';
import { changesOnlyEnd } from '../../../muting/silences/update-rules.ts';
import type { SilenceInput } from '../../../muting/silences/validate.ts';
import { msToNs, type SilenceRecord } from '../../../state/records/records.ts';
import type { Caller } from '../../access/caller.ts';
import { Audit } from '../../audit/audit.ts';
import { ApiError } from '../../http/api-error.ts';
import { exceededMatcherLimit } from '../../v2/matcher-limits.ts';
import { SilenceAuthorizer } from '../../v2/silence-authorizer.ts';
import { invalid, rejectIfExceeded } from '../common/errors.ts';
import { silenceView } from '../common/views.ts';

interface Change {
  readonly input: SilenceInput;
  /** The silence that `input` edits. */
  readonly stored: SilenceRecord | undefined;
}

/**
 * Creates and edits silences so that a request can be repeated. New IDs derive from the request's key, so a replica that has
 * not heard of the first attempt writes the same silence, and the two merge.
 */
@Injectable()
export class SilenceSaver {
  constructor(
    private readonly silences: Silences,
    private readonly authorizer: SilenceAuthorizer,
    private readonly audit: Audit,
    private readonly clock: Clock,
  ) {}

  /** Resolves with the first silence. @throws ApiError, CodedError `invalid` */
  async save(request: SaveSilenceRequest, caller: Caller): Promise<SilenceView> {
    const nowMs = this.clock.now();
    const { key, also = [] } = request;
    const shared =
      also.length === 0
        ? request
        : {
            ...request,
            annotations: { ...request.annotations, [RELATED_ANNOTATION]: idOf(key, 0) },
          };
    const others = also.map((matchers) => ({
      ...shared,
      key: key + JSON.stringify(matchers),
      id: undefined,
      matchers,
    }));
    // All are checked first, so that a rejected request saves nothing.
    const changes = [shared, ...others].map((each) => this.#changeOf(each, caller, nowMs));
    const [id = ''] = await Promise.all(
      changes.map((change) => this.#apply(change, caller, nowMs)),
    );
    return silenceView(this.#get(id, nowMs));
  }

  #changeOf(request: SaveSilenceRequest, caller: Caller, nowMs: number): Change {
    const { earlier, newId } = this.#attemptsOf(request.key, nowMs);
    const edited = earlier ?? (request.id === undefined ? undefined : this.#get(request.id, nowMs));
    if (edited?.state === 'expired')
      throw ApiError.withCode(409, 'silence has expired').withReason({ type: 'silenceExpired' });
    const stored = edited?.record;
    const nowNs = msToNs(nowMs);
    const wanted = inputOf(request, stored, nowNs);
    // The same duration counts from the first attempt.
    const isSameEnd =
      earlier !== undefined &&
      inputOf(request, stored, earlier.record.updatedAtNs).endsAtNs === earlier.record.endsAtNs;
    const input = { ...wanted, newId, ...(isSameEnd && { endsAtNs: earlier.record.endsAtNs }) };
    if (input.endsAtNs <= nowNs)
      throw invalid('endsAt', 'expected a time in the future').withReason({ type: 'pastEnd' });
    if (input.endsAtNs <= input.startsAtNs)
      throw invalid('endsAt', 'expected a time after startsAt');
    rejectIfExceeded('matchers', exceededMatcherLimit(request.matchers ?? []));
    return { input: this.authorizer.authorizeSet(caller, input, nowMs), stored };
  }

  /** An attempt with other matchers replaces the silence of the previous one, so a key has a sequence of IDs. */
  #attemptsOf(key: string, nowMs: number): { earlier: StoredSilence | undefined; newId: string } {
    let earlier: StoredSilence | undefined;
    for (let index = 0; ; index++) {
      const newId = idOf(key, index);
      const found = this.silences.get(newId, nowMs);
      if (found === undefined) return { earlier, newId };
      earlier = found;
    }
  }

  async #apply({ input, stored }: Change, caller: Caller, nowMs: number): Promise<string> {
    const isUnchanged =
      stored?.endsAtNs === input.endsAtNs &&
      changesOnlyEnd(stored, input, msToNs(nowMs)) &&
      isDeepStrictEqual(stored.annotations, input.annotations);
    if (isUnchanged) return stored.id;
    return this.audit.recordSilenceChanges(
      caller,
      (listener) => this.silences.set(input, nowMs, listener),
      stored,
    );
  }

  #get(id: string, nowMs: number): StoredSilence {
    const found = this.silences.get(id, nowMs);
    if (found !== undefined) return found;
    throw ApiError.withCode(404, 'silence not found').withReason({ type: 'silenceExpired' });
  }
}

function idOf(key: string, index: number): string {
  return uuidOf(createHash('sha256').update(`${index} ${key}`).digest());
}

/** Takes omitted fields from `stored`, and resolves the times against `nowNs`. */
function inputOf(
  request: SaveSilenceRequest,
  stored: SilenceRecord | undefined,
  nowNs: bigint,
): SilenceInput {
  const { matchers, startsAt, endsAt, durationMs } = request;
  if (endsAt !== undefined && durationMs !== undefined)
    throw invalid('durationMs', 'expected either it or endsAt');
  const matcherSets = required('matchers', matchers ? [matchers] : stored?.matcherSets);
  const fromNs = maxOf(
    nowNs,
    startsAt === undefined ? (stored?.startsAtNs ?? nowNs) : timeNs('startsAt', startsAt),
  );
  const keepsRunning =
    stored !== undefined &&
    fromNs === nowNs &&
    stored.startsAtNs <= nowNs &&
    sameMatcherSets(stored.matcherSets, matcherSets);
  const annotations = Object.entries(request.annotations ?? stored?.annotations ?? {});
  const endsAtNs = endsAt === undefined ? stored?.endsAtNs : timeNs('endsAt', endsAt);
  return {
    id: stored?.id ?? '',
    matcherSets,
    startsAtNs: keepsRunning ? stored.startsAtNs : fromNs,
    endsAtNs: durationMs === undefined ? required('endsAt', endsAtNs) : fromNs + msToNs(durationMs),
    createdBy: request.createdBy ?? stored?.createdBy ?? '',
    comment: request.comment ?? stored?.comment ?? '',
    // A recreated silence has not been replaced.
    annotations: Object.fromEntries(annotations.filter(([name]) => name !== REPLACED_ANNOTATION)),
  };
}

function timeNs(field: string, text: string): bigint {
  const time = parseAlertTime(text);
  if (time === undefined) throw invalid(field, 'expected RFC 3339, such as 2027-03-31T09:00:00Z');
  return msToNs(time.ms);
}

function required<T>(field: string, value: T | undefined): T {
  if (value === undefined) throw ApiError.withCode(400, `missing required field "${field}"`);
  return value;
}

function maxOf(a: bigint, b: bigint): bigint {
  return a > b ? a : b;
}
