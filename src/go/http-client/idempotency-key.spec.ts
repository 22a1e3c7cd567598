import { afterEach, describe, expect, it } from '@jest/globals';
import { aSender, post } from '../../receivers/testing/senders.ts';
import { type Responder, startServer } from '../../receivers/testing/test-server.ts';
import { Opened } from '../../receivers/testing/using.ts';

const opened = new Opened();
afterEach(() => opened.closeAll());

const KEY = '0123456789abcdef0123456789abcdef';

/** Sends one request with a key. Returns the final status and the keys that the server saw. */
async function send(respond: Responder): Promise<{ status: number; keys: unknown[] }> {
  const server = opened.add(await startServer({ protocol: 'plain HTTP', respond }));
  const body = () => ({ bytes: Buffer.from('{}'), headers: { 'Idempotency-Key': KEY } });
  const { status } = await opened.add(aSender()).send(post(server.origin, { body }));
  expect(new Set(server.received.map((each) => each.body))).toEqual(new Set(['{}']));
  return { status, keys: server.received.map(({ headers }) => headers['idempotency-key']) };
}

describe('an idempotency key', () => {
  it('changes at each redirect, in the same way for every attempt', async () => {
    const respond: Responder = ({ url }, response) =>
      response.writeHead(url === '/xx' ? 200 : 307, { location: `${url}x` }).end();
    const { keys } = await send(respond);
    expect(new Set(keys).size).toBe(3);
    expect(keys[2]).toMatch(/^[0-9a-f]{32}$/);
    expect((await send(respond)).keys).toEqual(keys);
  });

  it.each<[number, string, number, string, number]>([
    [500, 'invalid idempotency key: invalid length: 32 != 36', 200, '', 200],
    [422, 'Idempotency-Key must be a UUID', 503, 'maintenance', 503],
    [500, 'error in idempotency.js', 400, 'missing Idempotency-Key', 500],
  ])(
    'is omitted after %i %j; %i %j then results in %i',
    async (status, text, nextStatus, nextText, result) => {
      const outcome = await send(({ headers }, response) =>
        'idempotency-key' in headers
          ? response.writeHead(status).end(text)
          : response.writeHead(nextStatus).end(nextText),
      );
      expect(outcome).toEqual({ status: result, keys: [KEY, undefined] });
    },
  );

  it.each([
    [200, 'idempotent replay'],
    [400, 'invalid JSON'],
    [409, 'a request with this idempotency key is in progress'],
  ])('causes no second request after %i %j', async (status, text) => {
    const outcome = await send((_request, response) => response.writeHead(status).end(text));
    expect(outcome).toEqual({ status, keys: [KEY] });
  });
});
