import { globSync } from 'node:fs';
import { describe, expect, it } from '@jest/globals';
import { JEST_SUITES } from './suites.ts';
import { testCommand } from './test-command.ts';

function selectedSuites(...argv: readonly string[]): readonly string[] {
  const args = testCommand(argv)?.args ?? [];
  return args.slice(args.indexOf('--selectProjects') + 1);
}

describe('the suites', () => {
  it('contain every spec exactly once', () => {
    const assigned = Object.values(JEST_SUITES).flatMap(({ specs, exclude = [] }) =>
      globSync(specs, { exclude }),
    );
    expect(assigned.sort()).toEqual(globSync('{src,scripts,test}/**/*.spec.ts').sort());
  });
});

describe('npm test', () => {
  it.each([
    [[], ['unit', 'conformance', 'smoke']],
    [['--bail'], ['unit', 'conformance', 'smoke']],
    [['--coverage', 'test/acceptance'], ['integration']],
    [['fuzz,crash'], ['fuzz', 'crash']],
    [['./scripts/test-command.spec.ts', '-t', 'web'], ['unit']],
    [
      ['test/acceptance', 'test/smoke'],
      ['smoke', 'integration'],
    ],
  ])('with the arguments %j runs %j', (argv, suites) => {
    expect(selectedSuites(...argv)).toEqual(suites);
  });

  it('rejects a misspelled suite', () => {
    expect(testCommand(['unit,integraton'])).toBeUndefined();
  });

  it('builds only for suites that start the server', () => {
    expect(testCommand(['unit'])?.needsBuild).toBe(false);
    expect(testCommand(['unit,smoke'])?.needsBuild).toBe(true);
  });

  it('does not pass --full to Jest', () => {
    const command = testCommand(['fuzz', '--full']);
    expect(command?.isFull).toBe(true);
    expect(command?.args).not.toContain('--full');
  });

  it('sets the number of workers unless the user does', () => {
    expect(testCommand(['interop'])?.args).toContain('--maxWorkers=4');
    expect(testCommand(['interop', '-i'])?.args).not.toContain('--maxWorkers=4');
  });

  it('passes the remaining arguments to a program', () => {
    expect(testCommand(['soak', '--minutes=1'])?.args).toEqual(['test/soak/run.ts', '--minutes=1']);
  });
});
