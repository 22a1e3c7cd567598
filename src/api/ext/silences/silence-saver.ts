import { Injectable } from '@nestjs/common';
import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { Clock } from '../../../base/clock.ts';
import { parseAlertTime, toTimestamp } from '../../../base/time/time-format.ts';
import { uuidOf } from '../../../base/uuid-generator.ts';
import { RELATED_ANNOTATION } from '../../../contract/related-silences.ts';
import type { SaveSilenceRequest, SilenceView } from '../../../contract/silences.ts';
import {
  REPLACED_ANNOTATION,
  type SilenceView as StoredSilence,
} from '../../../muting/silences/query.ts';
import { relatedIn } from '../../../muting/silences/related.ts';
import { sameMatcherSets } from '../../../muting/silences/silence.ts';
import { Silences } from '../../../muting/silences/silences.ts';
import { canUpdate, changesOnlyEnd } from '../../../muting/silences/update-rules.ts';
import type { SilenceInput } from '../../../muting/silences/validate.ts';
import { msToNs, nsToMs, type SilenceRecord } from '../../../state/records/records.ts';
import type { Caller } from '../../access/caller.ts';
import { Audit } from '../../../audit/audit.ts';
import { ApiError } from '../../http/api-error.ts';
import { exceededMatcherLimit } from '../../v2/matcher-limits.ts';
import { SilenceAuthorizer } from '../../v2/silence-authorizer.ts';
import { invalid, rejectIfExceeded } from '../common/errors.ts';
import { silenceView } from '../common/views.ts';
import { MachinesService, matcherSetsOf } from './machines.service.ts';

type MatcherSets = SilenceRecord['matcherSets'];

interface Change {
  readonly input: SilenceInput & { readonly newId: string };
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
    private readonly machines: MachinesService,
    private readonly authorizer: SilenceAuthorizer,
    private readonly audit: Audit,
    private readonly clock: Clock,
  ) {}

  /** Saves a silence with its related ones, or nothing, and resolves with the former. @throws ApiError, CodedError `invalid` */
  async save(request: SaveSilenceRequest, caller: Caller): Promise<SilenceView> {
    const derived = await this.#derivedSets(request, caller);
    const nowMs = this.clock.now();
    const first = this.#changeOf(request, nowMs);
    const related = first.stored ? relatedIn(this.silences.records())(first.stored) : [];
    const sets = [...(derived ?? keptSets(first, related)), ...(request.also ?? [])];
    const changes = this.#withRelated(first, request.key, sets, related, nowMs);
    const inputs = changes.map(({ input }) => this.authorizer.authorizeSet(caller, input, nowMs));
    const dropped = related.filter(({ id }) => derived && !inputs.some((each) => each.id === id));
    for (const { id } of dropped) this.authorizer.authorizeExpire(caller, id, nowMs);
    // If one changes, all are written, because related silences share their version.
    const isUnchanged = inputs.every((input, i) => equals(changes[i]?.stored, input, nowMs));
    if (isUnchanged && dropped.length === 0) return silenceView(this.#get(first.input.id, nowMs));
    const [id = ''] = await this.audit.recordSilenceChanges(
      caller,
      async (listener) => {
        const ids = await this.silences.setAll(inputs, nowMs, listener);
        await Promise.all(dropped.map((each) => this.silences.expire(each.id, nowMs, listener)));
        return ids;
      },
      first.stored,
    );
    return silenceView(this.#get(id, nowMs));
  }

  /** Undefined unless the request has `machine`. */
  async #derivedSets(
    { machine: scope, matchers, id = '' }: SaveSilenceRequest,
    caller: Caller,
  ): Promise<MatcherSets | undefined> {
    rejectIfExceeded('matchers', exceededMatcherLimit(matchers ?? []));
    if (scope === undefined) return undefined;
    const own = matchers ?? this.silences.get(id, this.clock.now())?.record.matcherSets[0] ?? [];
    return matcherSetsOf(await this.machines.find(own, scope, caller), scope);
  }

  /** `first`, and a silence with its times and texts for each of `sets`. A `related` silence with those matchers is edited. */
  #withRelated(
    first: Change,
    key: string,
    sets: MatcherSets,
    related: readonly SilenceRecord[],
    nowMs: number,
  ): readonly Change[] {
    if (sets.length === 0) return [first];
    const { input, stored } = first;
    const keepsId = stored !== undefined && canUpdate(stored, input, msToNs(nowMs));
    const keptId = related.length > 0 ? stored?.annotations[RELATED_ANNOTATION] : undefined;
    const primaryId = keepsId ? (keptId ?? stored.id) : input.newId;
    const annotations = { ...input.annotations, [RELATED_ANNOTATION]: primaryId };
    const distinct = new Map(sets.map((matchers) => [textOf(matchers), matchers]));
    const others = [...distinct].map(([text, matchers]) => {
      rejectIfExceeded('also', exceededMatcherLimit(matchers));
      const request = {
        key: key + text,
        id: related.find(({ matcherSets }) => sameMatcherSets(matcherSets, [matchers]))?.id,
        matchers,
        startsAt: toTimestamp(nsToMs(input.startsAtNs)),
        endsAt: toTimestamp(nsToMs(input.endsAtNs)),
        createdBy: input.createdBy,
        comment: input.comment,
      };
      return this.#changeOf(request, nowMs);
    });
    return [first, ...others].map((each) => ({ ...each, input: { ...each.input, annotations } }));
  }

  #changeOf(request: SaveSilenceRequest, nowMs: number): Change {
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
    return { input, stored };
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

  #get(id: string, nowMs: number): StoredSilence {
    const found = this.silences.get(id, nowMs);
    if (found !== undefined) return found;
    throw ApiError.withCode(404, 'silence not found').withReason({ type: 'silenceExpired' });
  }
}

/** With other matchers, a silence may be for another machine, so it leaves its related silences as they are. */
function keptSets({ input, stored }: Change, related: readonly SilenceRecord[]): MatcherSets {
  const isSame = stored !== undefined && sameMatcherSets(stored.matcherSets, input.matcherSets);
  return isSame ? related.flatMap(({ matcherSets }) => matcherSets) : [];
}

function equals(stored: SilenceRecord | undefined, input: SilenceInput, nowMs: number): boolean {
  return (
    stored?.endsAtNs === input.endsAtNs &&
    changesOnlyEnd(stored, input, msToNs(nowMs)) &&
    isDeepStrictEqual(stored.annotations, input.annotations)
  );
}

function textOf(matchers: MatcherSets[number]): string {
  return JSON.stringify(matchers, ['name', 'operator', 'value']);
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
    // These describe the silence that the client has copied the annotations from.
    annotations: Object.fromEntries(
      annotations.filter(([name]) => name !== REPLACED_ANNOTATION && name !== RELATED_ANNOTATION),
    ),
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
