import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { reportResult } from '../support/namespaces.ts';
import { AcceleratedServer, type Configuration } from './accelerated-server.ts';
import { Pager } from './pager.ts';
import { databaseStores, type Stores, volumeStores } from './stores.ts';

/** The heap limit in a container of 256 MiB. */
const HEAP_MIB = 128;

interface TrialOptions {
  readonly dist: string;
  readonly flags: readonly string[];
  readonly hasDatabase: boolean;
  readonly configure: (pager: Pager) => Configuration;
}

/** The main function of a script for `runIsolated`. Starts a server with a small heap and volume, and reports what `run` returns. */
export function runTrial(
  { dist, flags, hasDatabase, configure }: TrialOptions,
  run: (server: AcceleratedServer, stores: Stores, pager: Pager) => Promise<unknown>,
): Promise<void> {
  return reportResult(async () => {
    const directory = mkdtempSync(join(tmpdir(), 'tocsin-endurance-'));
    const stores = hasDatabase ? await databaseStores(directory) : volumeStores(directory);
    const pager = await Pager.start();
    const options = { dist, directory, heapMib: HEAP_MIB, flags: [...stores.flags, ...flags] };
    const server = await AcceleratedServer.start(options, configure(pager));
    try {
      await server.settle();
      return await run(server, stores, pager);
    } finally {
      server.program.signal('SIGKILL');
      await server.program.stop();
      await stores.close();
      rmSync(directory, { recursive: true });
    }
  });
}
