import { accessSync, constants, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { Script } from 'node:vm';
// Namespace import: old Node versions lack `crc32`, and must still load this to report their
// version.
import zlib from 'node:zlib';

const CRC_BYTES = 4;

/** The CommonJS module wrapper. */
type ModuleFunction = (
  exports: object,
  require: NodeJS.Require,
  module: { exports: object },
  filename: string,
  dirname: string,
) => void;

/** Runs `action` with temporary V8 flags. */
export type WithFlags = <T>(action: () => T) => T;

export interface CompiledFile {
  readonly exports: object;
  /** Whether the code was loaded from the cache. */
  readonly isFromCache: boolean;
  /**
   * Caches the code compiled so far for the next startup, unless it came from the cache. Never
   * throws.
   */
  readonly saveCache: () => void;
}

/**
 * Runs a file that contains one CommonJS wrapper function, using the V8 code cache in `cacheDir` if
 * present. Node's own compile cache holds only the few functions compiled before a file runs; this
 * one holds everything compiled when `saveCache` is called. The file name must include a content
 * hash, because V8 validates only the source length. `withCacheFlags` wraps the loading and saving of
 * the cache, which need the same V8 flags.
 */
export function runCompiled(
  file: string,
  cacheDir: string,
  withCacheFlags: WithFlags = (action) => action(),
): CompiledFile {
  // The name omits `cachedDataVersionTag`, which depends on the CPU: an image runs on other machines than it was built
  // on. The cache has only bytecode, and V8 checks its flags itself.
  const cachePath = join(cacheDir, `${basename(file)}.${process.version}-${process.arch}`);
  const script = compile(file, readCache(cachePath), withCacheFlags);
  const module = { exports: {} };
  const run = script.runInThisContext() as ModuleFunction;
  run(module.exports, createRequire(file), module, file, dirname(file));
  const isFromCache = script.cachedDataRejected === false;
  // The server keeps `saveCache` until it exits, and the script retains megabytes of code that has run once.
  let unsaved = isFromCache ? undefined : script;
  const saveCache = (): void => {
    const compiled = unsaved;
    unsaved = undefined;
    if (compiled !== undefined) withCacheFlags(() => writeCache(compiled, cachePath));
  };
  return { exports: module.exports, isFromCache, saveCache };
}

/** A function of its own, so that no closure of `runCompiled` retains `cachedData`. */
function compile(file: string, cachedData: Buffer | undefined, withFlags: WithFlags): Script {
  // The build checks that the bundle is ASCII, which V8 stores in one byte per character.
  const source = readFileSync(file, 'latin1');
  return withFlags(() => new Script(source, { filename: file, ...(cachedData && { cachedData }) }));
}

function readCache(cachePath: string): Buffer | undefined {
  try {
    const bytes = readFileSync(cachePath);
    const code = bytes.subarray(CRC_BYTES);
    return zlib.crc32(code) === bytes.readUInt32LE(0) ? code : undefined;
  } catch {
    return undefined;
  }
}

/** Does nothing on a read-only file system, as in a container image. */
function writeCache(script: Script, cachePath: string): void {
  try {
    mkdirSync(dirname(cachePath), { recursive: true });
    accessSync(dirname(cachePath), constants.W_OK);
    const code = script.createCachedData();
    const crc = Buffer.alloc(CRC_BYTES);
    crc.writeUInt32LE(zlib.crc32(code));
    const tempPath = `${cachePath}.${process.pid}`;
    writeFileSync(tempPath, Buffer.concat([crc, code]));
    renameSync(tempPath, cachePath);
  } catch {
    // Without the cache, the next startup is only slower.
  }
}
