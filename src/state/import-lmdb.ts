import { existsSync, readFileSync, renameSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Logger } from '../base/logger.ts';
import type { StoredState } from './change.ts';
import { readLegacyStore } from './lmdb/legacy-store.ts';
import { mergeStored } from './merge-stored.ts';
import { buildStore, replaceStored, sync } from './sqlite/build.ts';
import { type FoundState, NOTHING_FOUND, readStore } from './sqlite/read-store.ts';
import { keepAside, salvage } from './sqlite/salvage.ts';

/** The stored number that identifies the imported LMDB state. */
const TAKEN_OVER = 'taken-over';

export interface StoreFiles {
  readonly path: string;
  readonly lmdbPath: string;
}

interface Merged {
  readonly known: FoundState;
  /** Undefined if the SQLite store already has this LMDB state. */
  readonly merged: StoredState | undefined;
  readonly legacy: ReturnType<typeof readLegacyStore>;
}

/** The state that `importLmdb` would store, for a directory that is not writable. */
export function readWithLmdb(files: StoreFiles, logger: Logger): FoundState {
  const { merged } = merge(files, logger);
  if (merged === undefined) return readStore(files.path, logger);
  return { ...NOTHING_FOUND, how: 'taken-over', stored: merged };
}

/** Imports an LMDB store atomically, then renames its file. */
export function importLmdb(files: StoreFiles, nowMs: number, logger: Logger): FoundState {
  const { path, lmdbPath } = files;
  const { known, merged, legacy } = merge(files, logger);
  if (known.isCorrupt) salvage(path, nowMs);
  if (merged !== undefined) (known.how === 'new' ? buildStore : replaceStored)(path, merged);
  const kept = `${lmdbPath}.imported`;
  if (existsSync(kept)) {
    const earlier = `${kept}-${statSync(kept).mtime.toISOString()}`;
    // It exists if a previous startup was interrupted right after this step.
    if (!existsSync(earlier)) keepAside(kept, earlier);
  }
  sync(dirname(path));
  renameSync(lmdbPath, kept);
  const { stored, damage } = legacy;
  const fields = { file: kept, silences: stored.silences.length, alerts: stored.alerts.length };
  if (damage === undefined) logger.info('imported state.mdb', fields);
  else logger.error('state.mdb corrupt; imported the readable data', { ...fields, damage });
  return { ...readStore(path, logger), how: damage === undefined ? 'taken-over' : 'salvaged' };
}

/** Both stores exist if release 0.1 ran again after an earlier import. */
function merge({ path, lmdbPath }: StoreFiles, logger: Logger): Merged {
  const legacy = readLegacyStore(readFileSync(lmdbPath), (what) =>
    logger.error('skipping unreadable entry in state.mdb', { what }),
  );
  const known = readStore(path, logger);
  known.close();
  if (known.stored.numbers.get(TAKEN_OVER) === legacy.aliveMs)
    return { known, merged: undefined, legacy };
  const all = mergeStored(known.stored, legacy.stored);
  const numbers = new Map([...all.numbers, [TAKEN_OVER, legacy.aliveMs]]);
  return { known, merged: { ...all, numbers }, legacy };
}
