// Preloaded into a built server. Its clocks run in real time, and also jump forward on request:
//
//     GET /advance?ms=N   jumps, runs the timers that have become due, and responds once their work is done
//     GET /heap           collects garbage, and responds with the live bytes
//
// The wall clock and the monotonic clock jump together, so the server sees a stall and no clock step.
// With TOCSIN_CLOCK_STOPPED_AT_MS, the clocks begin at that time and move only by jumps.
// With TOCSIN_CLOCK_SKIPPED_MS, they begin that far ahead, so that a restarted server continues at its time.
import { createServer } from 'node:http';
import { Socket } from 'node:net';
import { performance } from 'node:perf_hooks';
import { setImmediate as nextTurn, setTimeout as wait } from 'node:timers/promises';
import { getHeapStatistics } from 'node:v8';
import { getEnvironmentData, isMainThread, setEnvironmentData, Worker } from 'node:worker_threads';

if (isMainThread) setEnvironmentData('skippedMs', new Float64Array(new SharedArrayBuffer(8)));
const skippedMs = getEnvironmentData('skippedMs');
if (isMainThread) skippedMs[0] = Number(process.env.TOCSIN_CLOCK_SKIPPED_MS ?? 0);

const stoppedAtMs = Number(process.env.TOCSIN_CLOCK_STOPPED_AT_MS);
const isStopped = !Number.isNaN(stoppedAtMs);

for (const [clock, startMs] of [
  [Date, stoppedAtMs],
  [performance, 0],
]) {
  const baseNow = isStopped ? () => startMs : clock.now.bind(clock);
  clock.now = () => baseNow() + skippedMs[0];
}

/** By real timer: when it is due, its callback, and its interval if it repeats. */
const timers = new Map();
/** Workers with a pending call; see `WorkerClient`. */
const busyWorkers = new Set();
/** By outgoing socket: the bytes that it had read at its last write. Undefined for a spare connection, which awaits nothing. */
const sockets = new Map();

function trackTimers(setName, clearName, isRepeating) {
  const [set, clear] = [globalThis[setName], globalThis[clearName]];
  globalThis[setName] = (callback, delayMs = 0, ...args) => {
    const timer = { dueMs: performance.now() + delayMs };
    timer.run = () => {
      if (isRepeating) timer.dueMs = performance.now() + delayMs;
      else globalThis[clearName](handle);
      callback(...args);
    };
    const handle = set(isStopped ? () => undefined : timer.run, delayMs);
    timers.set(handle, timer);
    return handle;
  };
  globalThis[clearName] = (handle) => {
    timers.delete(handle);
    clear(handle);
  };
}

function before(target, name, observe) {
  const original = target[name];
  target[name] = function (...args) {
    observe(this);
    return original.apply(this, args);
  };
}

function trackRequests() {
  before(Worker.prototype, 'ref', (worker) => busyWorkers.add(worker));
  before(Worker.prototype, 'unref', (worker) => busyWorkers.delete(worker));
  before(Socket.prototype, 'connect', (socket) => {
    sockets.set(socket, undefined);
    socket.once('close', () => sockets.delete(socket));
  });
  before(Socket.prototype, 'write', (socket) => {
    if (sockets.has(socket)) sockets.set(socket, socket.bytesRead);
  });
}

function isBusy() {
  return (
    [...busyWorkers].some(({ threadId }) => threadId !== -1) ||
    [...sockets].some(
      ([socket, bytesRead]) => socket.connecting || socket.bytesRead === bytesRead,
    ) ||
    process.getActiveResourcesInfo().some((name) => /^(Immediate|FSReq)/.test(name))
  );
}

/** A jump during a request would time it out. */
async function untilIdle() {
  do await wait(1);
  while (isBusy());
}

async function advance(ms) {
  await untilIdle();
  skippedMs[0] += ms;
  const nowMs = performance.now();
  const due = [...timers].filter(([, { dueMs }]) => dueMs <= nowMs);
  for (const [handle, { run }] of due.sort(([, a], [, b]) => a.dueMs - b.dueMs))
    if (timers.has(handle)) run();
  await nextTurn();
  await untilIdle();
  return skippedMs[0];
}

function liveBytes() {
  globalThis.gc();
  return getHeapStatistics().used_heap_size;
}

if (isMainThread) {
  trackTimers('setTimeout', 'clearTimeout', false);
  trackTimers('setInterval', 'clearInterval', true);
  trackRequests();
  createServer(async (request, response) => {
    const { pathname, searchParams } = new URL(request.url, 'http://localhost');
    const result = pathname === '/heap' ? liveBytes() : advance(Number(searchParams.get('ms')));
    response.end(String(await result));
  })
    .listen(Number(process.env.TOCSIN_CLOCK_PORT), '127.0.0.1')
    .unref();
}
