/** memberlist's limit for user state and for a user message. */
export const MAX_USER_BYTES = 20 * 1024 * 1024;
/** memberlist's limit for a decompressed stream, applied to every stream. */
export const MAX_STREAM_BYTES = 40 * 1024 * 1024;
/** A sixteenth of memberlist's limit, and still more than any real cluster has. */
export const MAX_MEMBERS = 65_536;
/** Limit for a header or one member, whose metadata has at most 512 bytes. */
export const MAX_STRUCT_BYTES = 16 * 1024;
