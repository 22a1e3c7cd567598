import { describe, expect, it, jest } from '@jest/globals';
import { serverFlagSyntax } from '../base/flags/flag-help.ts';
import { flagEntries } from '../base/flags/flag-table.ts';
import type { CommandContext } from './command.ts';
import { loadCommands } from './command-table.ts';
import { runTestCli } from './testing/run-cli.ts';

describe('the command line', () => {
  it.each<[args: string[], serverArgs: string[]]>([
    [[], []],
    [['--web.timeout=1s'], ['--web.timeout=1s']],
    [
      ['--config.file', 'help'],
      ['--config.file', 'help'],
    ],
    [
      ['--enable-feature=a', '--storage.path', 'alert'],
      ['--enable-feature=a', '--storage.path', 'alert'],
    ],
    [['serve', '-h'], ['-h']],
    [['help', 'serve'], ['--help']],
  ])('passes %j to the server and returns its exit code', async (args, serverArgs) => {
    const runServer = jest.fn<CommandContext['runServer']>().mockResolvedValue(7);
    expect(await runTestCli(args, { runServer })).toEqual({ code: 7, out: '', err: '' });
    expect(runServer.mock.calls).toEqual([[serverArgs]]);
  });

  it('shows the version without the server', async () => {
    const { code, out } = await runTestCli(['version']);
    expect([code, out]).toEqual([0, expect.stringMatching(/^tocsin, version 0\.0\.0-dev /)]);
  });

  it.each([
    ['frobnicate', ', try --help'],
    ['toString', ', try --help'],
    ['explian', ', did you mean explain?'],
    ['checkconfig', ', did you mean check-config?'],
    ['recievers', ', did you mean receivers?'],
    ['server', ', did you mean serve?'],
  ])('rejects the unknown command %s with exit code 1', async (name, hint) => {
    const err = `tocsin: error: unknown command '${name}'${hint}\n`;
    expect(await runTestCli([name])).toEqual({ code: 1, out: '', err });
  });

  it.each([
    '--verbose',
    '--version-check',
    '--enable-feature=classic-mode',
    '--enable-feature a -v',
  ])("accepts amtool's %s before the command", async (flags) => {
    const fetch = (): Promise<Response> => Promise.resolve(Response.json([]));
    const result = await runTestCli([...flags.split(' '), 'silence', '-q'], { fetch });
    expect(result).toEqual({ code: 0, out: '', err: '' });
  });

  it('reports a server that fails to load in one line', async () => {
    const runServer = (): Promise<number> => Promise.reject(new Error('no such chunk'));
    const err = 'tocsin: error: no such chunk\n';
    expect(await runTestCli(['serve'], { runServer })).toEqual({ code: 1, out: '', err });
  });
});

describe('the help', () => {
  it.each(['--help', '-h', 'help'])('%s describes every command and server flag', async (arg) => {
    const { code, out } = await runTestCli([arg]);
    expect(code).toBe(0);
    for (const { name, command } of await loadCommands())
      expect(out.replaceAll(/\s+/g, ' ')).toContain(` ${name} ${command.summary}`);
    for (const [, flag] of flagEntries()) expect(out).toContain(`      ${serverFlagSyntax(flag)}`);
    const tooWide = out.split('\n').filter((line) => line.length > 80 && !/^ {6}--/.test(line));
    expect(tooWide).toEqual([]);
  });

  it('lists the flags of each command, however it is requested', async () => {
    for (const { name, command } of await loadCommands()) {
      const words = name.split(' ');
      const help = await runTestCli([...words, '--help']);
      expect(help).toMatchObject({ code: 0, out: expect.stringMatching(`^usage: tocsin ${name}`) });
      for (const flag of Object.keys(command.flags)) expect(help.out).toContain(`  --${flag}`);
      expect(await runTestCli(['help', ...words])).toEqual(help);
    }
  });
});
