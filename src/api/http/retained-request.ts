import { finished } from 'node:stream';
import type { ExecutionContext } from '@nestjs/common';
import type { FastifyReply, FastifyRequest } from 'fastify';

/**
 * Keeps the objects of one finished post alive, without their content. Otherwise a collection between two requests frees
 * their hidden classes, and V8 discards the optimized code of Node.js, Fastify and NestJS that handles them.
 */
export class RetainedRequest {
  #context: ExecutionContext | undefined;

  /** Retains the first post of alerts whose URL has no query, which could hold a token. */
  offer(context: ExecutionContext): void {
    if (this.#context !== undefined) return;
    const http = context.switchToHttp();
    const { raw, url } = http.getRequest<FastifyRequest>();
    const isPlainPost =
      raw.method === 'POST' && url.endsWith('/api/v2/alerts') && !url.includes('?');
    // An HTTP/2 stream has copies of the headers.
    if (!isPlainPost || raw.httpVersionMajor !== 1) return;
    this.#context = context;
    // `deferBodyParsing` releases the body.
    finished(http.getResponse<FastifyReply>().raw, () => {
      raw.rawHeaders.fill('');
      for (const name of Object.keys(raw.headers)) raw.headers[name] = '';
    });
  }
}
