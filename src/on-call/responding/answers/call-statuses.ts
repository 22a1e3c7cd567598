import { Injectable } from '@nestjs/common';
import { Counter, Registry } from '@prometheus-io/client';
import type { CallOutcome } from '../../../contract/call-outcomes.ts';
import { answerIdOf, callIdOf } from '../../../notify/calls/call-id.ts';
import { Calls } from '../../../notify/calls/calls.ts';
import { AnswerLinks } from '../../acknowledgements/answer-links.ts';
import { type Answer, ANSWER_STATUS } from './answer.ts';

/** Reference: https://www.twilio.com/docs/voice/api/call-resource#call-status-values */
const FINAL_STATUSES: ReadonlyMap<string, CallOutcome> = new Map([
  ['completed', 'answered'],
  ['no-answer', 'unanswered'],
  ['busy', 'busy'],
  ['failed', 'failed'],
  ['canceled', 'failed'],
]);
const PROGRESS_STATUSES = ['queued', 'initiated', 'ringing', 'in-progress'];
/** The values of `AnsweredBy` for voicemail and fax machines. */
const MACHINE = /^(?:machine|fax)/;
/** After any other outcome, the call may continue, or the URL is not ours. */
const FINAL_ANSWERS: readonly Answer['outcome'][] = [
  'already_acknowledged',
  'resolved',
  'confirmed',
  'test',
  'stale',
  'reassigned',
];

interface StatusReply {
  readonly status: number;
  readonly body: string;
}

/** Implements the protocol of `.StatusURL`; see docs/reference/calls.md. */
@Injectable()
export class CallStatuses {
  readonly #outcomes: Counter<'outcome'>;

  constructor(
    private readonly links: AnswerLinks,
    private readonly calls: Calls,
    registry: Registry,
  ) {
    this.#outcomes = new Counter({
      name: 'tocsin_call_outcomes_total',
      help: 'Number of phone calls whose status callback this replica received, by outcome.',
      labelNames: ['outcome'],
      registers: [registry],
    });
    for (const outcome of FINAL_STATUSES.values()) this.#outcomes.inc({ outcome }, 0);
  }

  /** `suffix` is the URL's `call` parameter, and `body` a URL-encoded form. */
  receive(token: string, suffix: string, body: string): StatusReply {
    const callId = callIdOf(token, suffix);
    // The outcome does not depend on the call's alerts, so `unavailable` is no error here.
    const call = this.links.read(token);
    if (callId === undefined || call === 'invalid')
      return { status: ANSWER_STATUS.invalid, body: 'invalid status URL' };
    if (call === 'expired') return { status: ANSWER_STATUS.expired, body: 'expired status URL' };
    const form = new URLSearchParams(body);
    const status = form.get('CallStatus') ?? '';
    const final = FINAL_STATUSES.get(status);
    if (final === undefined && !PROGRESS_STATUSES.includes(status)) {
      const expected = [...FINAL_STATUSES.keys(), ...PROGRESS_STATUSES].join(', ');
      return { status: 400, body: `invalid CallStatus: expected one of ${expected}` };
    }
    const isVoicemail = final === 'answered' && MACHINE.test(form.get('AnsweredBy') ?? '');
    const outcome = isVoicemail ? 'unanswered' : final;
    if (outcome !== undefined && this.calls.report(callId, outcome))
      this.#outcomes.inc({ outcome });
    return { status: 200, body: '' };
  }

  /** A key press shows that the call was answered and is about to end, even if its status callback is lost. */
  recordKeyPress(token: string, { outcome }: Answer): void {
    if (outcome === 'acknowledged') this.calls.report(answerIdOf(token), outcome);
    else if (FINAL_ANSWERS.includes(outcome)) this.calls.report(answerIdOf(token), 'answered');
  }
}
