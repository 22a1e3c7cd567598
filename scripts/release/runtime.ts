import { execFileSync } from 'node:child_process';
import {
  copyFileSync,
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stripped } from './elf.ts';
import { verifyNodeBinary } from './node-checksums.ts';
import { packageFor } from './npm-packages.ts';
import { ownPlatform, type Platform } from './platforms.ts';

/** Required by Node, but missing on minimal systems. */
const LIBATOMIC = 'libatomic.so.1';

/** The version of Node that the repository pins. */
export function nodeVersion(): string {
  const { packages } = JSON.parse(readFileSync('package-lock.json', 'utf8')) as {
    readonly packages: { readonly 'node_modules/node': { readonly version: string } };
  };
  return packages['node_modules/node'].version;
}

/** Directory of the npm package with Node and its license for `platform`. */
export function nodePackage({ npm }: Platform): string {
  return packageFor(`node-${npm}`, nodeVersion());
}

/** Puts Node for `platform` where src/cli/launcher.sh looks for it below `root`. */
export function addNode(root: string, platform: Platform): void {
  const lib = join(root, 'lib', platform.machine);
  mkdirSync(lib, { recursive: true });
  const node = readFileSync(join(nodePackage(platform), 'bin/node'));
  verifyNodeBinary(`node-${platform.npm}@${nodeVersion()}`, node);
  writeFileSync(join(lib, 'node'), stripped(node), { mode: 0o755 });
}

/** Installs libatomic for `platform` next to Node. */
export function addLibatomic(root: string, platform: Platform): void {
  const lib = join(root, 'lib', platform.machine);
  mkdirSync(lib, { recursive: true });
  const isOwn = platform.name === ownPlatform().name;
  if (isOwn) copyFileSync(ownLibatomic(), join(lib, LIBATOMIC));
  else copyFromDebian(platform, join(lib, LIBATOMIC));
}

/** Path of the libatomic that this process has loaded. */
function ownLibatomic(): string {
  const { sharedObjects } = process.report.getReport() as { readonly sharedObjects: string[] };
  const loaded = sharedObjects.find((path) => path.includes('/libatomic.so'));
  if (loaded === undefined) throw new Error(`this Node has not loaded ${LIBATOMIC}`);
  return realpathSync(loaded);
}

/** Extracts libatomic from Debian's cross-compilation package; no compiler is needed. */
function copyFromDebian({ debian }: Platform, into: string): void {
  const name = `libatomic1-${debian}-cross`;
  const directory = mkdtempSync(join(tmpdir(), 'tocsin-libatomic-'));
  try {
    execFileSync('apt-get', ['download', '-qq', name], { cwd: directory, stdio: 'pipe' });
    const [file = ''] = globSync(`${directory}/*.deb`);
    execFileSync('dpkg-deb', ['-x', file, directory]);
    const [library = ''] = globSync(`${directory}/usr/*/lib/${LIBATOMIC}`);
    if (!existsSync(library)) throw new Error(`${name} has no ${LIBATOMIC}`);
    copyFileSync(realpathSync(library), into);
  } catch (error) {
    throw new Error(
      `${LIBATOMIC} for ${debian} comes from Debian's package ${name}, which apt-get did not bring (is apt-get update needed?)`,
      { cause: error },
    );
  } finally {
    rmSync(directory, { recursive: true });
  }
}
