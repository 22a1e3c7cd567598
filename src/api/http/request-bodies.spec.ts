import { expect, it } from '@jest/globals';
import { fastify, type FastifyRequest } from 'fastify';
import { EXT_BODY } from './body-limits.ts';
import type { EndpointOptions } from './endpoint.ts';
import { deferBodyParsing } from './request-bodies.ts';

it.each(['POST', 'PUT', 'PATCH'])(
  'a %s route without body limits cannot be registered',
  (method) => {
    const server = fastify();
    deferBodyParsing(server);
    const register = (url: string, endpoint: EndpointOptions): unknown =>
      server.route({ method, url, config: { endpoint }, handler: () => '' });
    expect(() =>
      register('/am/api/v2/alerts', { summary: '', role: 'admin' as const, bodyLimits: EXT_BODY }),
    ).not.toThrow();
    expect(() => register('/am/api/v2/new', { summary: '', role: 'admin' as const })).toThrow(
      '/api/v2/new accepts a body but declares no bodyLimits',
    );
  },
);

it('a request releases its body once it has a response', async () => {
  const server = fastify();
  deferBodyParsing(server);
  const requests: FastifyRequest[] = [];
  const endpoint = { summary: '', role: 'admin' as const, bodyLimits: EXT_BODY };
  server.post('/', { config: { endpoint } }, (request) => {
    request.body = '[]';
    requests.push(request);
    return '';
  });
  await server.inject({ method: 'POST', url: '/' });
  expect(requests.map(({ body }) => body)).toEqual([undefined]);
});
