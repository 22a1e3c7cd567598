import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readPackages } from './package-directory.ts';
import { ownPlatform } from './platforms.ts';
import { nodePackage, nodeVersion } from './runtime.ts';

/** A third-party component of a release. */
export interface Component {
  readonly name: string;
  readonly version: string;
  /** SPDX license identifier or expression. */
  readonly licence: string;
  /** The licence text and notices that the component ships. */
  readonly text: string;
  /** Identifier in vulnerability databases; empty if there is none. */
  readonly purl: string;
}

interface PackageManifest {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
  readonly licenses?: readonly { readonly type: string }[];
  readonly author?: string | { readonly name?: string };
}

/** Components of the bundle in dist/ and of the runtime, sorted by name. */
export function allComponents(): readonly Component[] {
  const directories = ['dist/packages.json', 'dist/web-packages.json'].flatMap(readPackages);
  const packages = directories.map(npmComponent);
  const each = [...packages, nodeComponent(), libatomicComponent()];
  const byKey = new Map(
    each.map((component) => [`${component.name} ${component.version}`, component]),
  );
  return [...byKey.entries()]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([, component]) => component);
}

function npmComponent(directory: string): Component {
  const manifest = JSON.parse(
    readFileSync(join(directory, 'package.json'), 'utf8'),
  ) as PackageManifest;
  const { name, version, license, licenses = [], author } = manifest;
  const licence = license ?? licenses.map(({ type }) => type).join(' OR ');
  if (licence === '') throw new Error(`missing licence in ${directory}/package.json`);
  const by = typeof author === 'object' ? author.name : author;
  const text =
    textsIn(directory) || `${licence}; the package has no text of it. Author: ${by ?? name}`;
  const purl = `pkg:npm/${name.replace('@', '%40')}@${version}`;
  return { name, version, licence, text, purl };
}

function textsIn(directory: string): string {
  return readdirSync(directory)
    .filter((name) => /^(licen[cs]e|copying|copyright|notice)/i.test(name))
    .sort()
    .map((name) => readFileSync(join(directory, name), 'utf8').trim())
    .join('\n\n');
}

function nodeComponent(): Component {
  const version = nodeVersion();
  const text = textsIn(nodePackage(ownPlatform()));
  return { name: 'Node.js', version, licence: 'MIT', text, purl: `pkg:generic/node@${version}` };
}

function libatomicComponent(): Component {
  return {
    name: 'libatomic',
    version: '1.2.0',
    licence: 'GPL-3.0-or-later WITH GCC-exception-3.1',
    text: readFileSync('scripts/release/licences/libatomic.txt', 'utf8').trim(),
    purl: '',
  };
}

/** One text with the licences of all components. */
export function licenceTexts(components: readonly Component[]): string {
  const line = '='.repeat(78);
  const parts = components.map(
    ({ name, version, licence, text }) =>
      `${line}\n${name} ${version} (${licence})\n${line}\n\n${text}\n`,
  );
  return `Tocsin contains the following. Its own licence is in the file LICENSE.\n\n${parts.join('\n')}`;
}
