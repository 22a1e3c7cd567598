import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';

/** Cache of packages for other platforms. */
const CACHE = 'node_modules/.cache/release';

export interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly description?: string;
  readonly license?: string;
  readonly dependencies?: Readonly<Record<string, string>>;
}

export function readManifest(directory: string): Manifest {
  return JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8')) as Manifest;
}

/** Directory of an exact package version: from node_modules if installed, otherwise downloaded. */
export function packageFor(name: string, version: string): string {
  const paths = [`node_modules/node/node_modules/${name}`, `node_modules/${name}`];
  const installed = paths.find(
    (path) => existsSync(join(path, 'package.json')) && readManifest(path).version === version,
  );
  return installed ?? download(name, version);
}

function download(name: string, version: string): string {
  const directory = join(CACHE, `${name.replace('/', '+')}-${version}`);
  if (existsSync(directory)) return directory;
  const draft = `${directory}.draft`;
  rmSync(draft, { recursive: true, force: true });
  mkdirSync(draft, { recursive: true });
  // npm verifies the download against the registry's checksum.
  const pack = ['pack', `${name}@${version}`, '--silent', '--pack-destination', draft];
  const file = execFileSync('npm', pack, { encoding: 'utf8' }).trim();
  execFileSync('tar', ['-xzf', join(draft, file), '--strip-components=1', '-C', draft]);
  rmSync(join(draft, file));
  renameSync(draft, directory);
  return directory;
}
