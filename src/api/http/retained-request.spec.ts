import { finished } from 'node:stream/promises';
import { expect, it } from '@jest/globals';
import type { ExecutionContext } from '@nestjs/common';
import { fastify } from 'fastify';
import { stub } from '../../base/testing/stub.ts';
import { RetainedRequest } from './retained-request.ts';

it('erases the headers of the first post of alerts without a query, after its response', async () => {
  await using server = fastify();
  const retained = new RetainedRequest();
  const results: Promise<{ before: unknown; hasSecret: boolean }>[] = [];
  server.post('/*', (request, reply) => {
    const http = { getRequest: () => request, getResponse: () => reply };
    retained.offer(stub<ExecutionContext>({ switchToHttp: () => http }));
    const before = request.headers.authorization;
    const hasSecret = (): boolean =>
      JSON.stringify([request.headers, request.raw.rawHeaders]).includes('secret');
    results.push(finished(reply.raw).then(() => ({ before, hasSecret: hasSecret() })));
    return '';
  });
  const origin = await server.listen({ host: '127.0.0.1', port: 0 });

  for (const path of ['silences', 'alerts?token=secret', 'alerts', 'alerts']) {
    const headers = { authorization: 'Bearer secret' };
    await (await fetch(`${origin}/api/v2/${path}`, { method: 'POST', headers })).text();
  }

  expect(await Promise.all(results)).toEqual(
    [true, true, false, true].map((hasSecret) => ({ before: 'Bearer secret', hasSecret })),
  );
});
