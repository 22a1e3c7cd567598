import { stat } from 'node:fs/promises';
import { basename } from 'node:path';
import { checkTextFileSize, readTextFile, rereadTextFile } from '../../base/node/text-file.ts';
import { readYamlDirectory } from '../../base/node/yaml-directory.ts';
import { MAX_DOCUMENT_LENGTH } from '../../go/yaml/document.ts';
import type { ExtensionsText } from './texts.ts';

/** Reads the value of `--config.extensions`. `readFile` reads it unless it is a directory. */
export async function readExtensions(
  path: string,
  readFile: (path: string) => Promise<string> = readTextFile,
): Promise<ExtensionsText> {
  if (!(await isDirectory(path))) {
    await checkTextFileSize(path, MAX_DOCUMENT_LENGTH);
    return { file: path, text: await readFile(path) };
  }
  const { files, unreadable, skipped } = await readYamlDirectory(path, {
    maxLength: MAX_DOCUMENT_LENGTH,
  });
  if (unreadable[0] !== undefined) throw unreadable[0].error;
  return { directory: path, files, skipped };
}

/** The current `combinedText`. Undefined if the path cannot be read again. */
export async function rereadExtensions(path: string): Promise<string | undefined> {
  if (!(await isDirectory(path)))
    return checkTextFileSize(path, MAX_DOCUMENT_LENGTH).then(
      () => rereadTextFile(path),
      () => undefined,
    );
  return readExtensions(path).then(combinedText, () => undefined);
}

/** The input of the configuration hash. It omits the directory's path, which can differ between replicas. */
export function combinedText(extensions: ExtensionsText): string {
  if ('text' in extensions) return extensions.text;
  return extensions.files.map(({ file, text }) => `${basename(file)}\0${text}\0`).join('');
}

function isDirectory(path: string): Promise<boolean> {
  return stat(path).then(
    (stats) => stats.isDirectory(),
    () => false,
  );
}
