import { hash } from 'node:crypto';
import { Injectable, Optional } from '@nestjs/common';
import * as z from 'zod/mini';
import { heapShareBytes } from '../../base/memory/heap-shares.ts';
import { jsonCodec } from '../../base/encoding/json-codec.ts';
import { forEachInSteps, type Steps } from '../../base/time-slices.ts';
import type { RecordCollection } from '../../cluster/records/record-collection.ts';
import { Records } from '../../cluster/records/records.ts';
import { recordKind } from '../../state/records/record-kind.ts';
import { msToNs } from '../../state/records/records.ts';

/** In hexadecimal digits. */
export const DIGEST_ID_LENGTH = 24;
/** Across all digests. */
const MAX_GROUPS = 1_000_000;
/** One group takes about 40 bytes. */
const SHARE_GROUPS = heapShareBytes('linkedGroups') / 40;
/** Newer records may exceed the heap share, because their links are still in use. */
const MIN_AGE_MS = 3_600_000;

const recordSchema = z.looseObject({
  /** A hash of `groups`, so that retries and replicas write the same record. For moved alerts, their `linkedGroup`. */
  id: z.string(),
  /** From `linkedGroup`, the fingerprints of a call's alerts, or the hashes of moved alerts. Empty in a tombstone. */
  groups: z.array(z.string()),
  changedAtMs: z.int(),
  expiresAtMs: z.int(),
});

export type DigestRecord = Readonly<z.infer<typeof recordSchema>>;

export const DIGEST_GROUPS_KIND = recordKind<DigestRecord>({
  name: 'digest-groups',
  key: ({ id }) => id,
  versionNs: ({ changedAtMs }) => msToNs(changedAtMs),
  expiresAtNs: ({ expiresAtMs }) => msToNs(expiresAtMs),
  ...jsonCodec(recordSchema),
  durability: 'disk',
});

/**
 * The groups of each digest with an acknowledgement link, the alerts of each call, and those that a route edit has moved out of a
 * linked group. A thousand do not fit into a URL.
 */
@Injectable()
export class DigestGroups {
  readonly #records: RecordCollection<DigestRecord>;

  /** The limits have no provider; only specs lower them. */
  constructor(
    records: Records,
    @Optional() private readonly maxGroups: number = MAX_GROUPS,
    @Optional() private readonly shareGroups: number = SHARE_GROUPS,
  ) {
    this.#records = records.collection(DIGEST_GROUPS_KIND);
  }

  /** Stores the groups on all replicas and returns their ID. At the limit, the oldest digests are deleted. */
  add(groups: readonly string[], nowMs: number, untilMs: number): string {
    const sorted = groups.toSorted();
    const id = hash('sha256', sorted.join()).slice(0, DIGEST_ID_LENGTH);
    // A link outlives a call about the same groups.
    const expiresAtMs = Math.max(untilMs, this.#records.get(id)?.expiresAtMs ?? 0);
    this.#put({ id, groups: sorted, changedAtMs: nowMs, expiresAtMs }, nowMs);
    this.#evict(nowMs);
    return id;
  }

  /** Adds to the lists with the given IDs. A list that gains nothing keeps its expiry. */
  *extend(
    lists: Iterable<readonly [string, string[]]>,
    nowMs: number,
    untilMs: number,
  ): Steps<void> {
    yield* forEachInSteps(lists, ([id, added]) => {
      const known = this.get(id) ?? [];
      const groups = [...new Set([...known, ...added])].sort();
      if (groups.length > known.length)
        this.#put({ id, groups, changedAtMs: nowMs, expiresAtMs: untilMs }, nowMs);
    });
    this.#evict(nowMs);
  }

  /** Undefined if the digest was deleted, or has not been replicated yet. */
  get(id: string): readonly string[] | undefined {
    const groups = this.#records.get(id)?.groups ?? [];
    return groups.length === 0 ? undefined : groups;
  }

  /** Supersedes the stored version, even if a replica with a faster clock wrote it. */
  #put(record: DigestRecord, nowMs: number): void {
    const previousMs = this.#records.get(record.id)?.changedAtMs ?? 0;
    this.#records.put({ ...record, changedAtMs: Math.max(nowMs, previousMs + 1) }, nowMs);
  }

  #evict(nowMs: number): void {
    const records = [...this.#records.values()].filter(({ groups }) => groups.length > 0);
    let count = records.reduce((sum, { groups }) => sum + groups.length, 0);
    if (count <= Math.min(this.maxGroups, this.shareGroups)) return;
    for (const record of records.sort((a, b) => a.changedAtMs - b.changedAtMs)) {
      const isOld = nowMs - record.changedAtMs >= MIN_AGE_MS;
      if (count <= this.maxGroups && (count <= this.shareGroups || !isOld)) return;
      count -= record.groups.length;
      this.#put({ ...record, groups: [] }, nowMs);
    }
  }
}
