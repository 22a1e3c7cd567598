import { describe, expect, it } from '@jest/globals';
import { type CliResult, runTestCli } from '../testing/run-cli.ts';

function add(...matchers: string[]): Promise<CliResult> {
  return runTestCli(['silence', 'add', ...matchers, '--comment=Reboot'], {
    fetch: async () => Response.json({ silenceID: 'id' }),
  });
}

describe('tocsin silence add', () => {
  it('creates a silence with contradictory matchers, and suggests one matcher', async () => {
    expect(await add('instance=db-1', 'instance=db-2')).toEqual({
      code: 0,
      out: 'id\n',
      err: `Warning: this silence mutes nothing: no value of label "instance" satisfies all its matchers. To match any of the values, use 'instance=~"db-1|db-2"'.\n`,
    });
  });

  it('does not warn about the suggested matcher', async () => {
    expect(await add('instance=~"db-1|db-2"')).toEqual({ code: 0, out: 'id\n', err: '' });
  });
});
