import { Socket } from 'node:net';
import { describe, expect, it } from '@jest/globals';
import { sleep } from '../../../base/clock.ts';
import { messageOf } from '../../../base/errors.ts';
import { ManualClock } from '../../../base/testing/manual-clock.ts';
import { dial } from './dial.ts';

/** Fake sockets that the test connects or fails manually. */
class Fixture {
  readonly clock = new ManualClock();
  readonly controller = new AbortController();
  readonly sockets = new Map<string, Socket>();
  lookup = Promise.resolve();
  readonly #addresses: readonly string[];

  constructor(...addresses: readonly string[]) {
    this.#addresses = addresses;
  }

  /** Resolves with the socket or the error message. */
  dial(): Promise<unknown> {
    const deps = {
      clock: this.clock,
      resolver: { addresses: () => this.lookup.then(() => this.#addresses) },
      connect: (address: string) => {
        const socket = new Socket();
        this.sockets.set(address, socket);
        return socket;
      },
    };
    const target = { host: 'a.example', port: 1, timeoutMs: 10_000 };
    return dial(target, deps, this.controller.signal).catch(messageOf);
  }

  get tried(): readonly string[] {
    return [...this.sockets.keys()];
  }
}

describe('dialing a host with several addresses', () => {
  it('uses a slow first address if the others do not respond', async () => {
    const fixture = new Fixture('10.0.0.1', 'fd00::1');
    const outcome = fixture.dial();
    await fixture.clock.advance(299);
    expect(fixture.tried).toEqual(['10.0.0.1']);
    await fixture.clock.advance(5000);
    expect(fixture.tried).toEqual(['10.0.0.1', 'fd00::1']);
    const first = fixture.sockets.get('10.0.0.1');
    first?.emit('connect');
    expect(await outcome).toBe(first);
    expect(first?.destroyed).toBe(false);
    expect(fixture.sockets.get('fd00::1')?.destroyed).toBe(true);
    expect(fixture.clock.pendingCount).toBe(0);
  });

  it('alternates address families, immediately after a refused connection', async () => {
    const fixture = new Fixture('fd00::1', 'fd00::2', '10.0.0.1', '10.0.0.2');
    const outcome = fixture.dial();
    for (const address of ['fd00::1', '10.0.0.1', 'fd00::2', '10.0.0.2']) {
      await fixture.clock.advance(0);
      expect(fixture.tried.at(-1)).toBe(address);
      fixture.sockets.get(address)?.emit('error', new Error(`no ${address}`));
    }
    expect(await outcome).toBe('no fd00::1; no 10.0.0.1; no fd00::2; no 10.0.0.2');
  });

  it('starts its timeout after the DNS lookup', async () => {
    const fixture = new Fixture('10.0.0.1');
    fixture.lookup = sleep(fixture.clock, 20_000, fixture.controller.signal);
    const outcome = fixture.dial();
    await fixture.clock.advance(29_000);
    const socket = fixture.sockets.get('10.0.0.1');
    socket?.emit('connect');
    expect(await outcome).toBe(socket);
  });

  it('stops on timeout and on abort', async () => {
    const late = new Fixture('10.0.0.1', '10.0.0.2');
    const outcome = late.dial();
    await late.clock.advance(10_000);
    expect(await outcome).toBe('connection timeout after 10s');
    expect([...late.sockets.values()].every(({ destroyed }) => destroyed)).toBe(true);

    const aborted = new Fixture('10.0.0.1');
    const other = aborted.dial();
    await aborted.clock.advance(0);
    aborted.controller.abort(new Error('enough'));
    expect(await other).toBe('enough');
    expect(aborted.sockets.get('10.0.0.1')?.destroyed).toBe(true);
  });
});
