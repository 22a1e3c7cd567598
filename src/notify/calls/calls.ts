import { Injectable } from '@nestjs/common';
import { Clock } from '../../base/clock.ts';
import { DAY_MS, MINUTE_MS } from '../../base/duration.ts';
import { Flags } from '../../base/flags/flags.ts';
import type { RecordCollection } from '../../cluster/records/record-collection.ts';
import { Records } from '../../cluster/records/records.ts';
import { type CallOutcome, isUndeliveredCall, MAX_CALL_MS } from '../../contract/call-outcomes.ts';
import { answerIdOfCall } from './call-id.ts';
import {
  CALL_REPORT_KIND,
  type CallReport,
  PHONE_LINE_KIND,
  type PhoneLine,
} from './call-kinds.ts';

/** How long a call continues after a key press, to speak the reply. */
const REPLY_MS = 15_000;
/** The pause after a call that found the line busy. */
const REDIAL_AFTER_MS = 15_000;
/**
 * Many phones report a declined call as busy, so the redials are limited. Further attempts wait for regular flushes.
 * Spec: call-outcomes.spec.ts.
 */
const MAX_REDIALS = 3;
/** The shortest pause before a regular flush repeats a call that did not ring, and between calls to a line that stays busy. */
const RETRY_AFTER_MS = MINUTE_MS;
/** Busy calls that are further apart do not count as consecutive. */
const REDIAL_WINDOW_MS = 15 * MINUTE_MS;
/** The minimum retention of call reports. A contact method's health refers to its last call, which can be a whole rotation ago. */
const MIN_RETENTION_MS = 90 * DAY_MS;

/** The replicated state of phone calls whose provider reports the outcome. Outlives reloads. */
@Injectable()
export class Calls {
  readonly #lines: RecordCollection<PhoneLine>;
  readonly #reports: RecordCollection<CallReport>;
  readonly #listeners: ((id: string) => void)[] = [];
  readonly #monotonicTimes = new WeakMap<object, number>();

  constructor(
    records: Records,
    private readonly flags: Flags,
    private readonly clock: Clock,
  ) {
    this.#lines = records.collection(PHONE_LINE_KIND);
    this.#reports = records.collection(CALL_REPORT_KIND);
    this.#lines.onMerge(({ callId }) => this.#emit(callId));
    this.#reports.onMerge(({ id }) => this.#emit(id));
  }

  /** Calls `listener` when any replica has placed a call or received a report. */
  onChange(listener: (id: string) => void): void {
    this.#listeners.push(listener);
  }

  /** Records that the provider has accepted a call, which then holds the line. */
  recordCall(line: string, callId: string): void {
    const nowMs = Math.floor(this.clock.now());
    const last = this.#lines.get(line);
    const wasBusy =
      last !== undefined &&
      this.outcomeOf(last.callId) === 'busy' &&
      nowMs - last.atMs < REDIAL_WINDOW_MS;
    const atMs = Math.max(nowMs, (last?.atMs ?? 0) + 1);
    this.#lines.put({ line, callId, atMs, busyCalls: wasBusy ? last.busyCalls + 1 : 0 }, nowMs);
    this.#emit(callId);
  }

  /** Records a call's outcome, and returns whether it was new. `id` is a call ID, or the answer ID of a key press. */
  report(id: string, outcome: CallOutcome): boolean {
    const known = this.#reports.get(id);
    if (known?.outcome === outcome) return false;
    const atMs = Math.floor(this.clock.now());
    const expiresAtMs = atMs + Math.max(this.flags.historyRetentionMs, MIN_RETENTION_MS);
    this.#reports.put({ id, outcome, atMs, expiresAtMs }, atMs);
    if (this.#reports.get(id) === known) return false;
    this.#emit(id);
    return true;
  }

  outcomeOf(callId: string): CallOutcome {
    const reported = this.#reports.get(callId)?.outcome;
    // The key may have been pressed on another phone with the same answer URL.
    if (reported !== undefined && reported !== 'answered') return reported;
    return this.#reports.get(answerIdOfCall(callId))?.outcome ?? reported ?? 'queued';
  }

  /** Whether the line's last call found it busy, and should be repeated ahead of the group's next flush. */
  needsRedial(callId: string): boolean {
    if (this.outcomeOf(callId) !== 'busy') return false;
    const line = [...this.#lines.values()].find((each) => each.callId === callId);
    return line !== undefined && line.busyCalls < MAX_REDIALS;
  }

  /** The delay before a call that did not ring is repeated; Infinity for other calls. Replaces a longer `repeat_interval`. */
  repeatAfterMs(callId: string): number {
    if (!isUndeliveredCall(this.outcomeOf(callId))) return Infinity;
    return this.needsRedial(callId) ? 0 : RETRY_AFTER_MS;
  }

  /** The time until the next call may start. Negative once the line is free. */
  freeInMs(line: string): number {
    const last = this.#lines.get(line);
    if (last === undefined) return -Infinity;
    const busyMs = last.busyCalls < MAX_REDIALS ? REDIAL_AFTER_MS : RETRY_AFTER_MS;
    const pauseMs = this.outcomeOf(last.callId) === 'busy' ? busyMs : 0;
    return this.#endOf(last) + pauseMs - this.clock.monotonic();
  }

  /** When the line's last call ends or ended, on the wall clock. -Infinity if the phone did not ring. */
  engagedUntilMs(line: string): number {
    const last = this.#lines.get(line);
    if (last === undefined || isUndeliveredCall(this.outcomeOf(last.callId))) return -Infinity;
    return Math.round(this.clock.now() + this.#endOf(last) - this.clock.monotonic());
  }

  /**
   * When the call ends or ended, on the monotonic clock. If its status callback is lost, a key press or `MAX_CALL_MS` frees the
   * line. Spec: call-outcomes.spec.ts.
   */
  #endOf(call: PhoneLine): number {
    const report = this.#reports.get(call.callId);
    const press = this.#reports.get(answerIdOfCall(call.callId));
    return Math.min(
      this.#monotonicOf(call) + MAX_CALL_MS,
      report === undefined ? Infinity : this.#monotonicOf(report),
      press === undefined ? Infinity : this.#monotonicOf(press) + REPLY_MS,
    );
  }

  /**
   * Converts a record's time to the monotonic clock. The result is cached and never in the future, so that neither clock
   * skew nor a clock step can hold a line for longer.
   */
  #monotonicOf(record: { readonly atMs: number }): number {
    const timeMs =
      this.#monotonicTimes.get(record) ??
      this.clock.monotonic() - Math.max(0, this.clock.now() - record.atMs);
    this.#monotonicTimes.set(record, timeMs);
    return timeMs;
  }

  #emit(id: string): void {
    for (const listener of this.#listeners) listener(id);
  }
}
