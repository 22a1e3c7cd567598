import { execFileSync } from 'node:child_process';
import { beforeAll, expect, it } from '@jest/globals';
import { runTestCli } from '../testing/run-cli.ts';

let script: string;
beforeAll(async () => {
  script = (await runTestCli(['completion', 'bash'])).out;
});

it.each<[words: string[], offered: string[]]>([
  [['sil'], ['silence']],
  [['--cluster.la'], ['--cluster.label']],
  [
    ['silence', ''],
    ['add', 'query', 'expire', 'update', 'import'],
  ],
  [['silence', 'add', 'Foo', '--dur'], ['--duration']],
  [
    ['config', ''],
    ['print', 'routes'],
  ],
  [
    ['config', 'routes', ''],
    ['show', 'test'],
  ],
  [['config', 'routes', 'test', '--tr'], ['--tree']],
  [['ack', '--withd'], ['--withdraw']],
  [['acks', '--withd'], []],
  [['help', 'hist'], ['history']],
  // No candidates, so that bash offers files.
  [['check-config', ''], []],
  [['--config.file', '=', 'a'], []],
])('bash completes %j', (words, offered) => {
  const complete = 'COMP_WORDS=("$0" "$@"); COMP_CWORD=$#; _tocsin; echo -n "${COMPREPLY[*]}"';
  const output = execFileSync('bash', ['-c', script + complete, 'tocsin', ...words]);
  expect(output.toString()).toBe(offered.join(' '));
});

it('rejects an unknown shell', async () => {
  expect(await runTestCli(['completion', 'constructor'])).toMatchObject({
    code: 2,
    err: expect.stringContaining('expected bash, zsh or fish'),
  });
});
