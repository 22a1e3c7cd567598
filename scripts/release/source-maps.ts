import { cpSync, globSync } from 'node:fs';
import { join } from 'node:path';

/** Copies the source maps of the build into `root`, with the script that applies them to a log. */
export function gatherSourceMaps(root: string): void {
  for (const file of [...globSync('dist/**/*.map'), 'LICENSE']) cpSync(file, join(root, file));
  // The extension marks an ES module without a package.json.
  cpSync('scripts/resolve-stack.ts', join(root, 'resolve-stack.mts'));
}
