import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';

/** Archives a directory, including its name. The same files and `date` (ISO 8601) give the same bytes. */
export function packDirectory(directory: string, into: string, date: string): void {
  execFileSync('tar', [
    '--create',
    `--file=${into}`,
    '--use-compress-program=gzip -n',
    '--format=gnu',
    '--sort=name',
    `--mtime=${date}`,
    '--owner=0',
    '--group=0',
    '--numeric-owner',
    `--directory=${dirname(directory)}`,
    basename(directory),
  ]);
}

/** The lines that `sha256sum --check` reads. */
export function checksums(files: readonly string[]): string {
  const sum = (file: string): string =>
    createHash('sha256').update(readFileSync(file)).digest('hex');
  return files.map((file) => `${sum(file)}  ${basename(file)}\n`).join('');
}
