import { CodedError, messageOf } from '../../base/errors.ts';
import { decodeMeshEntry } from '../records/wire/mesh-entry.ts';
import { decodeMeshSilence } from '../records/wire/mesh-silence.ts';
import type { FoundAlert, StoredState } from '../change.ts';
import { LegacyAlerts } from './legacy-alerts.ts';
import { foundState, type FoundState } from './found-state.ts';
import { decodeFrame, type Frame, scanFrames } from './frame.ts';
import { LegacyGroups } from './group-segment.ts';
import { storeKey } from './keys.ts';
import { readLmdbFile } from './lmdb-file.ts';
import { DAMAGED } from './lmdb-meta.ts';

/** The `ProcessRun.id` assigned to the process that wrote the LMDB store. */
const PREVIOUS_PROCESS = 1;

/** The contents of a `state.mdb` file. */
export interface LegacyStore {
  readonly stored: StoredState & { readonly alerts: readonly FoundAlert[] };
  /** Describes the corruption, if any. `stored` has the readable data. */
  readonly damage: string | undefined;
  /** Time of the last transaction, which identifies this state for the import. */
  readonly aliveMs: number;
}

/** Called for each unreadable entry, which is skipped. */
export type Unread = (what: string) => void;

/** Reads a store of the first releases, which kept their state in LMDB. */
export function readLegacyStore(file: Buffer, unread: Unread): LegacyStore {
  let damage: string | undefined;
  let found: FoundState;
  try {
    found = foundState(framesOf(file), false);
  } catch (error) {
    if (!(error instanceof CodedError) || error.code !== DAMAGED) throw error;
    damage = error.message;
    found = foundState(scanFrames(file), true);
  }
  return { stored: storedState(found, unread), damage, aliveMs: found.meta.get('alive') ?? 0 };
}

/** @throws CodedError `storage-damaged` if the file is corrupt */
function framesOf(file: Buffer): Frame[] {
  // An interrupted first startup leaves an empty file.
  if (file.length === 0) return [];
  return readLmdbFile(file).map(({ key, value }) => {
    const frame = decodeFrame(value);
    if (frame && storeKey(frame.kind, frame.name, frame.key).equals(key)) return frame;
    const at = value.byteOffset - file.byteOffset;
    throw new CodedError(DAMAGED, `invalid frame at byte ${at}`);
  });
}

function storedState(
  { tables, journals, meta }: FoundState,
  unread: Unread,
): LegacyStore['stored'] {
  const each = <T>(what: string, parts: Iterable<Uint8Array>, read: (part: Uint8Array) => T): T[] =>
    [...parts].flatMap((part, number) => {
      try {
        return [read(part)];
      } catch (error) {
        unread(`${what}, part ${number} of ${part.length} bytes: ${messageOf(error)}`);
        return [];
      }
    });
  const alerts = new LegacyAlerts();
  each('alerts', journals.get('alerts') ?? [], (bytes) => alerts.add(bytes));
  const groups = new LegacyGroups();
  each('groups', journals.get('groups') ?? [], (bytes) => groups.add(bytes));
  const records = (name: string): Iterable<Uint8Array> => tables.get(name)?.values() ?? [];
  const aliveMs = alerts.lastAliveMs ?? meta.get('alive');
  const imported = meta.get('imported');
  return {
    // Copied, because a record may keep a view that would retain the whole file.
    silences: each('silences', records('silences'), (bytes) =>
      decodeMeshSilence(new Uint8Array(bytes)),
    ),
    notifications: each('notification log', records('notification-log'), (bytes) =>
      decodeMeshEntry(new Uint8Array(bytes)),
    ),
    records: [],
    alerts: alerts.alerts(PREVIOUS_PROCESS),
    groups: groups.groups,
    parts: groups.parts,
    numbers: new Map(imported === undefined ? [] : [['imported', imported]]),
    lives:
      aliveMs === undefined
        ? []
        : [{ id: PREVIOUS_PROCESS, beganMs: aliveMs, aliveMs, isClosed: false }],
  };
}
