import { globSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';

export const ACCEPTANCE = 'test/acceptance';

const TYPE_IMPORT = /^import type [^;]*;/gm;
const QUOTED_FILE_PATH = /(?<=')[\w./-]+\.\w+(?=')/g;

/**
 * The acceptance specs of the tree `released` whose content, or that of a file they use, differs in the tree `successor`.
 * All paths are relative to their tree.
 */
export function changedSpecs(released: string, successor: string): string[] {
  const isChanged = (path: string): boolean =>
    !isFile(join(successor, path)) ||
    !readFileSync(join(released, path)).equals(readFileSync(join(successor, path)));
  return globSync(`${ACCEPTANCE}/**/*.spec.ts`, { cwd: released })
    .filter((spec) => filesUsedBy(spec, released).some(isChanged))
    .sort();
}

/**
 * The spec, the modules in `ACCEPTANCE` that it loads, and the fixtures, examples and manual pages whose paths they contain.
 * Other modules only start and call the server, and most changes touch one of them.
 */
function filesUsedBy(spec: string, tree: string): string[] {
  const found = new Set([spec]);
  for (const file of found) {
    if (!file.endsWith('.ts')) continue;
    const source = readFileSync(join(tree, file), 'utf8').replaceAll(TYPE_IMPORT, '');
    for (const [quoted] of source.matchAll(QUOTED_FILE_PATH))
      for (const path of [join(dirname(file), quoted), join(quoted)])
        if (isFile(join(tree, path)) && (path.startsWith(ACCEPTANCE) || !path.endsWith('.ts')))
          found.add(path);
  }
  return [...found];
}

function isFile(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true;
}
