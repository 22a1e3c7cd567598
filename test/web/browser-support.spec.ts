import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from '@jest/globals';

const ROOT = join(import.meta.dirname, '../..');

function read(pattern: string): string {
  const files = globSync(pattern, { cwd: ROOT });
  expect(files).not.toEqual([]);
  return files.map((file) => readFileSync(join(ROOT, file), 'utf8')).join('\n');
}

// The compiler checks only the JavaScript library, and CI's browsers are newer than the minimum versions.
it.each([
  ['styles', 'dist/web/assets/*.css', /:has\(|:popover-open|@starting-style|@scope|anchor-name/g],
  ['components', 'src/web/**/*.tsx', /\bpopover(?:Target)?=|(?:show|hide|toggle)Popover/g],
  [
    'scripts',
    'dist/web/assets/*.js',
    /(?:Map|Object)\.groupBy|\.withResolvers\(|URL\.(?:canP|p)arse\(|AbortSignal\.any/g,
  ],
])('the %s avoid common features that Safari 16.4 or Firefox 115 lack', (_, files, features) => {
  expect(read(files).match(features)).toBeNull();
});
