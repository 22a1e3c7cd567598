import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it } from '@jest/globals';
import { changedSpecs } from './changed-specs.ts';

type Tree = Readonly<Record<string, string | undefined>>;

const SPEC = 'test/acceptance/alerts.spec.ts';
const RELEASED: Tree = {
  [SPEC]: `import { start } from './server.ts';
import { parse } from '../../src/alert.ts';
import type { Options } from './options.ts';
read('golden/alerts.json');`,
  'test/acceptance/golden/alerts.json': '[]',
  'test/acceptance/silences.spec.ts': '',
  'test/acceptance/server.ts': "import { port } from './port.ts';\nread('docs/example.md');",
  'test/acceptance/port.ts': "import { start } from './server.ts';",
  'test/acceptance/options.ts': '',
  'src/alert.ts': '',
  'docs/example.md': '',
};

function changedBy(changes: Tree): string[] {
  using root = mkdtempDisposableSync(join(tmpdir(), 'tocsin-trees-'));
  const write = (name: string, tree: Tree): string => {
    for (const [path, text] of Object.entries(tree)) {
      mkdirSync(dirname(join(root.path, name, path)), { recursive: true });
      if (text !== undefined) writeFileSync(join(root.path, name, path), text);
    }
    return join(root.path, name);
  };
  return changedSpecs(write('released', RELEASED), write('next', { ...RELEASED, ...changes }));
}

it.each<[string, Tree]>([
  ['it has changed', { [SPEC]: '' }],
  ['it was deleted', { [SPEC]: undefined }],
  ['a module that it loads indirectly has changed', { 'test/acceptance/port.ts': '' }],
  ['its fixture has changed', { 'test/acceptance/golden/alerts.json': '[{}]' }],
  ['a manual page that its helper reads has changed', { 'docs/example.md': 'new' }],
])('selects a released spec if %s', (_title, changes) => {
  expect(changedBy(changes)).toEqual([SPEC]);
});

it.each([
  ['a new spec', 'test/acceptance/new.spec.ts'],
  ['a module that only provides types', 'test/acceptance/options.ts'],
  ['a module outside test/acceptance', 'src/alert.ts'],
])('ignores %s', (_title, path) => {
  expect(changedBy({ [path]: 'new' })).toEqual([]);
});
