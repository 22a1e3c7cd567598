import { Injectable } from '@nestjs/common';
import { Clock } from '../../base/clock.ts';
import type { RecordCollection } from '../../cluster/records/record-collection.ts';
import { Records } from '../../cluster/records/records.ts';
import { CALL_ERRORS, isUndeliveredCall, MAX_CALL_MS } from '../../contract/call-outcomes.ts';
import { Calls } from '../../notify/calls/calls.ts';
import type { SendFailure, SendResult } from '../../notify/notifier.ts';
import { isOverdue, isRateLimited, isRetryable } from '../../notify/attempts/retry-rules.ts';
import { REPORT_AFTER_MS } from '../report-delay.ts';
import {
  CONTACT_HEALTH_KIND,
  type ContactFailure,
  type ContactHealthRecord,
} from './contact-health-kind.ts';

interface Call {
  readonly callId: string;
  readonly atMs: number;
}

/**
 * Remembers a contact method's failure until its next success in any step, team, notice or test, on any replica. The
 * failure of a group ends when somebody else acknowledges it, but the person would miss the next page too.
 */
@Injectable()
export class ContactHealth {
  readonly #records: RecordCollection<ContactHealthRecord>;
  /** By contact, the unreported call that this replica has followed with another, whose outcome is not overdue yet. */
  readonly #earlierCalls = new Map<string, Call & { readonly followedBy: string }>();

  constructor(
    records: Records,
    private readonly calls: Calls,
    private readonly clock: Clock,
  ) {
    this.#records = records.collection(CONTACT_HEALTH_KIND);
  }

  /** Writes only changes, so that retries and ordinary successes cost nothing. */
  record(contact: string, result: SendResult): void {
    const known = this.#failureOf(contact);
    if (result.kind === 'failed') this.#recordFailure(contact, result, known);
    else if (result.callId !== undefined) this.#recordCall(contact, result.callId, known);
    else if (known !== undefined || this.#records.get(contact)?.callId !== undefined)
      this.#put({ contact });
  }

  /** A call whose outcome is overdue, unless that of the last call has arrived. It is no failure: the phone may have rung. */
  unreportedCall(contact: string): Call | undefined {
    const { callId, atMs = 0 } = this.#records.get(contact) ?? {};
    if (callId === undefined || this.calls.outcomeOf(callId) !== 'queued') return undefined;
    if (this.clock.now() - atMs >= MAX_CALL_MS) return { callId, atMs };
    const earlier = this.#earlierCalls.get(contact);
    if (earlier?.followedBy !== callId) return undefined;
    return this.calls.outcomeOf(earlier.callId) === 'queued' ? earlier : undefined;
  }

  /** Omits a recent failure that a retry may still fix. */
  reportedFailure(contact: string): ContactFailure | undefined {
    const failure = this.#failureOf(contact);
    if (failure === undefined || failure.isPermanent) return failure;
    return this.clock.now() - failure.sinceMs >= REPORT_AFTER_MS ? failure : undefined;
  }

  #recordCall(contact: string, callId: string, failure: ContactFailure | undefined): void {
    const earlier = this.unreportedCall(contact);
    if (earlier === undefined) this.#earlierCalls.delete(contact);
    else this.#earlierCalls.set(contact, { ...earlier, followedBy: callId });
    this.#put({ contact, callId, ...(failure && { failure }) });
  }

  #recordFailure(contact: string, result: SendFailure, known: ContactFailure | undefined): void {
    if (isOverdue(result) || isRateLimited(result)) return;
    const isPermanent = !isRetryable(result);
    if (known !== undefined && (known.isPermanent || !isPermanent)) return;
    const sinceMs = known?.sinceMs ?? Math.floor(this.clock.now());
    this.#put({ contact, failure: { sinceMs, message: result.message, isPermanent } });
  }

  #failureOf(contact: string): ContactFailure | undefined {
    const record = this.#records.get(contact);
    if (record?.callId === undefined) return record?.failure;
    const outcome = this.calls.outcomeOf(record.callId);
    // The provider has accepted the call, so only a permanent failure stands until the final outcome.
    if (outcome === 'queued' || this.calls.needsRedial(record.callId))
      return record.failure?.isPermanent ? record.failure : undefined;
    if (!isUndeliveredCall(outcome)) return undefined;
    const sinceMs = record.failure?.sinceMs ?? record.atMs;
    return { sinceMs, message: CALL_ERRORS[outcome], isPermanent: true };
  }

  #put(record: Omit<ContactHealthRecord, 'atMs'>): void {
    const nowMs = Math.floor(this.clock.now());
    const atMs = Math.max(nowMs, (this.#records.get(record.contact)?.atMs ?? 0) + 1);
    this.#records.put({ ...record, atMs }, nowMs);
  }
}
