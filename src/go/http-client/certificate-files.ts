import { statSync } from 'node:fs';
import { readTextFileSync } from '../../base/node/text-file.ts';

/** Bounds the cache while paths change. */
const MAX_CACHED = 64;

/**
 * Reads the certificates of new clients. While a file is unchanged, they share one string: a CA bundle has 200 kB, and
 * thousands of integrations can inherit it.
 */
export class CertificateFiles {
  readonly #cached = new Map<string, { readonly version: string; readonly text: string }>();

  /** @throws Error if the file is unreadable */
  read(path: string): string {
    const version = versionOf(path);
    const cached = this.#cached.get(path);
    if (cached !== undefined && cached.version === version) return cached.text;
    const text = readTextFileSync(path);
    if (this.#cached.size >= MAX_CACHED) this.#cached.clear();
    if (version !== undefined) this.#cached.set(path, { version, text });
    return text;
  }
}

/** Undefined on failure, so that the read reports the error. */
function versionOf(path: string): string | undefined {
  try {
    const { dev, ino, size, ctimeMs } = statSync(path);
    return `${dev} ${ino} ${size} ${ctimeMs}`;
  } catch {
    return undefined;
  }
}
