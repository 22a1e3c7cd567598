// Sets the version in the manifests, the manual and the changelog's heading. It neither commits nor tags.
// Usage: npm run set-version -- VERSION
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readRepositoryFile, repositoryFiles, ROOT } from '../docs/repository.ts';
import { withReleaseHeading } from './changelog.ts';
import { readManifest } from './npm-packages.ts';
import { checkNextVersion, hasVersion, withVersion } from './version.ts';

const [version = ''] = process.argv.slice(2);
checkNextVersion(version, readManifest(ROOT).version);
const today = new Date().toISOString().slice(0, 10);

// Everything that can fail precedes the first write.
const texts = new Map([
  ['CHANGELOG.md', withReleaseHeading(readRepositoryFile('CHANGELOG.md'), version, today)],
]);
for (const path of repositoryFiles().filter(hasVersion))
  texts.set(path, withVersion(path, readRepositoryFile(path), version));

for (const [path, text] of texts) {
  if (text === readRepositoryFile(path)) continue;
  writeFileSync(join(ROOT, path), text);
  console.log(path);
}
