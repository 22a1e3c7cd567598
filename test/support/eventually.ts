import { setTimeout as wait } from 'node:timers/promises';

/** Polls until `check` returns true. */
export async function eventually(
  check: () => boolean | Promise<boolean>,
  description: string,
  timeoutMs = 10_000,
): Promise<void> {
  const deadline = Date.now() + timeoutMs;
  while (!(await check())) {
    if (Date.now() > deadline) throw new Error(`timed out after ${timeoutMs} ms: ${description}`);
    await wait(50);
  }
}
