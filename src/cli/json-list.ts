/**
 * Parses a JSON array as it arrives, and yields its items in batches.
 * @throws SyntaxError if the text is not a complete JSON array
 */
export async function* parseJsonList(
  chunks: AsyncIterable<Uint8Array>,
): AsyncGenerator<readonly unknown[]> {
  const decoder = new TextDecoder();
  const scanner = new CommaScanner();
  /** The start of an array of the items that have not been yielded. */
  let pending = '';
  for await (const chunk of chunks) {
    const text = decoder.decode(chunk, { stream: true });
    const comma = scanner.lastSeparator(text);
    if (comma === undefined) {
      pending += text;
      continue;
    }
    yield parseArray(`${pending}${text.slice(0, comma)}]`);
    pending = `[${text.slice(comma + 1)}`;
  }
  yield parseArray(pending + decoder.decode());
}

function parseArray(text: string): readonly unknown[] {
  const value: unknown = JSON.parse(text);
  if (!Array.isArray(value)) throw new SyntaxError('expected a JSON array');
  return value;
}

/** Tracks strings and nesting across the parts of a JSON text. */
class CommaScanner {
  #depth = 0;
  #isInString = false;
  #isEscaped = false;

  /** The index of the last comma in `part` that separates two top-level items. */
  lastSeparator(part: string): number | undefined {
    let last: number | undefined;
    for (let i = 0; i < part.length; i++) {
      const character = part[i];
      if (this.#isEscaped) this.#isEscaped = false;
      else if (character === '"') this.#isInString = !this.#isInString;
      else if (this.#isInString) this.#isEscaped = character === '\\';
      else if (character === '[' || character === '{') this.#depth++;
      else if (character === ']' || character === '}') this.#depth--;
      else if (character === ',' && this.#depth === 1) last = i;
    }
    return last;
  }
}
