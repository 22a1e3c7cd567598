import { randomInt } from 'node:crypto';
import { createServer } from 'node:net';

/**
 * Below the ephemeral port range, where the system could assign the port to another socket before it is used. Concurrent
 * test runs need separate ranges, such as `TOCSIN_TEST_PORTS=10100-21000`.
 */
const [LOWEST, HIGHEST] = parseRange(process.env['TOCSIN_TEST_PORTS'] ?? '10100-32000');
/** Each Jest worker has a separate part of the range, because it cannot see the ports that the others have assigned. */
const PARTS = 8;
const PART_SIZE = Math.floor((HIGHEST - LOWEST) / PARTS);
const FIRST = LOWEST + (Number(process.env['JEST_WORKER_ID'] ?? 0) % PARTS) * PART_SIZE;
const TRIES = 50;
/** A port stays free until its server has started, so a concurrent test could get it too. */
const assigned = new Set<number>();

/** A TCP port on 127.0.0.1 that was just free. Only another process could take it in the meantime. */
export async function freePort(): Promise<number> {
  for (let tries = 0; tries < TRIES; tries++) {
    const port = FIRST + randomInt(PART_SIZE);
    if (assigned.has(port)) continue;
    assigned.add(port);
    if (await isFree(port)) return port;
  }
  throw new Error(`no free port in ${TRIES} tries between ${FIRST} and ${FIRST + PART_SIZE}`);
}

function parseRange(text: string): readonly [number, number] {
  const [, lowest, highest] = /^(\d+)-(\d+)$/.exec(text) ?? [];
  if (!(Number(lowest) < Number(highest)))
    throw new Error(`invalid TOCSIN_TEST_PORTS "${text}": expected a range such as 10100-21000`);
  return [Number(lowest), Number(highest)];
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const probe = createServer();
    probe.once('error', () => resolve(false));
    probe.listen(port, '127.0.0.1', () => probe.close(() => resolve(true)));
  });
}
