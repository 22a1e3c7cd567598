import { Injectable } from '@nestjs/common';
import { Clock } from '../../base/clock.ts';
import { messageOf } from '../../base/errors.ts';
import { Logger } from '../../base/logger.ts';
import { ActiveConfig } from '../../config/active-config.ts';
import {
  type AnsweredCall,
  AnswerLinks,
  isAnswerToken,
} from '../../muting/acknowledgements/answer-links.ts';
import { ShiftNotices } from '../../routing/notices/shift-notices.ts';
import type { Caller } from '../access/caller.ts';
import type { QueryValues } from '../http/query-string.ts';
import { type Answer, answerReply, type AnswerReply } from './answer-reply.ts';
import { AnswersMetrics } from './answers.metrics.ts';
import { CallAcknowledger } from './call-acknowledger.ts';
import { CheckConfirmations } from './check-confirmations.ts';

/** The pauses of a replica that has not received the call's alerts yet. The person is waiting on the line. */
const REPLICATION_WAITS_MS = [250, 750, 1000];
const MAX_ATTEMPTS = 3;

const WRONG_KEY_PHRASES = {
  page: { prompt: 'pressToAcknowledge', failure: 'notAcknowledged' },
  check: { prompt: 'pressToConfirm', failure: 'notConfirmed' },
  test: { prompt: 'pressToConfirm', failure: 'testFailed' },
} as const;

export interface KeyPress {
  readonly token: string;
  readonly query: QueryValues;
  /** A URL-encoded form. */
  readonly body: string;
}

/** A request for TwiML gets a spoken reply even if its token is truncated, or belongs to a link. */
export function isKeyPress({ token, query }: KeyPress): boolean {
  return isAnswerToken(token) || wantsTwiml(query);
}

function wantsTwiml(query: QueryValues): boolean {
  return query['reply']?.[0] === 'twiml';
}

/** Implements the protocol of `.AnswerURL`; see docs/reference/calls.md. */
@Injectable()
export class AnswersService {
  constructor(
    private readonly links: AnswerLinks,
    private readonly acknowledger: CallAcknowledger,
    private readonly notices: ShiftNotices,
    private readonly checks: CheckConfirmations,
    private readonly config: ActiveConfig,
    private readonly metrics: AnswersMetrics,
    private readonly clock: Clock,
    private readonly logger: Logger,
  ) {}

  async reply(press: KeyPress, caller: Caller): Promise<AnswerReply> {
    let answer = await this.#answer(press, caller);
    for (const waitMs of REPLICATION_WAITS_MS) {
      if (answer.outcome !== 'unavailable') break;
      await new Promise<void>((resolve) => this.clock.after(waitMs, resolve));
      answer = await this.#answer(press, caller);
    }
    this.metrics.answered(answer);
    const language = this.config.current.extensions?.page?.language ?? 'en';
    return answerReply(answer, language, wantsTwiml(press.query));
  }

  async #answer(press: KeyPress, caller: Caller): Promise<Answer> {
    const call = this.links.read(press.token);
    if (typeof call === 'string') return { outcome: call };
    if (new URLSearchParams(press.body).get('Digits')?.trim() !== '1')
      return askAgain(call, press.query);
    switch (call.kind) {
      case 'page':
        return this.#acknowledge(call, caller);
      case 'check':
        return this.#confirm(call, caller);
      case 'test':
        return { outcome: 'test', text: (phrases) => phrases.testSucceeded };
    }
  }

  async #acknowledge(call: AnsweredCall, caller: Caller): Promise<Answer> {
    try {
      return await this.acknowledger.acknowledge(call, caller);
    } catch (error) {
      const fields = { component: 'acknowledgements', err: messageOf(error) };
      this.logger.error('failed to acknowledge by key press; escalation continues', fields);
      return { outcome: 'failed' };
    }
  }

  async #confirm({ groups }: AnsweredCall, caller: Caller): Promise<Answer> {
    const check = this.notices.linkedCheck(groups);
    if (check === 'obsolete') return { outcome: 'stale', text: (phrases) => phrases.shiftChanged };
    if (check !== undefined && (await this.checks.confirm(check, 'call', caller)))
      return { outcome: 'confirmed', text: (phrases) => phrases.confirmed };
    const outcome = check === undefined ? 'unavailable' : 'failed';
    return { outcome, text: (phrases) => phrases.notConfirmed };
  }
}

/** The URL counts the attempts, because each one can reach another replica. */
function askAgain({ kind, url }: AnsweredCall, query: QueryValues): Answer {
  const { prompt, failure } = WRONG_KEY_PHRASES[kind];
  const attempt = Number(query['attempt']?.[0] ?? 1);
  const mayRetry = attempt >= 1 && attempt < MAX_ATTEMPTS;
  if (!mayRetry) return { outcome: 'wrong_key', text: (phrases) => phrases[failure] };
  return {
    outcome: 'wrong_key',
    text: (phrases) => `${phrases.wrongKey} ${phrases[prompt]}`,
    retryUrl: `${url}?reply=twiml&attempt=${attempt + 1}`,
  };
}
