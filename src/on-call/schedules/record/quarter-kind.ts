import { deflateRawSync, inflateRawSync } from 'node:zlib';
import * as z from 'zod/mini';
import { compareBytewise } from '../../../base/compare.ts';
import { WEEK_MS } from '../../../base/duration.ts';
import { jsonCodec } from '../../../base/encoding/json-codec.ts';
import { recordKind } from '../../../state/records/record-kind.ts';
import { msToNs } from '../../../state/records/records.ts';

/** Counted from 1970. Longer periods make each write larger, and shorter ones need more heap. */
export const QUARTER_MS = 13 * WEEK_MS;
const MAX_INFLATED_BYTES = 16 * 1024 * 1024;

const dutySchema = z.looseObject({
  location: z.string(),
  /** Undefined in a gap. */
  member: z.optional(z.string()),
  unreachable: z.optional(z.string()),
  next: z.optional(z.string()),
  pagesBackup: z.optional(z.literal(true)),
  override: z.optional(z.string()),
  replaces: z.optional(z.string()),
});
export type Duty = Readonly<z.infer<typeof dutySchema>>;

const changeSchema = z.looseObject({
  atMs: z.int(),
  /** Undefined if the schedule does not exist, or its duty is unknown. */
  duty: z.optional(dutySchema),
  /** Written after downtime. Void if another replica turns out to have been recording. */
  isComputed: z.optional(z.literal(true)),
});
/** Applies until the next change, or the end of the quarter. */
export type DutyChange = Readonly<z.infer<typeof changeSchema>>;

const countSchema = z.looseObject({
  /** The start of an hour. */
  atMs: z.int(),
  person: z.string(),
  replica: z.string(),
  count: z.int(),
});
/** Only its replica raises a count, so the greater of two versions is the later one. */
export type PageCount = Readonly<z.infer<typeof countSchema>>;

// Compiled, because a report validates millions of entries. Lazily, because most servers have no schedules.
const changesSchema = z.util.cached(() => z.compile(z.array(changeSchema)));
const pagesSchema = z.util.cached(() => z.compile(z.array(countSchema)));

const quarterSchema = z.looseObject({
  /** Empty for the pages that no schedule caused. */
  schedule: z.string(),
  startsAtMs: z.int(),
  expiresAtMs: z.int(),
  /** The number of changes and pages, so that a merged record supersedes its parts. */
  version: z.int(),
  changes: z.string(),
  pages: z.string(),
});
/** The duties and pages of one schedule in 13 weeks. The lists stay compressed in memory. */
export type Quarter = Readonly<z.infer<typeof quarterSchema>>;

export interface QuarterContent {
  readonly changes: readonly DutyChange[];
  readonly pages: readonly PageCount[];
}

export function quarterStartMs(atMs: number): number {
  return Math.floor(atMs / QUARTER_MS) * QUARTER_MS;
}

export function quarterKey({
  schedule,
  startsAtMs,
}: Pick<Quarter, 'schedule' | 'startsAtMs'>): string {
  return `${startsAtMs / QUARTER_MS} ${schedule}`;
}

/** Oldest first. */
export function changesOf(quarter: Quarter | undefined): readonly DutyChange[] {
  return unpack(quarter?.changes, changesSchema);
}

export function pagesOf(quarter: Quarter | undefined): readonly PageCount[] {
  return unpack(quarter?.pages, pagesSchema);
}

export function counterKey({ atMs, person, replica }: PageCount): string {
  return JSON.stringify([atMs, person, replica]);
}

/** Commutative and idempotent, so replicas that have recorded different things converge without losing any. */
export function withContent(quarter: Quarter, added: QuarterContent): Quarter {
  const changes = distinct([...changesOf(quarter), ...added.changes], (each) =>
    JSON.stringify(changeSchema.parse(each)),
  );
  const pages = distinct(
    [...pagesOf(quarter), ...added.pages].sort((a, b) => a.count - b.count),
    counterKey,
  );
  const version = pages.reduce((sum, { count }) => sum + count, changes.length);
  return { ...quarter, version, changes: pack(changes), pages: pack(pages) };
}

/** Keeps the last entry with each key, and sorts by time and key. */
function distinct<T extends { readonly atMs: number }>(
  entries: readonly T[],
  keyOf: (entry: T) => string,
): readonly T[] {
  return [...new Map(entries.map((each) => [keyOf(each), each]))]
    .sort(([keyA, a], [keyB, b]) => a.atMs - b.atMs || compareBytewise(keyA, keyB))
    .map(([, entry]) => entry);
}

/** Stores each time as the difference to the previous one, which repeats in a rotation. */
function pack(entries: readonly { readonly atMs: number }[]): string {
  if (entries.length === 0) return '';
  const relative = entries.map((each, i) => ({
    ...each,
    atMs: each.atMs - (entries[i - 1]?.atMs ?? 0),
  }));
  return deflateRawSync(JSON.stringify(relative)).toString('base64');
}

/** A corrupt list is empty, so that merging a peer's copy repairs it. */
function unpack<T extends { atMs: number }>(
  packed: string | undefined,
  schema: { readonly value: z.ZodMiniType<T[], T[]> },
): readonly T[] {
  if (packed === undefined || packed === '') return [];
  try {
    const json = inflateRawSync(Buffer.from(packed, 'base64'), {
      maxOutputLength: MAX_INFLATED_BYTES,
    });
    const entries: unknown = JSON.parse(json.toString());
    if (!z.validate(schema.value, entries)) return [];
    let atMs = 0;
    for (const each of entries) each.atMs = atMs += each.atMs;
    return entries;
  } catch {
    return [];
  }
}

export const QUARTER_KIND = recordKind<Quarter>({
  name: 'shift-quarter',
  key: quarterKey,
  versionNs: ({ version }) => BigInt(version),
  expiresAtNs: ({ expiresAtMs }) => msToNs(expiresAtMs),
  ...jsonCodec(quarterSchema, { isCanonical: true }),
  durability: 'disk',
});
