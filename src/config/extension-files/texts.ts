import { dirname } from 'node:path';
import type { SkippedEntry } from '../../base/node/yaml-directory.ts';

export interface FileText {
  readonly text: string;
  /** The file's path, for error messages and for resolving relative paths. */
  readonly file: string;
}

interface DirectoryText {
  readonly directory: string;
  /** In the order in which their lists are concatenated. */
  readonly files: readonly FileText[];
  readonly skipped?: readonly SkippedEntry[];
}

/** The contents of `--config.extensions`. */
export type ExtensionsText = FileText | DirectoryText;

export function filesOf(extensions: ExtensionsText): readonly FileText[] {
  return 'files' in extensions ? extensions.files : [extensions];
}

/** The value of the flag. */
export function pathOf(extensions: ExtensionsText): string {
  return 'files' in extensions ? extensions.directory : extensions.file;
}

/** The base of relative paths. */
export function directoryOf(extensions: ExtensionsText): string {
  return 'files' in extensions ? extensions.directory : dirname(extensions.file);
}

export function mapFiles(
  extensions: ExtensionsText,
  change: (file: FileText) => FileText,
): ExtensionsText {
  return 'files' in extensions
    ? { ...extensions, files: extensions.files.map(change) }
    : change(extensions);
}
