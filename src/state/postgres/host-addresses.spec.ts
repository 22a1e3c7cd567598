import { beforeEach, expect, it } from '@jest/globals';
import { sleep } from '../../base/clock.ts';
import { DnsError } from '../../go/dns/resolver.ts';
import { messageOf } from '../../base/errors.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { HostAddresses } from './host-addresses.ts';

let clock: ManualClock;
let addresses: HostAddresses;
let next: { readonly answer: string | DnsError; readonly delayMs: number };

beforeEach(() => {
  clock = new ManualClock();
  const resolve = async (_host: string, signal: AbortSignal): Promise<string[]> => {
    const { answer, delayMs } = next;
    await sleep(clock, delayMs, signal);
    if (answer instanceof DnsError) throw answer;
    return [answer];
  };
  addresses = new HostAddresses({ addresses: resolve }, clock);
});

/** The result for a connection with a timeout of two seconds, and how long it waited. */
async function connect(answer: string | DnsError, delayMs: number): Promise<string> {
  next = { answer, delayMs };
  const startMs = clock.monotonic();
  const result = addresses
    .of('db', 2000)
    .then(String, messageOf)
    .then((text) => `${text} after ${clock.monotonic() - startMs}`);
  await clock.advance(60_000);
  return result;
}

const SERVFAIL = new DnsError('EAI_AGAIN', 'db', 'SERVFAIL');

it('waits longer for the first lookup of a host, and later uses the last known address instead', async () => {
  expect(await connect('10.0.0.1', 5100)).toBe('10.0.0.1 after 5100');
  expect(await connect('10.0.0.2', 20_000)).toBe('10.0.0.1 after 2000');
  expect(await connect(SERVFAIL, 0)).toBe('10.0.0.2 after 0');
  expect(await connect('10.0.0.3', 100)).toBe('10.0.0.3 after 100');
});

it('does not hold up startup for a very slow lookup', async () => {
  expect(await connect('10.0.0.1', 40_000)).toBe('DNS lookup of db: timeout after 7000');
  expect(await connect('10.0.0.1', 40_000)).toBe('10.0.0.1 after 2000');
});

it('connects with the result of a slow lookup that followed a failed one', async () => {
  expect(await connect(SERVFAIL, 0)).toBe('DNS lookup of db: SERVFAIL after 0');
  expect(await connect('10.0.0.1', 20_000)).toBe('DNS lookup of db: timeout after 2000');
  expect(await connect('10.0.0.1', 20_000)).toBe('10.0.0.1 after 2000');
});

it('does not use the last address of a name that no longer exists', async () => {
  await connect('10.0.0.1', 0);
  const removed = new DnsError('ENOTFOUND', 'db', 'no such host');
  expect(await connect(removed, 0)).toBe('DNS lookup of db: no such host after 0');
});
