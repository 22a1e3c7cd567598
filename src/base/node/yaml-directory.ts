import { type Dirent, readFile } from 'node:fs';
import { readdir, realpath } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { decodeText } from '../encoding/decode-text.ts';
import { CodedError } from '../errors.ts';
import { checkTextFileSize } from './text-file.ts';

const YAML_FILE = /\.ya?ml$/i;
/** A YAML suffix that something follows, as in `db.yml.txt`. */
const MISNAMED_FILE = /\.ya?ml\W/i;
/** The copies that editors, `patch` and package managers leave next to a file. */
const BACKUP_FILE = /[~#]$|\.(?:bak|backup|old|orig|rej|save|swp|tmp|dpkg-\w+|rpm\w+)$/i;
const DOCUMENTATION_FILE = /^readme|\.(?:md|rst|adoc)$/i;
const TEST_FILE = /\.test\.ya?ml$/i;
/** How many levels of subdirectories are searched for skipped files. */
const MAX_DEPTH = 3;
/** The symlink to the current version of a Kubernetes ConfigMap, Secret or projected volume. */
const KUBERNETES_DATA = '..data';
const MAX_ATTEMPTS = 5;
const MAX_FILES = 10_000;

/** Takes half the CPU time of `fs/promises` for a small file. */
const readBytes = promisify(readFile);

/** The entries that are not hidden, sorted by name. */
type Listing = readonly Dirent[];

export interface DirectoryOptions {
  /** Of all files together, in characters. */
  readonly maxLength: number;
  /** A longer file is `unreadable`, and does not count towards `maxLength`. Defaults to that. */
  readonly maxFileLength?: number;
  readonly read?: (path: string) => Promise<Uint8Array>;
  /** Recognizes configuration by its text, in a file whose name does not, such as `db.txt`. Without it, such files are not read. */
  readonly content?: RegExp;
}

type EntryOptions = Required<Pick<DirectoryOptions, 'maxFileLength' | 'read'>>;

/** An entry that is not read, although it looks like configuration. */
export interface SkippedEntry {
  readonly file: string;
  readonly kind: 'subdirectory' | 'suffix';
}

export interface YamlDirectory {
  readonly files: readonly { readonly file: string; readonly text: string }[];
  readonly unreadable: readonly { readonly file: string; readonly error: unknown }[];
  readonly skipped: readonly SkippedEntry[];
}

/**
 * Reads the YAML files of a directory, sorted by name, without its subdirectories. Starts again if a file is added or removed
 * meanwhile, or if Kubernetes or git-sync swaps the symlink to the directory, so that the result never mixes two of their versions.
 * @throws if the directory cannot be listed, has no such file, or exceeds a limit
 */
export async function readYamlDirectory(
  directory: string,
  options: DirectoryOptions,
): Promise<YamlDirectory> {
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
  return listing.status === 'rejected'
    ? ''
    : JSON.stringify(listing.value.filter(isYaml).map(realPathOf));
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
  // Not by locale, which can differ between replicas.
  return all.filter(isVisible).sort((a, b) => (a.name < b.name ? -1 : 1));
}

async function readFiles(
  directory: string,
  listing: Listing,
  { maxLength, maxFileLength = maxLength, read = readBytes, content }: DirectoryOptions,
): Promise<YamlDirectory> {
  const entries = listing.filter(isYaml);
  // An empty directory is usually a volume that is not mounted, or a failed checkout.
  if (entries.length === 0) throw invalid(directory, 'expected at least one .yml or .yaml file');
  if (entries.length > MAX_FILES) throw invalid(directory, `expected at most ${MAX_FILES} files`);
  const files = [];
  const unreadable = [];
  let length = 0;
  // One at a time, because each hung read occupies a thread of Node's pool.
  for (const entry of entries) {
    const file = join(directory, entry.name);
    try {
      const text = await readEntry(entry, file, { maxFileLength, read });
      length += text.length;
      files.push({ file, text });
    } catch (error) {
      unreadable.push({ file, error });
    }
    if (length > maxLength)
      throw invalid(directory, `expected at most ${maxLength} characters in all files together`);
  }
  const skipped = await skippedEntries(directory, listing, content, { maxFileLength, read });
  return { files, unreadable, skipped };
}

async function readEntry(
  entry: Dirent,
  file: string,
  { maxFileLength, read }: EntryOptions,
): Promise<string> {
  if (!entry.isFile() && !entry.isSymbolicLink())
    throw new CodedError('config-unreadable', `${file} is not a regular file`);
  const path = realPathOf(entry);
  await checkTextFileSize(path, maxFileLength);
  const text = decodeText(await read(path), file);
  if (text.length <= maxFileLength) return text;
  const message = `${file}: file too large: expected at most ${maxFileLength} characters`;
  throw new CodedError('config-unreadable', message);
}

async function skippedEntries(
  directory: string,
  listing: Listing,
  content: RegExp | undefined,
  options: EntryOptions,
): Promise<SkippedEntry[]> {
  const skipped: SkippedEntry[] = [];
  for (const entry of listing.filter((each) => !isYaml(each))) {
    const file = join(directory, entry.name);
    if (await containsYaml(entry, MAX_DEPTH)) skipped.push({ file, kind: 'subdirectory' });
    else if (await isMisnamed(entry, content, options)) skipped.push({ file, kind: 'suffix' });
  }
  return skipped;
}

async function isMisnamed(
  entry: Dirent,
  content: RegExp | undefined,
  options: EntryOptions,
): Promise<boolean> {
  const { name } = entry;
  if (BACKUP_FILE.test(name)) return false;
  if (MISNAMED_FILE.test(name)) return true;
  if (content === undefined || DOCUMENTATION_FILE.test(name)) return false;
  return content.test(await readEntry(entry, name, options).catch(() => ''));
}

/** False for a directory of secrets, templates or tests, and for one that cannot be listed, such as `lost+found`. */
async function containsYaml(entry: Dirent, depth: number): Promise<boolean> {
  if (depth === 0 || entry.isFile()) return false;
  const children = await readdir(realPathOf(entry), { withFileTypes: true }).catch(() => []);
  for (const child of children.filter(isVisible))
    if (isYaml(child) ? !TEST_FILE.test(child.name) : await containsYaml(child, depth - 1))
      return true;
  return false;
}

function isVisible({ name }: Dirent): boolean {
  return !name.startsWith('.');
}

function isYaml({ name }: Dirent): boolean {
  return YAML_FILE.test(name);
}

function realPathOf({ parentPath, name }: Dirent): string {
  return join(parentPath, name);
}

function invalid(directory: string, reason: string): CodedError {
  return new CodedError('config-unreadable', `cannot load directory ${directory}: ${reason}`);
}
