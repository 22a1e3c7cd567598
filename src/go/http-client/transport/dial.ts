import { connect, isIP, type Socket } from 'node:net';
import type { Clock, Timer } from '../../../base/clock.ts';
import type { Resolver } from '../../dns/resolver.ts';
import { withTimeout } from '../../../base/timeout.ts';

/** Delay before the next address is tried in parallel. Same as in Go. */
const FALLBACK_DELAY_MS = 300;
/** Go's TCP keepalive. With Node's, ten seconds of packet loss would end a connection that awaits a response. */
const KEEP_ALIVE = { idleMs: 15_000, intervalMs: 15_000, probes: 9 };

export interface DialTarget {
  readonly host: string;
  readonly port: number;
  /** Starts after the DNS lookup, which has the timeouts of resolv.conf. */
  readonly timeoutMs: number;
}

export interface DialDeps {
  readonly clock: Clock;
  readonly resolver: Resolver;
  readonly connect?: (address: string, port: number) => Socket;
}

/**
 * Connects to whichever address of the host responds first. Unlike Node's `autoSelectFamily`, it does not abandon an
 * attempt after 500 ms, which would always fail on a slow link. Rejects immediately when `signal` aborts.
 */
export async function dial(
  { host, port, timeoutMs }: DialTarget,
  { clock, resolver, connect: open = opened }: DialDeps,
  signal: AbortSignal,
): Promise<Socket> {
  const addresses = await resolver.addresses(host, signal);
  signal.throwIfAborted();
  return withTimeout(
    clock,
    timeoutMs,
    `connection timeout after ${timeoutMs / 1000}s`,
    signal,
    (limited) =>
      firstConnected(
        interleaveFamilies(addresses),
        (address) => open(address, port),
        clock,
        limited,
      ),
  );
}

function firstConnected(
  untried: string[],
  open: (address: string) => Socket,
  clock: Clock,
  signal: AbortSignal,
): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const connecting = new Set<Socket>();
    const errors: Error[] = [];
    let fallbackTimer: Timer | undefined;
    const finish = (): void => {
      fallbackTimer?.cancel();
      signal.removeEventListener('abort', abort);
      for (const socket of connecting) socket.destroy();
      connecting.clear();
    };
    const abort = (): void => {
      finish();
      reject(signal.reason as Error);
    };
    const next = (): void => {
      fallbackTimer?.cancel();
      const address = untried.shift();
      if (address === undefined) {
        if (connecting.size > 0) return;
        finish();
        reject(combineErrors(errors));
        return;
      }
      fallbackTimer = clock.after(FALLBACK_DELAY_MS, next);
      const socket = open(address);
      connecting.add(socket);
      const onError = (error: Error): void => {
        if (!connecting.delete(socket)) return;
        errors.push(error);
        next();
      };
      socket.on('error', onError).on('error', ignoreError);
      socket.once('connect', () => {
        // The listener would retain this whole attempt for the life of the connection.
        socket.off('error', onError);
        connecting.delete(socket);
        finish();
        resolve(socket);
      });
    };
    signal.addEventListener('abort', abort);
    next();
  });
}

function ignoreError(): void {
  // An error on a socket that has no owner yet must not crash the process.
}

function opened(host: string, port: number): Socket {
  const { idleMs, intervalMs, probes } = KEEP_ALIVE;
  return connect({ host, port, noDelay: true }).setKeepAlive(true, idleMs, intervalMs, probes);
}

/** Alternates address families, so that an unreachable family costs only one delay (RFC 8305). */
function interleaveFamilies(addresses: readonly string[]): string[] {
  const isPreferred = (address: string): boolean => isIP(address) === isIP(addresses[0] ?? '');
  const preferred = addresses.filter(isPreferred);
  const others = addresses.filter((each) => !isPreferred(each));
  return addresses.flatMap((_, i) => [preferred[i] ?? [], others[i] ?? []].flat());
}

/** The first address's error, with the messages of all addresses. */
function combineErrors(errors: readonly Error[]): Error {
  const [first = new Error('no address')] = errors;
  if (errors.length < 2) return first;
  const { code } = first as NodeJS.ErrnoException;
  return Object.assign(new Error(errors.map(({ message }) => message).join('; ')), { code });
}
