import { Injectable } from '@nestjs/common';
import { Random } from './random.ts';

@Injectable()
export class UuidGenerator {
  constructor(private readonly random: Random) {}

  next(): string {
    return uuidOf(this.random.bytes(16));
  }
}

/** A version 4 UUID from the first 16 bytes. */
export function uuidOf(bytes: Uint8Array): string {
  const hex = Buffer.from(bytes).toString('hex');
  const variant = (8 + (Number.parseInt(hex.charAt(16), 16) % 4)).toString(16);
  return [
    hex.slice(0, 8),
    hex.slice(8, 12),
    `4${hex.slice(13, 16)}`,
    variant + hex.slice(17, 20),
    hex.slice(20, 32),
  ].join('-');
}
