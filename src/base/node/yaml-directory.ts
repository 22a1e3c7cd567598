import { readFile } from 'node:fs';
import { readdir, realpath } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { decodeText } from '../encoding/decode-text.ts';
import { CodedError } from '../errors.ts';
import { checkTextFileSize } from './text-file.ts';

/** Excludes hidden files and other suffixes, such as an editor's `.#db.yml`, `db.yml~` and `db.yml.bak`. */
const YAML_FILE = /^[^.].*\.ya?ml$/is;
/** The symlink to the current version of a Kubernetes ConfigMap, Secret or projected volume. */
const KUBERNETES_DATA = '..data';
const MAX_ATTEMPTS = 5;
const MAX_FILES = 10_000;

/** Takes half the CPU time of `fs/promises` for a small file. */
const readBytes = promisify(readFile);

/** The real path of each file, by name. */
type Listing = ReadonlyMap<string, string>;

export interface DirectoryOptions {
  /** Of all files together, in characters. */
  readonly maxLength: number;
  readonly read?: (path: string) => Promise<Uint8Array>;
}

/**
 * Reads the YAML files of a directory, sorted by name, without its subdirectories. Starts again if a file is added or removed
 * meanwhile, or if Kubernetes or git-sync swaps the symlink to the directory, so that the result never mixes two of their versions.
 * @throws if there is no such file, or one cannot be read
 */
export async function readYamlDirectory(
  directory: string,
  options: DirectoryOptions,
): Promise<readonly { readonly file: string; readonly text: string }[]> {
  const list = (): Promise<Listing> => listFiles(directory);
  for (let attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
    const [before] = await Promise.allSettled([list()]);
    const [files] =
      before.status === 'rejected'
        ? [before]
        : await Promise.allSettled([readFiles(directory, before.value, options)]);
    const [after] = await Promise.allSettled([list()]);
    if (versionOf(before) !== versionOf(after)) continue;
    if (files.status === 'rejected') throw files.reason;
    return files.value;
  }
  throw invalid(directory, `it changed during each of ${MAX_ATTEMPTS} reads; try again`);
}

function versionOf(listing: PromiseSettledResult<Listing>): string {
  return listing.status === 'rejected' ? '' : JSON.stringify([...listing.value]);
}

/** Kubernetes updates the visible symlinks only after it has swapped `..data`, so they can lack a new file. */
async function listFiles(directory: string): Promise<Listing> {
  const root = await realpath(directory);
  const entries = await readdir(root, { withFileTypes: true });
  const isVolume = entries.some(({ name }) => name === KUBERNETES_DATA);
  const all = isVolume
    ? [
        ...(await readdir(await realpath(join(root, KUBERNETES_DATA)), { withFileTypes: true })),
        ...entries.filter((entry) => !entry.isSymbolicLink()),
      ]
    : entries;
  const files = all.filter(({ name }) => YAML_FILE.test(name));
  const irregular = files.find((entry) => !entry.isFile() && !entry.isSymbolicLink());
  if (irregular !== undefined) throw invalid(directory, `${irregular.name} is not a regular file`);
  return new Map(
    files
      // Not by locale, which can differ between replicas.
      .sort((a, b) => (a.name < b.name ? -1 : 1))
      .map(({ name, parentPath }) => [name, join(parentPath, name)]),
  );
}

async function readFiles(
  directory: string,
  listing: Listing,
  { maxLength, read = readBytes }: DirectoryOptions,
): ReturnType<typeof readYamlDirectory> {
  // An empty directory is usually a volume that is not mounted, or a failed checkout.
  if (listing.size === 0) throw invalid(directory, 'expected at least one .yml or .yaml file');
  if (listing.size > MAX_FILES) throw invalid(directory, `expected at most ${MAX_FILES} files`);
  const files = [];
  let length = 0;
  // One at a time, because each hung read occupies a thread of Node's pool.
  for (const [name, path] of listing) {
    const file = join(directory, name);
    await checkTextFileSize(path, maxLength);
    const text = decodeText(await read(path), file);
    length += text.length;
    if (length > maxLength)
      throw invalid(directory, `expected at most ${maxLength} characters in all files together`);
    files.push({ file, text });
  }
  return files;
}

function invalid(directory: string, reason: string): CodedError {
  return new CodedError('config-unreadable', `cannot load directory ${directory}: ${reason}`);
}
