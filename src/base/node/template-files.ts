import { lstat, readdir, readFile } from 'node:fs/promises';

/** File system access for template globs. */
export class NodeTemplateFiles {
  /** The entries of a directory; undefined if it is missing or unreadable. */
  async list(directory: string): Promise<readonly string[] | undefined> {
    try {
      return await readdir(directory);
    } catch {
      return undefined;
    }
  }

  /** True for dangling symbolic links too. */
  async exists(path: string): Promise<boolean> {
    try {
      await lstat(path);
      return true;
    } catch {
      return false;
    }
  }

  /** Rejects with an error that names the path. */
  read(path: string): Promise<Uint8Array> {
    return readFile(path);
  }
}
