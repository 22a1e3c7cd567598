import type { Clock } from '../../../base/clock.ts';
import { MemoryLogger } from '../../../base/testing/memory-logger.ts';
import { Registry } from '@prometheus-io/client';
import { steplessClock } from '../../../base/testing/stepless-clock.ts';
import { stub } from '../../../base/testing/stub.ts';
import { testFlags } from '../../../base/testing/test-flags.ts';
import type { UuidGenerator } from '../../../base/uuid-generator.ts';
import { stubRecords } from '../../../cluster/testing/stub-records.ts';
import type { MatcherParser } from '../../../labels/matchers/matcher-parser.ts';
import {
  msToNs,
  type MatcherRecord,
  type RecordJournal,
  type SilenceRecord,
} from '../../../state/records/records.ts';
import type { SilenceLimits } from '../silence-limits.ts';
import { Silences } from '../silences.ts';
import { SilencesMetrics } from '../silences.metrics.ts';
import type { SilenceInput } from '../validate.ts';

/** The input for a silence from 1 s to 2 s. */
export function aSilence(over: Partial<SilenceInput> = {}): SilenceInput {
  return {
    id: '',
    matcherSets: [[equal('a', '1')]],
    startsAtNs: msToNs(1000),
    endsAtNs: msToNs(2000),
    createdBy: 'me',
    comment: 'why',
    annotations: {},
    ...over,
  };
}

/** A silence record that lasts from 1 s to 2 s and is retained until 3 s. */
export function aRecord(over: Partial<SilenceRecord> = {}): SilenceRecord {
  return { ...aSilence(), id: 'x', updatedAtNs: msToNs(1000), expiresAtNs: msToNs(3000), ...over };
}

export function equal(name: string, value: string): MatcherRecord {
  return { operator: '=', name, value };
}

/** An in-memory journal. `hold` blocks saves. */
export class MemoryJournal implements RecordJournal<SilenceRecord> {
  readonly records = new Map<string, SilenceRecord>();
  #held: (() => void)[] | undefined;

  async save(records: readonly SilenceRecord[]): Promise<boolean> {
    for (const record of records) this.keep(record);
    if (this.#held !== undefined) await new Promise<void>((resolve) => this.#held?.push(resolve));
    return true;
  }

  keep(record: SilenceRecord): void {
    this.records.set(record.id, record);
  }

  defer(record: SilenceRecord): void {
    this.keep(record);
  }

  remove(keys: readonly string[]): void {
    for (const key of keys) this.records.delete(key);
  }

  hold(): void {
    this.#held = [];
  }

  /** Unblocks pending and future saves. */
  release(): void {
    const held = this.#held ?? [];
    this.#held = undefined;
    for (const go of held) go();
  }
}

export interface SilencesOptions extends Partial<SilenceLimits> {
  readonly retentionMs?: number;
  readonly logChanges?: boolean;
}

/** Silences over a memory journal, with ids `s1`, `s2`, … and a retention of one second. `now` is the wall clock. */
export function openSilences(
  { retentionMs = 1000, logChanges = false, ...limits }: SilencesOptions = {},
  now = (): number => Infinity,
): {
  readonly silences: Silences;
  readonly journal: MemoryJournal;
  readonly logger: MemoryLogger;
  readonly registry: Registry;
} {
  const journal = new MemoryJournal();
  const logger = new MemoryLogger();
  const registry = new Registry();
  let ids = 0;
  const metrics = new SilencesMetrics(registry, stub<Clock>({ now: () => 1500 }));
  const silences = new Silences(
    stubRecords(journal),
    {
      maxSilences: 0,
      maxSizeBytes: 0,
      maxGossipBytes: undefined,
      shareBytes: Infinity,
      maxLoadedBytes: Infinity,
      maxPatternSize: Infinity,
      sizeOf: ({ comment }) => comment.length,
      ...limits,
    },
    stub<MatcherParser>({ isValidLabelName: (name) => name !== '' }),
    stub<UuidGenerator>({ next: () => `s${++ids}` }),
    metrics,
    testFlags({ dataRetentionMs: retentionMs, logSilences: logChanges }),
    steplessClock({ monotonic: () => 0, now }),
    logger,
  );
  return { silences, journal, logger, registry };
}
