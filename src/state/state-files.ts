import { join } from 'node:path';

export const STATE_FILE_NAME = 'state.db';

/** Tocsin's own files are in this subdirectory of `--storage.path`. */
export function stateDirectory(storagePath: string): string {
  return join(storagePath, 'tocsin');
}

export function stateFile(storagePath: string): string {
  return join(stateDirectory(storagePath), STATE_FILE_NAME);
}

/** The LMDB file of releases before 0.2. */
export function lmdbStateFile(storagePath: string): string {
  return join(stateDirectory(storagePath), 'state.mdb');
}

/** The checksums of the last export into `--storage.path` itself. */
export function exportedFile(storagePath: string): string {
  return join(stateDirectory(storagePath), 'exported');
}

/** One of Alertmanager's files, as it was before an export replaced it. */
export function importedFile(storagePath: string, name: string): string {
  return join(stateDirectory(storagePath), `${name}.imported`);
}
