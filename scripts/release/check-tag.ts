// The first step of the release workflow. Fails unless the checkout can be published as TAG. Writes the release notes
// to FILE, and prints the image's name as a step output. It needs no dependencies.
// Usage: node scripts/release/check-tag.ts TAG FILE
import { writeFileSync } from 'node:fs';
import { readRepositoryFile, ROOT } from '../docs/repository.ts';
import { readManifest } from './npm-packages.ts';
import { imageOf, releaseNotes } from './release-notes.ts';

const [tag, file] = process.argv.slice(2);
if (tag === undefined || file === undefined)
  throw new Error('usage: node scripts/release/check-tag.ts TAG FILE');
const { version } = readManifest(ROOT);
const changelog = readRepositoryFile('CHANGELOG.md');
writeFileSync(file, releaseNotes({ tag, version, changelog }, process.env));
console.log(`image=${imageOf(process.env, version)}`);
