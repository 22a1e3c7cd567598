import type { HttpHeader } from './config/schema.ts';
import type { FileTexts } from './file-texts.ts';
import { canonicalHeader } from './config/headers-schema.ts';

/** Alternating names and values, as in Node's `rawHeaders`. */
export type FlatHeaders = readonly string[];

/** Encodes a header value as UTF-8, as Go does, with one character per byte. */
export function encodeHeaderValue(value: string): string {
  return Buffer.from(value, 'utf8').toString('latin1');
}

/** The `Authorization` header value for basic authentication. */
export function basicAuthorization(username: string, password: string): string {
  return `Basic ${Buffer.from(`${username}:${password}`, 'utf8').toString('base64')}`;
}

/** The headers from `http_headers`. Values from files are read for every request. */
export class ExtraHeaders {
  readonly #headers: readonly (readonly [name: string, header: HttpHeader])[];
  readonly #files: FileTexts;
  #fromFiles: readonly string[] = [];
  /** Precomputed if no header comes from a file. */
  readonly static: FlatHeaders | undefined;

  constructor(headers: Readonly<Record<string, HttpHeader>>, files: FileTexts) {
    this.#headers = Object.entries(headers).map(([name, header]) => [
      canonicalHeader(name),
      header,
    ]);
    this.#files = files;
    const fromFiles = this.#headers.some(([, header]) => header.files.length > 0);
    this.static = fromFiles
      ? undefined
      : this.#headers.flatMap(([name, header]) => direct(name, header));
  }

  async read(): Promise<FlatHeaders> {
    const all: string[] = [];
    const fromFiles: string[] = [];
    for (const [name, header] of this.#headers) {
      all.push(...direct(name, header));
      const texts = await Promise.all(header.files.map((file) => this.#files.read(file)));
      fromFiles.push(...texts);
      all.push(...texts.flatMap((text) => [name, encodeHeaderValue(text)]));
    }
    this.#fromFiles = fromFiles;
    return all;
  }

  /** Values to redact, including the file contents last read. */
  get secrets(): readonly string[] {
    const direct = this.#headers.flatMap(([, { secrets }]) => secrets.map((each) => each.reveal()));
    return [...direct, ...this.#fromFiles];
  }
}

function direct(name: string, header: HttpHeader): string[] {
  const values = [...header.values, ...header.secrets.map((secret) => secret.reveal())];
  return values.flatMap((value) => [name, encodeHeaderValue(value)]);
}
