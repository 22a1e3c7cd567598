import { Injectable } from '@nestjs/common';
import { Flags } from '../../base/flags/flags.ts';
import { HEAP_LIMIT_BYTES, heapShareBytes } from '../../base/memory/heap-shares.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import { PROGRAM_CAPACITY } from '../../go/regexp/regexp-limits.ts';
import type { SilenceRecord } from '../../state/records/records.ts';
import { encodeMeshSilence } from '../../state/records/wire/mesh-silence.ts';
import { MAX_MESSAGE_BYTES } from '../../state/records/wire/stream.ts';

@Injectable()
export class SilenceLimits {
  /** Includes expired silences. Zero or less disables the limit. */
  readonly maxSilences: number;
  /** Zero or less disables the limit. */
  readonly maxSizeBytes: number;
  /** The largest silence that peers accept. Undefined without a cluster. */
  readonly maxGossipBytes: number | undefined;
  /** The heap space of all silences, beyond which users cannot add any. */
  readonly shareBytes = heapShareBytes('silences');
  /** The disk, peers and imports may exceed the share, as long as some space remains for alerts. */
  readonly maxLoadedBytes = HEAP_LIMIT_BYTES / 4;
  /**
   * Instructions of the regular expressions of all unexpired and named silences. Peers and imports may exceed it.
   * The other half of the capacity is for the configuration and for queries.
   */
  readonly maxPatternSize = Math.floor(PROGRAM_CAPACITY / 2);

  constructor(flags: Flags, { cluster }: ClusterConnection) {
    this.maxSilences = flags.silencesMax;
    this.maxSizeBytes = flags.silencesMaxSizeBytes;
    this.maxGossipBytes = cluster === undefined ? undefined : MAX_MESSAGE_BYTES;
  }

  /** The size in bytes of the protobuf message `MeshSilence`. */
  sizeOf(record: SilenceRecord): number {
    return encodeMeshSilence(record).length;
  }
}
