import { hash } from 'node:crypto';

const ANSWER_ID_LENGTH = 20;
/** Distinguishes the phones of one person, which share an answer URL. Short, to limit the records that one URL can write. */
const SUFFIX_LENGTH = 3;
const SUFFIX = new RegExp(`^[0-9a-f]{${SUFFIX_LENGTH}}$`);

/** Identifies an answer URL without revealing its token. */
export function answerIdOf(token: string): string {
  return hash('sha256', token).slice(0, ANSWER_ID_LENGTH);
}

export function answerIdOfCall(callId: string): string {
  return callId.slice(0, ANSWER_ID_LENGTH);
}

/** The URL that receives the outcome of a call to `line`, and the ID that it reports on. */
export function statusUrlOf(answerUrl: string, line: string): { url: string; callId: string } {
  const token = answerUrl.slice(answerUrl.lastIndexOf('/') + 1);
  // `line` is a hash of credentials, and the ID is gossiped. Without the token, it cannot be used to test guesses.
  const suffix = hash('sha256', `${token} ${line}`).slice(0, SUFFIX_LENGTH);
  return { url: `${answerUrl}?call=${suffix}`, callId: answerIdOf(token) + suffix };
}

/** Derives the call ID from the token and the `call` parameter of a status URL. Undefined if the parameter is malformed. */
export function callIdOf(token: string, suffix: string): string | undefined {
  return SUFFIX.test(suffix) ? answerIdOf(token) + suffix : undefined;
}
