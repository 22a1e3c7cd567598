import { decodeTextLossy, type EncodingProblem } from '../base/encoding/decode-text.ts';
import { CodedError, messageOf } from '../base/errors.ts';
import { glob } from './glob.ts';
import type { TemplateFiles } from './glob.ts';

export interface TemplateSource {
  /** Used in messages. */
  readonly path: string;
  /** The base name, which is also the template name of the text outside `define` blocks. */
  readonly name: string;
  readonly text: string;
  /** Only a warning, because Alertmanager loads such a file too. */
  readonly encodingProblem?: EncodingProblem | undefined;
}

/**
 * Reads the files that match the patterns, in order; a later template replaces an earlier one of
 * the same name. Throws `template.glob` for a malformed pattern and `template.file` for an
 * unreadable file.
 */
export async function readTemplateFiles(
  patterns: readonly string[],
  files: TemplateFiles,
): Promise<readonly TemplateSource[]> {
  const sources: TemplateSource[] = [];
  for (const pattern of patterns) {
    for (const path of await expandPattern(pattern, files)) {
      const { text, problem: encodingProblem } = decodeTextLossy(await readFile(path, files));
      sources.push({ path, name: path.slice(path.lastIndexOf('/') + 1), text, encodingProblem });
    }
  }
  return sources;
}

/**
 * Whether a file has NUL characters and no action, as in UTF-16 without a byte order mark. It defines nothing, and a call by its
 * file name must fail instead of sending garbled text.
 */
export function isBinary(text: string): boolean {
  return text.includes('\0') && !text.includes('}}');
}

async function expandPattern(pattern: string, files: TemplateFiles): Promise<readonly string[]> {
  try {
    return await glob(pattern, files);
  } catch (error) {
    throw new CodedError('template.glob', `templates: ${pattern}: ${messageOf(error)}`);
  }
}

async function readFile(path: string, files: TemplateFiles): Promise<Uint8Array> {
  try {
    return await files.read(path);
  } catch (error) {
    throw new CodedError('template.file', `templates: ${path}: ${messageOf(error)}`);
  }
}
