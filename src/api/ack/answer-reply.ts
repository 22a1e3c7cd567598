import { PHRASES, type Phrases, type SpokenLanguage } from '../../receivers/calls/phrases.ts';
import { twimlOf } from '../../receivers/calls/twiml.ts';

/** The HTTP status of a plain-text reply, by outcome. */
export const ANSWER_STATUS = {
  acknowledged: 200,
  already_acknowledged: 200,
  resolved: 200,
  confirmed: 200,
  test: 200,
  wrong_key: 400,
  invalid: 404,
  stale: 409,
  expired: 410,
  failed: 500,
  unavailable: 503,
} as const;

/** The result of a key press. */
export interface Answer {
  readonly outcome: keyof typeof ANSWER_STATUS;
  /** Defaults to the failure text. */
  readonly text?: (phrases: Phrases) => string;
  /** Set to ask for another key press. */
  readonly retryUrl?: string;
}

export interface AnswerReply {
  readonly status: number;
  readonly contentType: string;
  readonly body: string;
}

/** TwiML always has status 200, because Twilio replaces any error response with a generic apology. */
export function answerReply(
  { outcome, text = (phrases) => phrases.notAcknowledged, retryUrl }: Answer,
  language: SpokenLanguage,
  isTwiml: boolean,
): AnswerReply {
  const speech = text(PHRASES[language]);
  if (!isTwiml)
    return {
      status: ANSWER_STATUS[outcome],
      contentType: 'text/plain; charset=utf-8',
      body: speech,
    };
  const body = twimlOf(speech, { language, action: retryUrl });
  return { status: 200, contentType: 'text/xml; charset=utf-8', body };
}
