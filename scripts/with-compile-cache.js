// Preload for tests: caches stripped types and bytecode for Jest's workers and their threads. NODE_COMPILE_CACHE would also
// reach the servers that tests start, and replace their own cache. Plain JavaScript, so that loading it needs no type stripper.
import { enableCompileCache } from 'node:module';
import { join } from 'node:path';

enableCompileCache(join(import.meta.dirname, '../node_modules/.cache/node'));
