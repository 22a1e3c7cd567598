/** Resolves once the microtask queue is empty. Much cheaper than `setImmediate`, which polls for I/O. */
export async function drainMicrotasks(): Promise<void> {
  // A tick waits for the microtask queue only if a microtask has scheduled it.
  await Promise.resolve();
  await new Promise<void>((resolve) => process.nextTick(resolve));
}

/** Resolves after the event loop has polled for I/O. */
export function nextEventLoopTurn(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}

/** Unlike a timer of `NodeClock`, this keeps the process alive, so a command can wait for it. */
export function pause(delayMs: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, delayMs));
}
