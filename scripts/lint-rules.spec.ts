import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from '@jest/globals';
import plugin from './lint-rules.ts';

/** A line of code, and the rules that reject it. */
const CASES = [
  ['enum Color { Red }', 'no-enum'],
  ["export * from './other.ts';", 'no-export-all'],
  ['export default 1;', 'no-default-export'],
  ['Math.random();', 'no-math-random'],
  ['Date.now();', 'no-browser-clock', 'no-wall-clock'],
  ['new Date();', 'no-browser-clock', 'no-wall-clock'],
  ['new Date(0);'],
  ['class Plain { constructor(readonly a: A) {} }', 'no-undecorated-parameter-property'],
  ['@Injectable() class Service { constructor(readonly a: A) {} }'],
] as const;

it('Oxlint reports what each rule forbids, and nothing else', () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), 'tocsin-lint-'));
  const config = {
    categories: { correctness: 'off' },
    jsPlugins: [join(import.meta.dirname, 'lint-rules.ts')],
    rules: Object.fromEntries(Object.keys(plugin.rules).map((name) => [`tocsin/${name}`, 'error'])),
  };
  writeFileSync(join(directory.path, '.oxlintrc.json'), JSON.stringify(config));
  writeFileSync(join(directory.path, 'code.ts'), CASES.map(([code]) => code).join('\n'));

  const oxlint = join(import.meta.dirname, '../node_modules/oxlint/bin/oxlint');
  const { stdout } = spawnSync(process.execPath, [oxlint, '--format=unix', 'code.ts'], {
    cwd: directory.path,
    encoding: 'utf8',
  });

  const problems = stdout.matchAll(/^code\.ts:(\d+):.*tocsin\(([\w-]+)\)/gm);
  expect(Array.from(problems, ([, line, rule]) => `${line} ${rule}`).sort()).toEqual(
    CASES.flatMap(([, ...rules], index) => rules.map((rule) => `${index + 1} ${rule}`)).sort(),
  );
});
