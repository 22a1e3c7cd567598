import { resolve, sep } from 'node:path';
import type { SkippedEntry } from '../../base/node/yaml-directory.ts';
import { isNull } from '../../base/schema/scalar.ts';
import type { Config } from '../config.ts';
import type { Locators } from '../extension-files/merged-document.ts';
import type { ExtensionsText } from '../extension-files/texts.ts';
import type { ProblemLocator } from '../problem-locator.ts';
import type { ConfigWarning } from '../problem.ts';

const MESSAGES = {
  subdirectory:
    'subdirectories are not read; move its YAML files to the parent directory, or move the subdirectory elsewhere',
  suffix: 'only .yml and .yaml files are read; rename the file, or remove it',
  empty: 'file has no settings; restore its content, or remove it',
} as const;

/** Warns about the entries of a configuration directory that have no effect. `files` are those that were read. */
export function skippedFileWarnings(
  skipped: readonly SkippedEntry[],
  files: readonly ProblemLocator[],
): readonly ConfigWarning[] {
  const empty = files.filter(isEmpty).map(({ file }) => ({ file, kind: 'empty' as const }));
  return [...skipped, ...empty].map(({ file, kind }) => ({
    code: 'file_skipped',
    message: MESSAGES[kind],
    file,
    line: 1,
    column: 1,
    path: '',
  }));
}

/** A directory of extensions may contain that of the teams. */
export function skippedExtensionsWarnings(
  texts: ExtensionsText,
  { extensions }: Locators,
  config: Config,
): readonly ConfigWarning[] {
  if (!('files' in texts)) return [];
  const teams = config.extensions?.teams?.directory;
  const skipped = (texts.skipped ?? []).filter(
    ({ file }) => teams === undefined || !(resolve(teams) + sep).startsWith(resolve(file) + sep),
  );
  return skippedFileWarnings(skipped, extensions?.files ?? []);
}

/** Also true for a file that has only comments. */
export function isEmpty({ document: { tree, problems } }: ProblemLocator): boolean {
  return problems.length === 0 && (tree === undefined || isNull(tree));
}
