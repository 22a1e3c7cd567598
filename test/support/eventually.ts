import { setTimeout as wait } from 'node:timers/promises';

/** Polls until `check` returns true. The default timeout only detects a hang, however busy the host is. */
export async function eventually(
  check: () => boolean | Promise<boolean>,
  description: string,
  timeoutMs = 60_000,
): Promise<void> {
  const deadline = Date.now() + timeoutMs;
  let isLastCheck = false;
  while (!(await check())) {
    if (isLastCheck) throw new Error(`timed out after ${timeoutMs} ms: ${description}`);
    // If this process has stalled past the deadline, it has not read its sockets and pipes yet.
    isLastCheck = Date.now() > deadline;
    await wait(50);
  }
}
