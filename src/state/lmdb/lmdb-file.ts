import { damaged, newestMeta, PAGE_HEADER_BYTES, type Meta, type Tree } from './lmdb-meta.ts';

const FLAG_BRANCH = 1;
const FLAG_LEAF = 2;
const FLAG_OVERFLOW = 4;
const NODE_HEADER_BYTES = 8;
const NODE_ON_OVERFLOW = 1;
const OVERFLOW_POINTER_BYTES = 24;
const NO_PAGE = 0xffff_ffff_ffff_ffffn;
const MAX_DEPTH = 31;

export interface Entry {
  readonly key: Buffer;
  readonly value: Buffer;
}

type Compare = (a: Buffer, b: Buffer) => number;

/** Free list keys are 64-bit integers. */
function compareNumbers(a: Buffer, b: Buffer): number {
  if (a.length !== 8 || b.length !== 8) return 0;
  return Number(a.readBigUInt64LE() - b.readBigUInt64LE());
}

/**
 * Reads an LMDB file without LMDB, which crashes the process on a corrupt file. Walks both trees of the newest
 * transaction; every page must exist, have the expected type and be used once. Returns views of `file`, in key order.
 * @throws CodedError `storage-damaged`, naming the corrupt page
 */
export function readLmdbFile(file: Buffer): Entry[] {
  const meta = newestMeta(file);
  const walk = new Walk(file, meta);
  const entries = walk.tree(meta.main, (a, b) => Buffer.compare(a, b));
  for (const { value } of walk.tree(meta.free, compareNumbers)) walk.freeList(value);
  return entries;
}

interface PageHead {
  readonly at: number;
  readonly flags: number;
}

/** The state of a tree traversal. */
interface Found {
  readonly entries: Entry[];
  readonly compare: Compare;
  /** Lower bound for the next key, from the parent branch. */
  floor: Buffer | undefined;
}

function checkOrder(page: number, key: Buffer, { entries, compare, floor }: Found): void {
  const last = entries.at(-1);
  const early = floor !== undefined && compare(key, floor) < 0;
  if (early || (last !== undefined && compare(key, last.key) <= 0))
    throw damaged(`page ${page} has a key out of order`);
}

class Walk {
  readonly #file: Buffer;
  readonly #meta: Meta;
  /** Which pages are part of a tree, or free. */
  readonly #used: Uint8Array;

  constructor(file: Buffer, meta: Meta) {
    this.#file = file;
    this.#meta = meta;
    const pages = meta.lastPage + 1;
    // Trailing free pages may not exist in the file. Reject implausible lengths before allocating.
    if (pages < 2 || pages * 512 > file.length * 64 + 2 ** 24)
      throw damaged(`invalid page count ${pages} for a file of ${file.length} bytes`);
    this.#used = new Uint8Array(pages);
    this.#used.fill(1, 0, 2);
  }

  tree({ root, depth }: Tree, compare: Compare): Entry[] {
    const found: Found = { entries: [], compare, floor: undefined };
    if (depth > MAX_DEPTH) throw damaged(`invalid tree depth ${depth}`);
    if (root !== NO_PAGE) this.#page(Number(root), found, depth);
    return found.entries;
  }

  /** A free list: a count, then page numbers. A run of pages is preceded by its negated length. */
  freeList(list: Buffer): void {
    const count = list.length >= 8 ? Number(list.readBigInt64LE(0)) : -1;
    if (count < 0 || (count + 1) * 8 > list.length) throw damaged('invalid free page list');
    let row = 1;
    for (let at = 8; at <= count * 8; at += 8) {
      const entry = Number(list.readBigInt64LE(at));
      if (entry > 0) this.#use(entry, row);
      row = entry < 0 ? -entry : 1;
    }
  }

