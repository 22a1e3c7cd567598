import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from '@jest/globals';

/** Configuration and template files from public repositories. They are not part of this repository. */
export const CORPUS =
  process.env['TOCSIN_CORPUS'] ?? join(import.meta.dirname, '../../../shared/corpus');

/** Defines a suite that reads the corpus. Without it, prints a notice, because Jest only counts skipped tests. */
export function describeWithCorpus(suite: string, tests: () => void): void {
  if (existsSync(CORPUS)) {
    describe(suite, tests);
    return;
  }
  process.stderr.write(`SKIPPED: ${suite}: no corpus at ${CORPUS}; set TOCSIN_CORPUS\n`);
  it.skip(`${suite} (requires the corpus)`, () => {
    throw new Error(`${CORPUS} does not exist`);
  });
}
