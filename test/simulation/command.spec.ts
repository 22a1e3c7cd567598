import { spawnSync } from 'node:child_process';
import { describe, expect, it } from '@jest/globals';

const PLAN = 'test/simulation/plans/mutations/group-wait-is-halved.json';
const MUTATION = '--mutation=group_wait is halved';

function simulate(...args: string[]) {
  const command = [
    '--import',
    './scripts/with-decorators.ts',
    'scripts/simulate.ts',
    '--no-shrink',
  ];
  return spawnSync(process.execPath, [...command, ...args], {
    cwd: new URL('../..', import.meta.url),
    encoding: 'utf8',
  });
}

describe('npm run simulate', () => {
  it('rejects a selection that matches no plan', () => {
    const { status, stderr } = simulate('--stories', 'misspelled');
    expect(stderr).toContain('the selection matches no plan');
    expect(status).toBe(2);
  });

  it('allows --max-failures plans to fail, unless one loses a page', () => {
    expect(simulate(PLAN, PLAN, MUTATION, '--max-failures=2').status).toBe(0);
    expect(simulate(PLAN, PLAN, MUTATION, '--max-failures=1').status).toBe(1);
    const { status, stdout } = simulate(
      'test/simulation/plans/mutations/a-missed-alert-is-never-reported.json',
      '--mutation=a missed alert is never reported',
      '--max-failures=1',
    );
    expect(stdout).toContain('lost a page or a step: ');
    expect(status).toBe(1);
  });

  it('finds nothing between a revision and itself', () => {
    const { status, stdout } = simulate(PLAN, '--revision=HEAD', '--compare=HEAD', '--diff=HEAD');
    expect(stdout).toMatch(/^\nstories that differ from HEAD:\n {2}none\n1 runs, 0 failed/);
    expect(status).toBe(0);
  });

  it('runs a plan on the previous release', () => {
    const { status, stdout, stderr } = simulate(PLAN, '--revision=previous');
    expect(stdout + stderr).toContain('1 runs, 0 failed');
    expect(status).toBe(0);
  });

  it('fails on a violation that only the newer revision has, and prints its story', () => {
    const flags = ['--compare=HEAD', '--max-failures=1', '--shrink'];
    const { status, stdout } = simulate(PLAN, MUTATION, ...flags);
    expect(stdout).toContain('worse than HEAD: early notification, without a fault');
    expect(stdout).toMatch(/problem .* begins\n \+ .* → team.*[^]*\n - .* → team/);
    expect(status).toBe(1);
  });

  it('prints the notifications that differ from a revision', () => {
    const { status, stdout } = simulate(PLAN, '--diff=HEAD', MUTATION);
    expect(stdout).toMatch(/differs from HEAD\n[-+~] /);
    expect(status).toBe(1);
  });
});
