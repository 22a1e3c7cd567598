// Fails if the pinned major version of Node.js has a newer release, because `npm audit` does not cover Node.js.
// Plain JavaScript, so that it runs without installing the dependencies.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

const { packages } = JSON.parse(readFileSync('package-lock.json', 'utf8'));
const pinned = packages['node_modules/node'].version;
const view = ['view', `node@^${pinned}`, 'version', '--json'];
// npm prints a single match without an array.
const versions = [JSON.parse(execFileSync('npm', view, { encoding: 'utf8' }))].flat();
const newer = versions.filter((version) => version !== pinned);
if (newer.length > 0) {
  console.error(
    `Node.js ${pinned} is outdated: found ${newer.join(', ')}. See "Dependencies" in CONTRIBUTING.md.`,
  );
  process.exit(1);
}
