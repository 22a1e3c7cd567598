// Fails unless npm scripts run under the pinned Node. Plain JavaScript, so that an older Node can report the mismatch.
import { readFileSync } from 'node:fs';

const { optionalDependencies } = JSON.parse(
  readFileSync(new URL('../package.json', import.meta.url), 'utf8'),
);
const [pinned] = /\d+/.exec(optionalDependencies.node) ?? [];
const [running] = process.versions.node.split('.');
if (running !== pinned) {
  console.error(
    `npm scripts run Node ${process.version} instead of ${pinned}: is node_modules/.bin missing?`,
  );
  process.exit(1);
}
