import { eventually } from '../support/eventually.ts';
import { freePort } from '../support/ports.ts';
import type { BenchServer, Timing } from './bench-server.ts';
import { type StageContext, withServer } from './stages.ts';

/** A fifth of the default, which would only make each round longer. */
export const PEER_TIMEOUT_MS = 3000;

/** Runs `use` once `count` replicas have formed a gossip cluster. A single server has no cluster. */
export async function withReplicas<T>(
  context: StageContext,
  timing: Timing,
  count: number,
  use: (servers: readonly BenchServer[]) => Promise<T>,
): Promise<T> {
  if (count === 1) return withServer(context, timing, (server) => use([server]));
  const ports = await Promise.all(Array.from({ length: count }, freePort));
  const addresses = ports.map((port) => `127.0.0.1:${port}`);
  const flags = [
    `--cluster.peer-timeout=${PEER_TIMEOUT_MS}ms`,
    ...addresses.map((address) => `--cluster.peer=${address}`),
  ];
  const startRemaining = async (started: readonly BenchServer[]): Promise<T> => {
    const clusterAddress = addresses[started.length];
    if (clusterAddress !== undefined)
      return withServer(context, { ...timing, flags, clusterAddress }, (server) =>
        startRemaining([...started, server]),
      );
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
