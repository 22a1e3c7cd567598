import { textBytes } from '../../base/memory/heap-shares.ts';
import { uncompiledBytes } from '../../go/regexp/regexp.ts';
import type { SilenceRecord } from '../../state/records/records.ts';

/** Measured heap space of a silence and of each matcher or annotation, with their index entries and without their text. */
const SILENCE_BYTES = 800;
const PAIR_BYTES = 150;
/** The part of a limit that authors with many silences cannot use. */
export const RESERVED_SHARE = 0.03;

/** The estimated heap space of a set of silences. Compiled programs have a separate limit; see `pattern-total.ts`. */
export class SilenceSpace {
  #bytes = 0;
  readonly #bytesByAuthor = new Map<string, number>();
  /** Equal patterns share their parsed form and index entries. */
  readonly #usesByPattern = new Map<string, number>();

  get bytes(): number {
    return this.#bytes;
  }

  /** The change in size if `record` were added, or stored instead of `replaced`. */
  growthBy(record: SilenceRecord, replaced?: SilenceRecord): number {
    const before = this.#bytes;
    this.count(record, 1);
    if (replaced !== undefined) this.count(replaced, -1);
    const growth = this.#bytes - before;
    if (replaced !== undefined) this.count(replaced, 1);
    this.count(record, -1);
    return growth;
  }

  /**
   * The part of `limitBytes` up to which silences of this author are accepted. Authors must leave as much free as they
   * hold, up to the reserve, so that neither a script nor an import with many authors locks out a person.
   */
  limitFor(author: string, limitBytes: number): number {
    return limitBytes - Math.min(limitBytes * RESERVED_SHARE, this.#bytesByAuthor.get(author) ?? 0);
  }

  count(record: SilenceRecord, sign: 1 | -1): void {
    const bytes = sign * recordBytesOf(record);
    this.#bytes += bytes;
    addTo(this.#bytesByAuthor, record.createdBy, bytes);
    for (const { operator, value } of record.matcherSets.flat()) {
      if (!operator.endsWith('~')) continue;
      const uses = addTo(this.#usesByPattern, value, sign);
      const isFirstOrLast = uses === (sign === 1 ? 1 : 0);
      if (isFirstOrLast) this.#bytes += sign * uncompiledBytes(value);
    }
  }
}

function recordBytesOf(record: SilenceRecord): number {
  const matchers = record.matcherSets.flat().map(({ name, value }) => [name, value] as const);
  let bytes = SILENCE_BYTES + textBytes(record.createdBy) + textBytes(record.comment);
  for (const [name, value] of [...matchers, ...Object.entries(record.annotations)])
    bytes += PAIR_BYTES + textBytes(name) + textBytes(value);
  return bytes;
}

/** Returns the new total. A key whose total is zero is deleted. */
export function addTo(totals: Map<string, number>, key: string, amount: number): number {
  const total = (totals.get(key) ?? 0) + amount;
  if (total === 0) totals.delete(key);
  else totals.set(key, total);
  return total;
}
