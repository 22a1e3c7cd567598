// Preloaded into the server. Appends the main thread's CPU time in each long turn of the event loop to a file, in
// milliseconds. Unlike the loop's delay, that does not depend on the load of the host.
import { appendFileSync } from 'node:fs';
import { setInterval } from 'node:timers';
import { isMainThread } from 'node:worker_threads';

const INTERVAL_MS = 5;
const MIN_STALL_MS = 20;

let last = process.threadCpuUsage();
if (isMainThread)
  setInterval(() => {
    const { user, system } = process.threadCpuUsage(last);
    last = process.threadCpuUsage();
    const ms = Math.round((user + system) / 1000);
    if (ms >= MIN_STALL_MS) appendFileSync(process.env.TOCSIN_STALL_FILE, `${ms}\n`);
  }, INTERVAL_MS).unref();
