import { DAY_MS } from '../../base/duration.ts';
import { CodedError } from '../../base/errors.ts';
import { createMatcher } from '../../labels/matchers/matcher.ts';
import { msToNs, nsToMs, type SilenceRecord } from '../../state/records/records.ts';
import { PLAN_ANNOTATION } from '../silences/query.ts';
import type { Silences } from '../silences/silences.ts';
import { derivedUuid } from './planned-record.ts';
import type { Plan, PlannedSilence } from './schema.ts';

/** Lifetime of a definition and, below, of the tombstone of a deleted one. */
const DEFINITION_TTL_MS = 3650 * DAY_MS;
const TOMBSTONE_TTL_MS = 30 * DAY_MS;
/** Limited because every named silence is evaluated once a minute. */
const MAX_NAMED_SILENCES = 1000;

/**
 * Planned silences that are defined by name through the API. Each definition is stored as an
 * annotation of an already expired silence, so it is persisted and replicated like any silence,
 * even by Alertmanager peers.
 */
export class NamedSilences {
  readonly #silences: Pick<Silences, 'get' | 'records' | 'keepEnded'>;

  constructor(silences: Pick<Silences, 'get' | 'records' | 'keepEnded'>) {
    this.#silences = silences;
  }

  all(): readonly PlannedSilence[] {
    return Array.from(this.#silences.records()).flatMap((record) => planOf(record) ?? []);
  }

  get(name: string): PlannedSilence | undefined {
    const record = this.#silences.get(idOf(name), 0)?.record;
    return record && planOf(record);
  }

  /**
   * Creates or replaces a definition; idempotent. Resolves with the previous definition once the
   * new one is on disk. Rejects with a CodedError `invalid`.
   */
  async put(silence: PlannedSilence, nowMs: number): Promise<PlannedSilence | undefined> {
    const previous = this.get(silence.name);
    if (previous !== undefined && textOf(previous) === textOf(silence)) return previous;
    if (previous === undefined && this.all().length >= MAX_NAMED_SILENCES)
      throw new CodedError('invalid', `too many named silences (limit: ${MAX_NAMED_SILENCES})`);
    const { name, plan, matchers, comment, createdBy } = silence;
    await this.#store(name, nowMs, {
      matcherSets: [
        matchers.map(({ operator, name: label, value }) => ({ operator, name: label, value })),
      ],
      comment,
      createdBy,
      annotations: { [PLAN_ANNOTATION]: JSON.stringify({ name, plan }) },
      expiresAtNs: msToNs(nowMs + DEFINITION_TTL_MS),
    });
    return previous;
  }

  /** Resolves with the deleted definition, if there was one. Rejects like `put`. */
  async remove(name: string, nowMs: number): Promise<PlannedSilence | undefined> {
    const previous = this.get(name);
    const existing = this.#silences.get(idOf(name), nowMs)?.record;
    if (previous === undefined || existing === undefined) return undefined;
    const annotations = { [PLAN_ANNOTATION]: '' };
    await this.#store(name, nowMs, {
      ...existing,
      annotations,
      expiresAtNs: msToNs(nowMs + TOMBSTONE_TTL_MS),
    });
    return previous;
  }

  #store(
    name: string,
    nowMs: number,
    content: Pick<
      SilenceRecord,
      'matcherSets' | 'comment' | 'createdBy' | 'annotations' | 'expiresAtNs'
    >,
  ): Promise<void> {
    const id = idOf(name);
    const existing = this.#silences.get(id, nowMs)?.record;
    // Another replica's clock may be ahead.
    const atMs = existing === undefined ? nowMs : Math.max(nowMs, nsToMs(existing.updatedAtNs) + 1);
    const atNs = msToNs(atMs);
    return this.#silences.keepEnded({
      ...content,
      id,
      startsAtNs: atNs,
      endsAtNs: atNs,
      updatedAtNs: atNs,
    });
  }
}

const idOf = (name: string): string => derivedUuid(['named silence', name]);

/** A canonical serialization, for comparing definitions. */
function textOf({ matchers, name, plan, comment, createdBy }: PlannedSilence): string {
  return JSON.stringify([name, plan, comment, createdBy, ...matchers.map(String)]);
}

/** Undefined for other records, including user-made copies of a definition. */
function planOf(record: SilenceRecord): PlannedSilence | undefined {
  const { annotations, matcherSets, comment, createdBy, updatedAtNs, id } = record;
  const text = annotations[PLAN_ANNOTATION];
  if (text === undefined || text === '') return undefined;
  try {
    const { name, plan } = JSON.parse(text) as { readonly name: string; readonly plan: Plan };
    if (id !== idOf(name) || !isPlan(plan)) return undefined;
    const matchers = (matcherSets[0] ?? []).map((each) =>
      createMatcher(each.operator, each.name, each.value),
    );
    return { name, plan, matchers, comment, createdBy, putAtMs: nsToMs(updatedAtNs) };
  } catch {
    // Invalid, or written by a later release. It silences nothing.
    return undefined;
  }
}

function isPlan(plan: Plan): boolean {
  const isTime = (ms: unknown): boolean => ms === undefined || Number.isSafeInteger(ms);
  switch (plan.kind) {
    case 'intervals':
      return Array.isArray(plan.names) && plan.names.every((name) => typeof name === 'string');
    case 'once':
      return Number.isSafeInteger(plan.startsAtMs) && Number.isSafeInteger(plan.endsAtMs);
    case 'open':
      return isTime(plan.startsAtMs) && isTime(plan.endsAtMs);
    default:
      return false;
  }
}
