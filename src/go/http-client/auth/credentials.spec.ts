import { afterEach, describe, expect, it } from '@jest/globals';
import { Secret } from '../../../base/secret.ts';
import { aSender, post } from '../../../receivers/testing/senders.ts';
import { startServer, type TestServer } from '../../../receivers/testing/test-server.ts';
import { Opened } from '../../../receivers/testing/using.ts';
import type { HttpConfig } from '../config/schema.ts';

const opened = new Opened();
afterEach(() => opened.closeAll());

async function startTestServer(): Promise<TestServer> {
  return opened.add(await startServer());
}

function basic(text: string): string {
  return `Basic ${Buffer.from(text).toString('base64')}`;
}

const files: Record<string, string> = {
  '/user': 'ada\n',
  '/password': '  lovelace\n',
  '/token': 'tok\n',
};
function readText(path: string): Promise<string> {
  return Promise.resolve(files[path] ?? '');
}

describe('credentials', () => {
  it.each<[string, Partial<HttpConfig>, string | undefined]>([
    ['none', {}, undefined],
    [
      'name and password',
      { basicAuth: { username: 'ü', password: new Secret('p:w') } },
      basic('ü:p:w'),
    ],
    ['a name alone', { basicAuth: { username: 'u' } }, basic('u:')],
    [
      'both from files',
      { basicAuth: { username: '', usernameFile: '/user', passwordFile: '/password' } },
      basic('ada:lovelace'),
    ],
    ['a token', { authorization: { type: 'Bearer', credentials: new Secret('t') } }, 'Bearer t'],
    [
      'a token of another type',
      { authorization: { type: 'GenieKey', credentials: new Secret('t') } },
      'GenieKey t',
    ],
    [
      'a token from a file',
      { authorization: { type: 'Bearer', credentialsFile: '/token' } },
      'Bearer tok',
    ],
  ])('from %s are sent correctly', async (_name, config, expected) => {
    const server = await startTestServer();
    await opened.add(aSender(config, { readText })).send(post(server.origin));
    expect(server.received[0]?.headers.authorization).toBe(expected);
  });

  it('in the URL take precedence over configured ones', async () => {
    const server = await startTestServer();
    const sender = opened.add(
      aSender({ authorization: { type: 'Bearer', credentials: new Secret('t') } }),
    );
    await sender.send(post(`https://us%40er:p%3Aw@localhost:${server.port}/`));
    expect(server.received[0]?.headers.authorization).toBe(basic('us@er:p:w'));
  });

  it('set on the request take precedence over all others', async () => {
    const server = await startTestServer();
    const sender = opened.add(aSender({ basicAuth: { username: 'u' } }));
    await sender.send(
      post(`https://x:y@localhost:${server.port}/`, { headers: { authorization: 'Own 1' } }),
    );
    expect(server.received[0]?.headers.authorization).toBe('Own 1');
  });

  it('from a file follow changes to the file', async () => {
    const server = await startTestServer();
    let token = 'one';
    const config = { authorization: { type: 'Bearer', credentialsFile: '/token' } };
    const sender = opened.add(aSender(config, { readText: () => Promise.resolve(token) }));
    await sender.send(post(server.origin));
    token = 'two';
    await sender.send(post(server.origin));
    expect(server.received.map(({ headers }) => headers.authorization)).toEqual([
      'Bearer one',
      'Bearer two',
    ]);
  });

  it('from a file are read once for concurrent requests', async () => {
    const server = await startTestServer();
    let reads = 0;
    const config = { authorization: { type: 'Bearer', credentialsFile: '/token' } };
    const counted = (): Promise<string> => Promise.resolve(`t${++reads}`);
    const sender = opened.add(aSender(config, { readText: counted }));
    await Promise.all(Array.from({ length: 30 }, () => sender.send(post(server.origin))));
    expect(reads).toBe(1);
  });

  it('from an unreadable file fail the request and name the file', async () => {
    const config = { authorization: { type: 'Bearer', credentialsFile: '/gone' } };
    const sender = opened.add(
      aSender(config, { readText: () => Promise.reject(new Error('ENOENT')) }),
    );
    await expect(sender.send(post('http://127.0.0.1:9/'))).rejects.toThrow(
      'Post "<redacted>": unable to read file /gone: ENOENT',
    );
  });

  it('are redacted from responses', async () => {
    const server = await startTestServer();
    const sender = opened.add(
      aSender({ basicAuth: { username: 'u', passwordFile: '/password' } }, { readText }),
    );
    await sender.send(post(server.origin));
    const text = `you sent ${String(server.received[0]?.headers.authorization)} with lovelace`;
    expect(sender.redact(text)).toBe('you sent <secret> with <secret>');
  });
});
