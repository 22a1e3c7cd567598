import { constants, deflateRawSync, inflateRawSync } from 'node:zlib';

/**
 * Holds long output until the response is complete, in about a tenth of the memory. Printing it as it arrives would leave
 * half a document after an error, and a pager would hold the request until it times out.
 */
export class CompressedText {
  readonly #parts: Uint8Array[] = [];

  append(text: string): void {
    // Copied, because zlib returns a view of a larger buffer.
    this.#parts.push(new Uint8Array(deflateRawSync(text, { level: constants.Z_BEST_SPEED })));
  }

  /** The appended texts, in order. */
  *parts(): Generator<string> {
    for (const part of this.#parts) yield inflateRawSync(part).toString();
  }
}
