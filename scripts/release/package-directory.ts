import { readFileSync, writeFileSync } from 'node:fs';
import { relative } from 'node:path';

/** Package directory of a file, such as `node_modules/@nestjs/core`; undefined for Tocsin's own files. */
export function packageDirectory(path: string): string | undefined {
  return /^(?:.*\/)?node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path)?.[0];
}

/** Writes the package directories of `paths` to `file`, from which a release builds its SBOM and license list. */
export function notePackages(file: string, paths: readonly string[]): void {
  const directories = paths.map((path) => packageDirectory(relative('.', path)));
  const each = [...new Set(directories.filter((directory) => directory !== undefined))].sort();
  writeFileSync(file, `${JSON.stringify(each, null, 2)}\n`);
}

export function readPackages(file: string): readonly string[] {
  return JSON.parse(readFileSync(file, 'utf8')) as string[];
}
