import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { NodeClock } from '../base/node/node-clock.ts';
import { MemoryLogger } from '../base/testing/memory-logger.ts';
import { storedOf, SharedStore } from './shared/testing/shared-store.ts';
import { SharedState } from './shared/shared-state.ts';
import { MemoryConnection, MemoryDatabase } from './shared/testing/memory-database.ts';
import { openTestState, takeAll } from './testing/open-test-state.ts';
import { storeContract } from './testing/store-contract.ts';

storeContract('SQLite', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'tocsin-state-'));
  return {
    open: async () => {
      const { opening, store } = await openTestState(directory);
      return { store, kept: takeAll(opening) };
    },
    drop: () => rm(directory, { recursive: true }),
  };
});

storeContract('the simulated database', () => {
  const clock = new NodeClock();
  const database = new MemoryDatabase(clock);
  let replicas = 0;
  return Promise.resolve({
    open: async () => {
      const state = new SharedState({
        database: new MemoryConnection(database, {
          clock,
          delayMs: () => 0,
          refusal: () => undefined,
        }),
        replica: { name: `r${replicas++}`, address: 'http://r' },
        clock,
        chance: () => 0,
        logger: new MemoryLogger(),
      });
      return { kept: storedOf(await state.load()), store: new SharedStore(state) };
    },
    drop: () => Promise.resolve(),
  });
});
