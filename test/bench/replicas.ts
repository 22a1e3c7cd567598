import { eventually } from '../support/eventually.ts';
import { freePort } from '../support/ports.ts';
import type { BenchServer, Timing } from './bench-server.ts';
import { type StageContext, withServer } from './stages.ts';

/** A fifth of the default, which would only make each round longer. */
export const PEER_TIMEOUT_MS = 3000;

/** Runs `use` once one replica per entry of `timings` has joined a gossip cluster. A single server has no cluster. */
export async function withReplicas<T>(
  context: StageContext,
  timings: readonly Timing[],
  use: (servers: readonly BenchServer[]) => Promise<T>,
): Promise<T> {
  const count = timings.length;
  const ports = await Promise.all(timings.map(() => freePort()));
  const addresses = ports.map((port) => `127.0.0.1:${port}`);
  const flags = [
    `--cluster.peer-timeout=${PEER_TIMEOUT_MS}ms`,
    ...addresses.map((address) => `--cluster.peer=${address}`),
  ];
  const startRemaining = async (started: readonly BenchServer[]): Promise<T> => {
    const timing = timings[started.length];
    const cluster = count > 1 && { flags, clusterAddress: addresses[started.length] ?? '' };
    if (timing !== undefined)
      return withServer(context, { ...timing, ...cluster }, (server) =>
        startRemaining([...started, server]),
      );
    if (count === 1) return use(started);
    for (const server of started)
      await eventually(() => hasJoined(server, count), 'a settled cluster', 60_000);
    return use(started);
  };
  return startRemaining([]);
}

async function hasJoined(server: BenchServer, count: number): Promise<boolean> {
  const { body } = await server.get('/api/v2/status');
  const { cluster } = JSON.parse(body.toString()) as {
    cluster: { status: string; peers: unknown[] };
  };
  return cluster.status === 'ready' && cluster.peers.length === count;
}
