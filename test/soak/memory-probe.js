// Preloaded into each replica. On SIGUSR2, it writes a `Memory` (see memory.ts) to memory.json.
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { setInterval } from 'node:timers';
import { getHeapSpaceStatistics } from 'node:v8';
import { isMainThread } from 'node:worker_threads';

const READING_INTERVAL_MS = 1000;
const WORKER_GC_INTERVAL_MS = 60_000;

/** Omits V8's code and trusted spaces. They hold machine code and bytecode, which grow as more functions are compiled. */
function heapBytes(statistic) {
  return getHeapSpaceStatistics()
    .filter((space) => !/code|trusted/.test(space.space_name))
    .reduce((sum, space) => sum + space[statistic], 0);
}

function anonymousBytes() {
  return 1024 * Number(/^RssAnon:\s*(\d+)/m.exec(readFileSync('/proc/self/status', 'utf8'))[1]);
}

if (isMainThread) {
  const readings = [];
  const read = () => readings.push(anonymousBytes() - heapBytes('physical_space_size'));
  setInterval(read, READING_INTERVAL_MS).unref();

  process.on('SIGUSR2', () => {
    const other = readings.reduce((sum, bytes) => sum + bytes, 0) / readings.length;
    readings.length = 0;
    globalThis.gc();
    writeFileSync('memory.tmp', JSON.stringify({ heap: heapBytes('space_used_size'), other }));
    renameSync('memory.tmp', 'memory.json');
  });
} else {
  // A worker's garbage would accumulate for 40 minutes, and look like growth.
  setInterval(globalThis.gc, WORKER_GC_INTERVAL_MS).unref();
}
