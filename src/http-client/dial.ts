import { lookup } from 'node:dns/promises';
import { connect, type Socket } from 'node:net';
import type { Clock, Timer } from '../base/clock.ts';
import { orAborted, withTimeout } from './timeout.ts';

/** Delay before the next address is tried in parallel. Same as in Go. */
const FALLBACK_DELAY_MS = 300;
/** Idle time before TCP keepalive probes start. */
const KEEP_ALIVE_MS = 15_000;

export interface DialTarget {
  readonly host: string;
  readonly port: number;
  readonly timeoutMs: number;
}

interface HostAddress {
  readonly address: string;
  readonly family: number;
}

export interface DialDeps {
  readonly clock: Clock;
  /** Resolves a host, preferred address first. Defaults to the system resolver. */
  readonly addresses?: (host: string) => Promise<readonly HostAddress[]>;
  readonly connect?: (address: string, port: number) => Socket;
}

/**
 * Connects to whichever address of the host responds first. Unlike Node's `autoSelectFamily`, it does not abandon an
 * attempt after 500 ms, which would always fail on a slow link. Rejects immediately when `signal` aborts.
 */
export function dial(
  { host, port, timeoutMs }: DialTarget,
  { clock, addresses = resolved, connect: open = opened }: DialDeps,
  signal: AbortSignal,
): Promise<Socket> {
  const timeoutMessage = `connection timeout after ${timeoutMs / 1000}s`;
  return withTimeout(clock, timeoutMs, timeoutMessage, signal, async (limited) => {
    const found = interleaveFamilies(await orAborted(addresses(host), limited));
    return firstConnected(found, (address) => open(address, port), clock, limited);
  });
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
      // Never removed: an error on a socket that has no owner yet must not crash the process.
      socket.on('error', (error) => {
        if (!connecting.delete(socket)) return;
        errors.push(error);
        next();
      });
      socket.once('connect', () => {
        connecting.delete(socket);
        finish();
        resolve(socket);
      });
    };
    signal.addEventListener('abort', abort);
    next();
  });
}

function resolved(host: string): Promise<readonly HostAddress[]> {
  return lookup(host, { all: true });
}

function opened(host: string, port: number): Socket {
  const keepAliveInitialDelay = KEEP_ALIVE_MS;
  return connect({ host, port, noDelay: true, keepAlive: true, keepAliveInitialDelay });
}

/** Alternates address families, so that an unreachable family costs only one delay (RFC 8305). */
function interleaveFamilies(found: readonly HostAddress[]): string[] {
  const isPreferred = ({ family }: HostAddress): boolean => family === found[0]?.family;
  const preferred = found.filter(isPreferred);
  const others = found.filter((each) => !isPreferred(each));
  return found.flatMap((_, i) =>
    [preferred[i], others[i]].flatMap((each) => (each === undefined ? [] : [each.address])),
  );
}

/** The first address's error, with the messages of all addresses. */
function combineErrors(errors: readonly Error[]): Error {
  const [first = new Error('no address')] = errors;
  if (errors.length < 2) return first;
  const { code } = first as NodeJS.ErrnoException;
  return Object.assign(new Error(errors.map(({ message }) => message).join('; ')), { code });
}
