import { describe, expect, it } from '@jest/globals';
import { defineCommand } from './command.ts';
import { FORMAT_FLAG } from './common-flags.ts';
import { type CliResult, runTestCli } from './testing/run-cli.ts';

const echo = defineCommand({
  summary: 'Print the parsed command line.',
  args: [{ syntax: '[name]', description: 'A name.' }],
  flags: {
    'dry-run.all': { description: 'A boolean.', aliases: { '-d': '--dry-run.all' } },
    comment: {
      valueName: 'text',
      description: 'A string.',
      aliases: { '--note': '--comment', '-c': '--comment' },
    },
    tag: { valueName: 'tag', description: 'A list.', repeatable: true },
    format: FORMAT_FLAG,
  },
  run: async (flags, args, { io }) => {
    io.out(JSON.stringify({ ...flags, args }));
    return 0;
  },
});

function run(...args: string[]): Promise<CliResult> {
  const table = {
    'debug echo': () => Promise.resolve(echo),
    other: () => Promise.reject(new Error('loaded an unrelated command')),
  };
  return runTestCli(['debug', ...args], { table });
}

describe('command parsing', () => {
  it.each<[string[], object]>([
    [['echo'], {}],
    [['echo', 'a', '--dry-run.all'], { 'dry-run.all': true, args: ['a'] }],
    [['echo', '-d', '--no-dry-run.all'], {}],
    [['echo', '--no-dry-run.all', '-d'], { 'dry-run.all': true }],
    [['echo', '--tag=a', '--tag', 'b', 'c'], { tag: ['a', 'b'], args: ['c'] }],
    [['echo', '--json', '--note', '磁盘=满'], { format: 'json', comment: '磁盘=满' }],
    [['echo', '--note=-1\n2'], { comment: '-1\n2' }],
    [['echo', '--comment='], { comment: '' }],
    [['echo', '-c', 'a'], { comment: 'a' }],
    [['echo', '-dca=b'], { 'dry-run.all': true, comment: 'a=b' }],
    [['--comment', 'echo', 'echo', '-'], { comment: 'echo', args: ['-'] }],
    [['echo', '--', '--help'], { args: ['--help'] }],
  ])('parses %j', async (args, expected) => {
    const { out, err } = await run(...args);
    const defaults = { 'dry-run.all': false, tag: [], format: 'text', args: [] };
    expect([JSON.parse(out), err]).toEqual([{ ...defaults, ...expected }, '']);
  });

  it.each([
    [[], 'missing subcommand: expected "tocsin debug echo", try --help'],
    [['ecko'], `unknown subcommand 'ecko': expected "tocsin debug echo", try --help`],
    [[':9093'], `unknown subcommand ':9093': expected "tocsin debug echo", try --help`],
    [['echo', '--coment=secret'], "unknown flag '--coment', did you mean --comment?"],
    [['echo', '--no-tag'], "unknown flag '--no-tag', did you mean --tag?"],
    [['echo', '--url http://u:secret@host'], "unknown flag '--url ...', try --help"],
    [['echo', '--zzz'], "unknown flag '--zzz', try --help"],
    [['echo', '--comment', '--json'], '--comment requires a value, try --help'],
    [['echo', '--dry-run.all=no'], '--dry-run.all does not take a value, try --help'],
    [['echo', '--comment=a', '-c', 'b'], "flag 'comment' cannot be repeated, try --help"],
    [['echo', '--json', '--format=text'], "flag 'format' cannot be repeated, try --help"],
    [['echo', '-d', '--dry-run.all'], "flag 'dry-run.all' cannot be repeated, try --help"],
    [['echo', '--format=xml'], 'invalid --format "xml": expected one of text, json, try --help'],
    [['echo', 'a', 'b'], 'too many arguments: expected 1 argument but got 2: a, b, try --help'],
  ])('rejects %j with exit code 2', async (args, message) => {
    expect(await run(...args)).toEqual({ code: 2, out: '', err: `tocsin: error: ${message}\n` });
  });

  it('rejects a missing required flag that is repeatable', async () => {
    const { code, err } = await runTestCli(['template', 'render', '--template.text=a']);
    expect(code).toBe(2);
    expect(err).toContain('missing required flag --template.glob');
  });

  it('prints the help for --help with a value, and does not run the command', async () => {
    expect((await run('echo', '--help=1')).out).toMatch(/^usage: tocsin debug echo/);
  });

  it('prints the help instead of taking --help for a value', async () => {
    expect((await run('echo', '--comment', '--help')).out).toMatch(/^usage: tocsin debug echo/);
  });
});
