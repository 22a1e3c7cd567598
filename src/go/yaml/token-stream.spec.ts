import { expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { isTreeMap, Scalar, type Tree } from '../../base/schema/scalar.ts';
import { finish } from '../../base/time-slices.ts';
import { readYamlInSteps } from './document.ts';
import { TokenStream } from './token-stream.ts';
import { TreeReader } from './tree-reader.ts';

/** The tree with all offsets, and the problems. */
function read(text: string, lexemesPerStep: number): unknown {
  const { tree, sources, problems, ignored } = finish(
    readYamlInSteps(text, undefined, lexemesPerStep),
  );
  const describe = (node: Tree): unknown => {
    const offset = sources.offsetOf(node);
    if (node instanceof Scalar) return [offset, node.text, node.tag];
    if (!isTreeMap(node)) return [offset, node.map(describe)];
    const entries = Object.entries(node);
    return [offset, entries.map(([k, v]) => [k, sources.keyOffset(node, k), describe(v)])];
  };
  return { tree: tree && describe(tree), problems, ignored };
}

const VALID = [
  '- a',
  '- ~',
  '-',
  '- k: v\n  l:\n  - 1\n  - 2\n  - 3\n  - 4',
  '- - x\n  - y\n  - z\n  - w',
  '- |\n  - text\n',
  '- {a: [1, 2]} # comment',
  '- b\n  # comment',
  '# comment\n- c',
  '- "two\nlines"',
  '- &n {a: 1}',
  '- !!str 1',
];
const SUSPECT = ['- *n', '- <<: *n', '- {a: 1, a: 2}', '- a: b: c', ' - d', '&m', '\t- e', '---'];

it('reads the same tree, offsets and problems with and without folding', async () => {
  const line = fc.oneof(
    { weight: 12, arbitrary: fc.constantFrom(...VALID) },
    { weight: 1, arbitrary: fc.constantFrom(...SUSPECT) },
  );
  const lines = fc.array(line, { minLength: 4, maxLength: 16 });
  const head = fc.constantFrom('', 'list:\n', 'first: &n {b: 2}\nlist:\n');
  await fc.assert(
    fc.property(head, lines, fc.integer({ min: 1, max: 30 }), (start, items, step) => {
      const text = `${start}${items.join('\n')}\n`;
      expect(read(text, step)).toEqual(read(text, Infinity));
    }),
    { seed: 1, numRuns: 150 },
  );
});

it('keeps no tokens of finished list items', () => {
  const text = `receivers:\n${'- name: a\n'.repeat(500)}`;
  const tokens = finish(new TokenStream(new TreeReader(text, undefined)).read(text, 1000));
  expect(JSON.stringify(tokens).split('"name"').length).toBeLessThan(150);
});
