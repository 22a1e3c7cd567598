import { messageOf } from '../../base/errors.ts';
import type { Secret } from '../../base/secret.ts';
import { requestError } from './http-error.ts';

export type ReadText = (path: string) => Promise<string>;

/** Reads files on every use, so that changes apply immediately. Concurrent callers share one read. */
export class FileTexts {
  readonly #readText: ReadText;
  readonly #reading = new Map<string, Promise<string>>();

  constructor(readText: ReadText) {
    this.#readText = readText;
  }

  /** The file's content, trimmed. */
  read(path: string): Promise<string> {
    const joined = this.#reading.get(path);
    if (joined !== undefined) return joined;
    const reading = this.#load(path).finally(() => this.#reading.delete(path));
    this.#reading.set(path, reading);
    return reading;
  }

  async #load(path: string): Promise<string> {
    try {
      return (await this.#readText(path)).trim();
    } catch (error) {
      throw requestError('http_file', `unable to read file ${path}: ${messageOf(error)}`);
    }
  }
}

/** The inline value or the file's content; undefined if neither is configured. */
export function textOf(
  direct: string | Secret | undefined,
  file: string | undefined,
  files: FileTexts,
): string | Promise<string> | undefined {
  if (direct !== undefined && direct !== '')
    return typeof direct === 'string' ? direct : direct.reveal();
  return file === undefined ? undefined : files.read(file);
}
