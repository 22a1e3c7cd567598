// SQLite silently ignores a write-ahead log from its first invalid frame on. This file tells corruption from the
// normal end of the log. Format: https://sqlite.org/fileformat2.html#walformat
import { closeSync, existsSync, openSync, readSync } from 'node:fs';

const HEADER_BYTES = 32;
const FRAME_HEADER_BYTES = 24;
/** The lowest bit is set if checksums read big-endian words. */
const MAGIC = 0x377f0682;

export interface WalScan {
  /** The number of transactions that SQLite will read. */
  readonly commits: number;
  /** Set if completed transactions are unreadable. */
  readonly damage?: string;
}

type Checksum = readonly [number, number];

interface Frame {
  /** Whether it follows from the checksum that is stored in the previous frame. */
  readonly isValid: boolean;
  readonly isCommit: boolean;
}

/**
 * A crash can tear only the last transaction, because each one is synced before the next begins. An invalid frame is
 * therefore corruption if a later transaction follows it. Corruption of the last transaction looks like a crash.
 */
export function scanWal(databasePath: string): WalScan {
  const path = `${databasePath}-wal`;
  if (!existsSync(path)) return { commits: 0 };
  const file = openSync(path, 'r');
  try {
    const header = Buffer.alloc(HEADER_BYTES + 1);
    // The header is synced before the first frame is written.
    if (readSync(file, header) <= HEADER_BYTES) return { commits: 0 };
    if (isValidHeader(header)) return countCommits(framesOf(file, header));
    return {
      commits: 0,
      damage: 'invalid write-ahead log header; all commits in the log are lost',
    };
  } finally {
    closeSync(file);
  }
}

function countCommits(frames: Iterable<Frame>): WalScan {
  let commits = 0;
  let lost = 0;
  let isIntact = true;
  let followsLostCommit = false;
  let isCorrupt = false;
  for (const { isValid, isCommit } of frames) {
    // Frames that a failed commit left behind do not continue the checksum of another commit.
    isCorrupt ||= followsLostCommit && isValid;
    isIntact &&= isValid;
    followsLostCommit = isCommit && !isIntact;
    if (followsLostCommit) lost++;
    else if (isCommit) commits++;
  }
  if (!isCorrupt) return { commits };
  return { commits, damage: `invalid write-ahead log frame; at least ${lost} commits are lost` };
}

function isValidHeader(header: Buffer): boolean {
  const expected = checksum(header.subarray(0, 24), [0, 0], isLittleEndian(header));
  return (header.readUInt32BE(0) & ~1) === MAGIC && isSame(expected, checksumAt(header, 24));
}

function* framesOf(file: number, header: Buffer): Generator<Frame> {
  const frame = Buffer.alloc(FRAME_HEADER_BYTES + header.readUInt32BE(8));
  const salt = header.subarray(16, 24);
  const isLittle = isLittleEndian(header);
  let previous = checksumAt(header, 24);
  for (let at = HEADER_BYTES; ; at += frame.length) {
    if (readSync(file, frame, 0, frame.length, at) < frame.length) return;
    // Frames with another salt are left over from before the last checkpoint.
    const isCurrent = frame.subarray(8, 16).equals(salt);
    const start = checksum(frame.subarray(0, 8), previous, isLittle);
    previous = checksumAt(frame, 16);
    const page = frame.subarray(FRAME_HEADER_BYTES);
    yield {
      isValid: isCurrent && isSame(checksum(page, start, isLittle), previous),
      isCommit: isCurrent && frame.readUInt32BE(4) !== 0,
    };
  }
}

function checksum(bytes: Buffer, start: Checksum, isLittle: boolean): Checksum {
  const words = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  let [first, second] = start;
  for (let at = 0; at < bytes.length; at += 8) {
    first = (first + words.getInt32(at, isLittle) + second) | 0;
    second = (second + words.getInt32(at + 4, isLittle) + first) | 0;
  }
  return [first, second];
}

function isLittleEndian(header: Buffer): boolean {
  return header.readUInt32BE(0) === MAGIC;
}

function checksumAt(bytes: Buffer, offset: number): Checksum {
  return [bytes.readInt32BE(offset), bytes.readInt32BE(offset + 4)];
}

function isSame(a: Checksum, b: Checksum): boolean {
  return a[0] === b[0] && a[1] === b[1];
}
