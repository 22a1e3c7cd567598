import xxhash from 'xxhash-wasm';
import { LabelSet } from './label-set.ts';
import type { Pairs } from './pairs.ts';

/** The identity of an alert in the notification log: 64 bits, unsigned. */
export type AlertHash = (labels: Pairs) => bigint;

/** The injection token of the `AlertHash`. */
export abstract class AlertHasher {
  abstract readonly hash: AlertHash;
}

const SEPARATOR = 0xff;
const INITIAL_BYTES = 4096;
/** UTF-8 takes at most three bytes for each UTF-16 unit. */
const MAX_BYTES_PER_UNIT = 3;

/**
 * xxHash64 of `name 0xff value 0xff …` in UTF-8, names sorted bytewise. Must equal Alertmanager's
 * `notify.hashAlert`, because the hash is stored in the notification log and gossiped.
 */
export async function createAlertHash(): Promise<AlertHash> {
  const xx = await xxhash();
  let scratch = Buffer.alloc(INITIAL_BYTES);
  const compute: AlertHash = ({ names, values }) => {
    let end = 0;
    for (let i = 0; i < values.length; i++) {
      const name = names[i] ?? '';
      const value = values[i] ?? '';
      const needed = end + (name.length + value.length) * MAX_BYTES_PER_UNIT + 2;
      if (needed > scratch.length) scratch = Buffer.concat([scratch], 2 * needed);
      end = writeField(scratch, end, name);
      end = writeField(scratch, end, value);
    }
    return xx.h64Raw(new Uint8Array(scratch.buffer, scratch.byteOffset, end));
  };
  return (labels) => (labels instanceof LabelSet ? labels.alertHash(compute) : compute(labels));
}

/** Writes `text` and a separator at `start`, and returns the end. For short ASCII, a loop is faster than `write`. */
function writeField(bytes: Buffer, start: number, text: string): number {
  let end = start;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    if (unit >= 0x80) {
      end = start + bytes.write(text, start);
      break;
    }
    bytes[end++] = unit;
  }
  bytes[end] = SEPARATOR;
  return end + 1;
}
