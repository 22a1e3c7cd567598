import { describe, it } from '@jest/globals';

/** Reports a suite as skipped because `program` is not installed. In CI, which installs every program, it fails. */
export function reportMissingProgram(suite: string, program: string): void {
  const test = process.env['CI'] === 'true' ? it : it.skip;
  test(`${suite} (requires ${program})`, () => {
    throw new Error(`${program} is not installed`);
  });
}

/** Defines a suite that needs `program`; `path` is undefined if it is not installed. */
export function describeWithProgram(
  suite: string,
  program: string,
  path: string | undefined,
  tests: () => void,
): void {
  if (path === undefined) reportMissingProgram(suite, program);
  else describe(suite, tests);
}
