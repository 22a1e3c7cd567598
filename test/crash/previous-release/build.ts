import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { PREVIOUS_RELEASE } from './fixture.ts';

/** Builds the previous release from Git history in an empty directory, and returns its launcher. */
export function buildPreviousRelease(directory: string): string {
  const run = (cwd: string, command: string, ...args: string[]): void =>
    void execFileSync(command, args, { cwd, stdio: 'inherit' });
  console.log(`Building release ${PREVIOUS_RELEASE} ...`);
  const repository = join(import.meta.dirname, '../../..');
  run(repository, 'git', 'clone', '--quiet', '--no-checkout', '.', directory);
  run(directory, 'git', 'checkout', '--quiet', '--detach', PREVIOUS_RELEASE);
  // The `prepare` script builds dist/.
  run(directory, 'npm', 'ci', '--loglevel=error');
  return join(directory, 'dist/tocsin');
}
