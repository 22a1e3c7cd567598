import { hash } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import * as z from 'zod/mini';
import { Clock } from '../../../base/clock.ts';
import { DAY_MS } from '../../../base/duration.ts';
import { jsonCodec } from '../../../base/encoding/json-codec.ts';
import type { RecordCollection } from '../../../cluster/records/record-collection.ts';
import { Records } from '../../../cluster/records/records.ts';
import { recordKind } from '../../../state/records/record-kind.ts';
import { msToNs } from '../../../state/records/records.ts';

/** The end of an acknowledgement that was announced earlier than this is not announced. */
const RETENTION_MS = 30 * DAY_MS;

const recordSchema = z.object({ key: z.string(), atMs: z.int() });
type AnnouncementRecord = Readonly<z.infer<typeof recordSchema>>;

const ANNOUNCEMENT_KIND = recordKind<AnnouncementRecord>({
  name: 'announcement',
  key: ({ key }) => key,
  versionNs: ({ atMs }) => msToNs(atMs),
  expiresAtNs: ({ atMs }) => msToNs(atMs + RETENTION_MS),
  ...jsonCodec(recordSchema, { isCanonical: true }),
  durability: 'disk',
});

/**
 * An event of an acknowledgement, or a reassignment or return with its number of alerts. `attempt` and `acknowledged` are logged when an attempt starts, and `owner` when the attempts
 * have ended, with the number of takeovers. Releases up to 0.6.0 log only `acknowledged`. A handover is identified by the start
 * of its shift.
 */
export type Topic =
  | 'attempt'
  | 'acknowledged'
  | `owner ${number}`
  | 'ended'
  | `handover ${number}`
  | `moved ${number}`;

type Entry = [topic: Topic, audienceKey: string, subjectId: string];

/** The announcements that any replica has sent. */
@Injectable()
export class AnnouncementLog {
  readonly #records: RecordCollection<AnnouncementRecord>;

  constructor(
    records: Records,
    private readonly clock: Clock,
  ) {
    this.#records = records.collection(ANNOUNCEMENT_KIND);
  }

  has(...entry: Entry): boolean {
    return this.#records.get(keyOf(entry)) !== undefined;
  }

  add(...entry: Entry): void {
    const atMs = Math.floor(this.clock.now());
    this.#records.put({ key: keyOf(entry), atMs }, atMs);
  }
}

/** Hashed, because an audience's key contains addresses. */
function keyOf(entry: Entry): string {
  return hash('sha256', JSON.stringify(entry)).slice(0, 32);
}