  #use(page: number, count: number): void {
    if (!Number.isSafeInteger(page) || page < 2 || page + count > this.#used.length)
      throw damaged(`page ${page} is out of range: the file has ${this.#used.length} pages`);
    if (this.#used.subarray(page, page + count).includes(1))
      throw damaged(`page ${page} is used twice`);
    this.#used.fill(1, page, page + count);
  }

  #head(page: number, count: number): PageHead {
    this.#use(page, count);
    const { pageBytes } = this.#meta;
    const at = page * pageBytes;
    if (at + count * pageBytes > this.#file.length)
      throw damaged(`page ${page} is missing: the file ends at byte ${this.#file.length}`);
    if (this.#file.readBigUInt64LE(at) !== BigInt(page))
      throw damaged(`page ${page} (at byte ${at}) has the wrong page number`);
    // LMDB would modify a page of a later transaction in place.
    if (this.#file.readBigUInt64LE(at + 8) > this.#meta.transaction)
      throw damaged(`page ${page} (at byte ${at}) has a transaction ID newer than the meta page`);
    return { at, flags: this.#file.readUInt16LE(at + 18) };
  }

  #page(page: number, found: Found, levels: number): void {
    const { at, flags } = this.#head(page, 1);
    if (flags !== (levels > 1 ? FLAG_BRANCH : FLAG_LEAF))
      throw damaged(`page ${page} (at byte ${at}) has an unexpected page type`);
    for (const [index, node] of this.#nodes(page, at).entries()) {
      const keyAt = node + NODE_HEADER_BYTES;
      const keyEnd = keyAt + this.#file.readUInt16LE(node + 6);
      if (keyEnd > at + this.#meta.pageBytes)
        throw damaged(`page ${page} (at byte ${at}) has a key that extends past the page`);
      const key = this.#file.subarray(keyAt, keyEnd);
      // The first key of a branch is unused: its child holds everything before the second key.
      if (levels === 1 || index > 0) checkOrder(page, key, found);
      if (levels > 1) {
        if (index > 0) found.floor = key;
        this.#page(this.#child(node), found, levels - 1);
      } else {
        found.floor = undefined;
        found.entries.push({ key, value: this.#value(page, at, node) });
      }
    }
  }

  /** The offsets of a page's nodes. */
  #nodes(page: number, at: number): number[] {
    const { pageBytes } = this.#meta;
    const lower = this.#file.readUInt16LE(at + 20);
    const upper = this.#file.readUInt16LE(at + 22);
    const usableBytes = pageBytes - PAGE_HEADER_BYTES;
    if (lower > upper || upper > usableBytes || lower % 2 !== 0)
      throw damaged(`page ${page} (at byte ${at}) has invalid bounds`);
    // Bounds and pointers count from the end of the page's header.
    const base = at + PAGE_HEADER_BYTES;
    const nodes: number[] = [];
    for (let pointer = base; pointer < base + lower; pointer += 2) {
      const offset = this.#file.readUInt16LE(pointer);
      if (offset < upper || offset + NODE_HEADER_BYTES > usableBytes)
        throw damaged(`page ${page} (at byte ${at}) has a node pointer out of bounds`);
      nodes.push(base + offset);
    }
    return nodes;
  }

  #child(node: number): number {
    return this.#file.readUInt32LE(node) + this.#file.readUInt16LE(node + 4) * 2 ** 32;
  }

  #value(page: number, at: number, node: number): Buffer {
    const size = this.#file.readUInt32LE(node);
    const flags = this.#file.readUInt16LE(node + 4);
    const begin = node + NODE_HEADER_BYTES + this.#file.readUInt16LE(node + 6);
    if ((flags & ~NODE_ON_OVERFLOW) !== 0)
      throw damaged(`page ${page} (at byte ${at}) has a node of unknown type`);
    const onOverflow = flags === NODE_ON_OVERFLOW;
    const end = begin + (onOverflow ? OVERFLOW_POINTER_BYTES : size);
    if (end > at + this.#meta.pageBytes)
      throw damaged(`page ${page} (at byte ${at}) has a node that extends past the page`);
    return onOverflow ? this.#overflow(begin, size) : this.#file.subarray(begin, end);
  }

  #overflow(pointer: number, size: number): Buffer {
    const page = Number(this.#file.readBigUInt64LE(pointer));
    const pages = Number(this.#file.readBigUInt64LE(pointer + 16));
    const { pageBytes, transaction } = this.#meta;
    if (this.#file.readBigUInt64LE(pointer + 8) > transaction)
      throw damaged(`page ${page} has a transaction ID newer than the meta page`);
    if (pages < 1 || pages * pageBytes < size + PAGE_HEADER_BYTES)
      throw damaged(`page ${page} cannot hold a value of ${size} bytes`);
    const { at, flags } = this.#head(page, pages);
    if (flags !== FLAG_OVERFLOW || this.#file.readUInt32LE(at + 20) !== pages)
      throw damaged(`page ${page} (at byte ${at}) is not the expected overflow page`);
    return this.#file.subarray(at + PAGE_HEADER_BYTES, at + PAGE_HEADER_BYTES + size);
  }
}
