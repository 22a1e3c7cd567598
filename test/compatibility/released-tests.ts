import { spawnSync } from 'node:child_process';
import { copyFileSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { JEST_NODE_OPTIONS } from '../../scripts/test-command.ts';
import { extractTree } from '../support/git-history.ts';
import { ACCEPTANCE } from './changed-specs.ts';

export const ROOT = join(import.meta.dirname, '../..');
/** These run their release's own source on virtual time, and never start `dist`. */
export const IN_PROCESS_SPECS = /\/(as-released|night-on-call|resolved-notifications)\.spec\.ts$/;

export interface TestResult {
  /** Relative to test/acceptance. */
  readonly spec: string;
  readonly test: string;
  /** Set if the test failed. */
  readonly failure?: string;
}

interface JestReport {
  readonly testResults: readonly {
    readonly name: string;
    readonly status: string;
    readonly message: string;
    readonly assertionResults: readonly {
      readonly fullName: string;
      readonly status: string;
      readonly failureMessages: readonly string[];
    }[];
  }[];
}

/**
 * Writes the tree of a commit to `directory`, with links to `dist` and to today's dependencies. The specs need the whole
 * tree: they use their release's examples and documentation. Only the helper that runs commands is replaced.
 */
export function checkOut(commit: string, directory: string, dist: string): void {
  extractTree(commit, directory);
  copyFileSync(
    join(import.meta.dirname, 'built-cli.ts'),
    join(directory, 'src/cli/testing/run-cli.ts'),
  );
  symlinkSync(dist, join(directory, 'dist'));
}

/** Starts Jest directly, because the release's `npm test` would rebuild `dist` from the release's source. */
export function runSpecs(directory: string, jestArgs: readonly string[]): readonly TestResult[] {
  const report = join(directory, 'report.json');
  rmSync(report, { force: true });
  spawnSync(
    process.execPath,
    [
      `--import=${pathToFileURL(join(directory, 'scripts/with-decorators.ts')).href}`,
      ...JEST_NODE_OPTIONS,
      'node_modules/jest/bin/jest.js',
      '--json',
      `--outputFile=${report}`,
      '--reporters=summary',
      '--selectProjects=integration',
      `--testPathIgnorePatterns=${IN_PROCESS_SPECS.source}`,
      '--passWithNoTests',
      '--no-watchman',
      ...jestArgs,
    ],
    { cwd: directory, stdio: 'inherit', env: { ...process.env, TZ: 'UTC' } },
  );
  return resultsOf(JSON.parse(readFileSync(report, 'utf8')) as JestReport, directory);
}

function resultsOf({ testResults }: JestReport, directory: string): readonly TestResult[] {
  return testResults.flatMap(({ name, status, message, assertionResults }) => {
    const spec = relative(join(directory, ACCEPTANCE), name);
    const results = assertionResults.map((each): TestResult => ({
      spec,
      test: each.fullName,
      ...(each.status === 'failed' && { failure: each.failureMessages.join('\n') }),
    }));
    const hasFailedOutsideTests =
      status === 'failed' && results.every(({ failure }) => failure === undefined);
    return hasFailedOutsideTests ? [...results, { spec, test: '', failure: message }] : results;
  });
}
