import { fileURLToPath } from 'node:url';
import {
  disablePretenuring,
  enableStartupGc,
  withoutLowMemoryFlags,
} from './base/node/collector.ts';
import { type CompiledFile, runCompiled, type WithFlags } from './base/node/compiled-file.ts';
import { processEnvironment } from './base/node/runtime.ts';
import type * as Server from './server-bundle.ts';

/** The path of the server bundle, relative to the main file. Defined by scripts/bundle.ts only. */
declare const TOCSIN_SERVER: string | undefined;

/** Loads `tocsin serve`, from V8's code cache where possible. `mainUrl` is the URL of the main file. */
export async function loadServer(
  mainUrl: string,
): Promise<ReturnType<typeof Server.serverCommand>> {
  if (typeof TOCSIN_SERVER === 'undefined')
    return (await import('./server-bundle.ts')).serverCommand();
  enableStartupGc();
  const { exports, saveCache } = runBundle(TOCSIN_SERVER, mainUrl, withoutLowMemoryFlags);
  // The same variable disables Node.js's own cache.
  const isWanted = processEnvironment()['NODE_DISABLE_COMPILE_CACHE'] === undefined;
  return (exports as typeof Server).serverCommand(isWanted ? saveCache : undefined);
}

/** For commands that run a virtual server. Never saves the code cache, which must hold the code of a server's startup. */
export async function loadServerBundle(mainUrl: string): Promise<typeof Server> {
  if (typeof TOCSIN_SERVER === 'undefined') return import('./server-bundle.ts');
  const { exports } = runBundle(TOCSIN_SERVER, mainUrl);
  // After loading, because V8 rejects a code cache that was made with other flags.
  disablePretenuring();
  return exports as typeof Server;
}

function runBundle(file: string, mainUrl: string, withCacheFlags?: WithFlags): CompiledFile {
  const pathTo = (name: string): string => fileURLToPath(new URL(name, mainUrl));
  return runCompiled(pathTo(file), pathTo('.compile-cache'), withCacheFlags);
}
