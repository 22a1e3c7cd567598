import { ServerResponse } from 'node:http';
import type { FastifyReply } from 'fastify';
import type { Steps, TimeSlices } from '../../base/time-slices.ts';

/** The size of a chunk, which bounds the memory that a slow client holds. */
export const CHUNK_BYTES = 256 * 1024;

/**
 * Serializes a response: yields each full chunk and returns the last. A chunk is valid only until the next one is
 * requested. Yielding undefined lets other work run.
 */
export type ResponseChunks = Generator<Buffer | undefined, Buffer, undefined>;

type Chunk = IteratorResult<Buffer | undefined, Buffer>;

/**
 * Sends a response while it is serialized. Each chunk waits until the previous one is written, so that slow clients
 * use little memory. A response of one chunk gets a `Content-Length`.
 */
export async function streamResponse(
  reply: FastifyReply,
  slices: TimeSlices,
  chunks: ResponseChunks,
): Promise<void> {
  const { raw } = reply;
  let isClosed = false;
  raw.once('close', () => (isClosed = true));
  const next = (): Promise<Chunk | undefined> => slices.run(nextChunk(chunks, () => isClosed));
  let chunk = await next();
  // The client disconnected, or the timeout has responded.
  if (chunk === undefined || reply.sent) return;
  if (chunk.done === true) {
    await reply.send(chunk.value);
    return;
  }
  reply.hijack();
  try {
    for (const [name, value] of Object.entries(reply.getHeaders()))
      if (value !== undefined) raw.setHeader(name, value);
    raw.writeHead(reply.statusCode);
    let bytes = 0;
    while (chunk !== undefined) {
      bytes += chunk.value?.length ?? 0;
      // The headers are already sent; the response size metric reads this value.
      void reply.header('content-length', bytes);
      if (chunk.done === true) {
        raw.end(chunk.value);
        return;
      }
      if (chunk.value !== undefined) await write(raw, chunk.value);
      chunk = await next();
    }
  } catch (error) {
    // The client must not mistake a partial list for a complete one.
    raw.destroy();
    throw error;
  }
}

/** Runs until there is a chunk to send. Returns undefined if the client has disconnected. */
function* nextChunk(chunks: ResponseChunks, isClosed: () => boolean): Steps<Chunk | undefined> {
  while (!isClosed()) {
    const step = chunks.next();
    if (step.done === true || step.value !== undefined) return step;
    yield;
  }
  return undefined;
}

/** Resolves when the memory of `chunk` may be used again, or when the connection has ended. */
function write(raw: ServerResponse, chunk: Buffer): Promise<void> {
  return new Promise((resolve) => {
    // HTTP/2 may still use the buffer after the write callback.
    const buffer = raw instanceof ServerResponse ? chunk : Buffer.from(chunk);
    raw.write(buffer, () => resolve());
  });
}
