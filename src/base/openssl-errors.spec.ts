import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { connect, createSecureContext } from 'node:tls';
import { expect, it } from '@jest/globals';
import { messageOf } from './errors.ts';

it('explains a TLS connection to a plain-text port', async () => {
  const server = createServer((socket) => socket.resume().end('220 mail.example.org\r\n'));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const client = connect((server.address() as AddressInfo).port, '127.0.0.1');
  const errors: unknown[] = await once(client, 'error');
  server.close();
  expect(errors.map(messageOf)).toEqual([
    'wrong version number (the port does not expect TLS; check the port, and the URL scheme or TLS settings)',
  ]);
});

it('explains a certificate that is not in PEM format', async () => {
  const load = async (): Promise<unknown> => createSecureContext({ cert: 'junk' });
  expect(await load().catch(messageOf)).toBe(
    'no start line (expected PEM format, which starts with "-----BEGIN")',
  );
});

it('keeps an OpenSSL error that has no known remedy', () => {
  const message = 'error:1E08010C:DECODER routines::unsupported';
  expect(messageOf(new Error(message))).toBe(message);
});
