import { type Clock, sleep } from '../base/clock.ts';

/** A timer that fires later than this indicates a process pause, so received packets may still be unread. */
const PAUSE_THRESHOLD_MS = 100;
/** How often `PauseDetector.heartbeat` must be called. */
export const HEARTBEAT_INTERVAL_MS = 1000;
/** After a longer pause, peers may have declared this replica dead and stopped gossiping to it. */
const LONG_PAUSE_MS = 3000;
const RESYNC_TIMEOUT_MS = 4000;

/** Whether the process was paused past `dueMs`, a monotonic time at which it should have run. */
export function wasPaused(clock: Pick<Clock, 'monotonic'>, dueMs: number): boolean {
  return clock.monotonic() - dueMs > PAUSE_THRESHOLD_MS;
}

/**
 * How long to read pending messages if the process should have run at `dueMs`. A busy event loop leaves messages unread
 * just as a pause does, but a short stall leaves few, so the time is as long as the delay, up to `graceMs`.
 */
export function catchUpMs(clock: Pick<Clock, 'monotonic'>, dueMs: number, graceMs: number): number {
  return wasPaused(clock, dueMs) ? Math.min(clock.monotonic() - dueMs, graceMs) : 0;
}

export interface PauseDetectorOptions {
  readonly clock: Clock;
  /** Maximum time to read the messages that arrived during a pause. */
  readonly graceMs: number;
  /** Requests the full state of all peers. Never rejects. */
  readonly resync: () => Promise<unknown>;
}

/** Holds back notifications after a process pause, during which peers may have sent them. */
export class PauseDetector {
  readonly #options: PauseDetectorOptions;
  /** Undefined before the first heartbeat: pauses cannot be detected yet. */
  #lastHeartbeatMs: number | undefined;
  #readUntilMs = -Infinity;
  #resyncUntilMs = -Infinity;

  constructor(options: PauseDetectorOptions) {
    this.#options = options;
  }

  heartbeat(): void {
    const { clock, graceMs } = this.#options;
    const nowMs = clock.monotonic();
    const dueMs = (this.#lastHeartbeatMs ?? nowMs) + HEARTBEAT_INTERVAL_MS;
    this.#lastHeartbeatMs = nowMs;
    this.#readUntilMs = Math.max(this.#readUntilMs, nowMs + catchUpMs(clock, dueMs, graceMs));
    if (nowMs - dueMs > LONG_PAUSE_MS) void this.#resync(nowMs);
  }

  /** After a pause, waits for unread messages, at most `maxWaits` times. Returns the unused waits. */
  async catchUp(maxWaits: number, signal: AbortSignal): Promise<number> {
    const { clock, graceMs } = this.#options;
    if (this.#lastHeartbeatMs !== undefined) this.heartbeat();
    let waitsLeft = maxWaits;
    for (; waitsLeft > 0; waitsLeft--) {
      const leftMs = Math.max(this.#readUntilMs, this.#resyncUntilMs) - clock.monotonic();
      if (leftMs <= 0 || signal.aborted) break;
      await sleep(clock, Math.min(leftMs, graceMs), signal);
    }
    return waitsLeft;
  }

  async #resync(nowMs: number): Promise<void> {
    const deadlineMs = nowMs + RESYNC_TIMEOUT_MS;
    this.#resyncUntilMs = deadlineMs;
    await this.#options.resync();
    // Another pause may have moved the deadline.
    if (this.#resyncUntilMs === deadlineMs) this.#resyncUntilMs = -Infinity;
  }
}
