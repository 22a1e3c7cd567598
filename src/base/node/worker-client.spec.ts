import { afterEach, expect, it } from '@jest/globals';
import { stackOf } from '../errors.ts';
import { WorkerClient } from './worker-client.ts';

const SOURCE = `
  import { postNotice, serveRequests } from '${new URL('./worker-server.ts', import.meta.url).href}';
  let count = 0;
  serveRequests({
    handle: (request) => {
      if (request === 'throw') throw new Error('invalid request');
      if (request === 'bug') return request.missing.length;
      if (request === 'crash') return new Promise(() => setImmediate(function crash() { throw new Error('crash'); }));
      if (request === 'exit') process.exit(1);
      if (request === 'hang') return new Promise(() => {});
      return request + ++count;
    },
    close: () => postNotice('closed'),
  });`;

const notices: string[] = [];
const client = new WorkerClient<string, string, string>({
  name: 'test',
  url: new URL(`data:text/javascript,${encodeURIComponent(SOURCE)}`),
  onNotice: (notice) => notices.push(notice),
});

afterEach(() => client.terminate());

it('rejects only the call whose handler throws', async () => {
  const results = await Promise.allSettled(['a', 'throw', 'b'].map((each) => client.call(each)));
  expect(results).toMatchObject([
    { value: 'a1' },
    { reason: { message: 'invalid request' } },
    { value: 'b2' },
  ]);
});

it('rejects pending calls when the thread exits, then starts a new thread', async () => {
  await client.call('a');
  const results = await Promise.allSettled([client.call('hang'), client.call('exit')]);
  const rejected = { reason: { message: 'test worker thread exited' } };
  expect(results).toMatchObject([rejected, rejected]);
  expect(await client.call('b')).toBe('b1');
});

it('passes on the stack trace of a bug or a crash, but not of an expected failure', async () => {
  expect(await client.call('throw').catch(stackOf)).toBeUndefined();
  expect(await client.call('bug').catch(stackOf)).toMatch(/^TypeError\n +at Object\.handle /);
  expect(await client.call('crash').catch(stackOf)).toMatch(/^Error\n +at Immediate\.crash /);
});

it('matches responses to calls that complete out of order', async () => {
  const hanging = client.call('hang').catch(() => 'rejected');
  expect(await client.call('a')).toBe('a1');
  await client.terminate();
  expect(await hanging).toBe('rejected');
});

it('handles queued requests and cleans up before closing', async () => {
  const queued = [client.call('a'), client.call('b')];
  await client.close();
  expect(await Promise.all(queued)).toEqual(['a1', 'b2']);
  expect(notices).toEqual(['closed']);
});
