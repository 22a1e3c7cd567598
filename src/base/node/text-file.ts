import { readFileSync } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import { buffer } from 'node:stream/consumers';
import { decodeText } from '../encoding/decode-text.ts';
import { CodedError } from '../errors.ts';

/** The most bytes that UTF-8 or UTF-16 needs for one UTF-16 code unit, or for a byte order mark. */
const MAX_BYTES_PER_CHARACTER = 3;

/** Reads and decodes a text file. Both I/O and encoding errors name the path. */
export async function readTextFile(path: string): Promise<string> {
  return decodeText(await readFile(path), path);
}

/**
 * Rejects a file whose size proves that it has more than `maxLength` characters, because reading it takes three times that
 * size in memory. The caller still checks the length of the text, and reports a file that cannot be read.
 * @throws CodedError
 */
export async function checkTextFileSize(path: string, maxLength: number): Promise<void> {
  const size = (await stat(path).catch(() => undefined))?.size ?? 0;
  if (size > (maxLength + 1) * MAX_BYTES_PER_CHARACTER)
    throw new CodedError(
      'config-unreadable',
      `${path}: file too large: expected at most ${maxLength} characters, got ${size} bytes`,
    );
}

/** Reads a file again. Undefined if it is unreadable, or is a pipe, which would block or be empty. */
export async function rereadTextFile(path: string): Promise<string | undefined> {
  try {
    return (await stat(path)).isFile() ? await readTextFile(path) : undefined;
  } catch {
    return undefined;
  }
}

export function readTextFileSync(path: string): string {
  return decodeText(readFileSync(path), path);
}

export async function readStandardInput(): Promise<string> {
  return decodeText(await buffer(process.stdin), 'standard input');
}
