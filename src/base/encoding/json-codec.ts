import * as z from 'zod/mini';
import { CodedError } from '../errors.ts';

export interface JsonCodec<T> {
  readonly encode: (value: T) => Uint8Array;
  /** @throws if the data is invalid */
  readonly decode: (data: Uint8Array) => T;
}

interface JsonCodecOptions {
  /** What errors call the data. */
  readonly name?: string;
  /** Encodes through the schema, which orders the keys and applies its codecs. Changing this changes the bytes. */
  readonly isCanonical?: boolean;
}

/** The UTF-8 JSON encoding of a record or link message. */
export function jsonCodec<T>(
  schema: z.ZodMiniType<T>,
  { name = 'data', isCanonical = false }: JsonCodecOptions = {},
): JsonCodec<T> {
  return {
    encode: (value) => Buffer.from(JSON.stringify(isCanonical ? z.encode(schema, value) : value)),
    decode: (data) => {
      const result = schema.safeParse(JSON.parse(new TextDecoder().decode(data)));
      if (result.success) return result.data;
      const path = result.error.issues[0]?.path.join('.') ?? '';
      throw new CodedError('invalid-data', `invalid ${name} at "${path}"`);
    },
  };
}
