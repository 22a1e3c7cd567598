import type { SendResult } from '../../notify/notifier.ts';
import { type Attempt, unrecognizedResponse } from './attempt.ts';
import type { HttpResponse } from '../../http-client/http-sender.ts';
import { parsedObject, textAt } from '../../http-client/reply.ts';

interface ReplyKeys {
  readonly codeKey: string;
  readonly messageKey: string;
}

/** Describes a service that reports the outcome as a numeric code in the response body. 0 means success. */
export interface ReplyCodes extends ReplyKeys {
  /** The keys of the service's earlier format, which apply if `codeKey` is missing. */
  readonly fallbackKeys?: ReplyKeys;
  /** Codes that mean "rate limited", whatever the HTTP status. */
  readonly limited: readonly number[];
  /** Codes with several meanings, which mean "rate limited" only if the message says "too many". */
  readonly ambiguous?: readonly number[];
  /** Codes of temporary server errors. */
  readonly busy: readonly number[];
  /** Codes that a corrected message would get too. Any other permanent error may be about the content. */
  readonly uncorrectable?: readonly number[];
}

/** The options of `attempt` that interpret such responses. */
export function codedReplies(
  codes: ReplyCodes,
): Required<Pick<Attempt, 'interpret' | 'isRateLimited'>> {
  return {
    interpret: (response) => interpretReply(response, codes),
    isRateLimited: (response) => {
      const result = interpretReply(response, codes);
      return result.kind === 'failed' && result.reason === 'rateLimited';
    },
  };
}

function interpretReply({ body }: HttpResponse, codes: ReplyCodes): SendResult {
  const reply = parsedObject(body) ?? {};
  const { codeKey, messageKey } = codes.codeKey in reply ? codes : (codes.fallbackKeys ?? codes);
  const code = reply[codeKey];
  if (typeof code !== 'number') return unrecognizedResponse(body, { retry: false });
  if (code === 0) return { kind: 'sent' };
  const message = textAt(reply, messageKey);
  const isLimited =
    codes.limited.includes(code) ||
    (codes.ambiguous?.includes(code) === true && /too many/i.test(message));
  const retry = isLimited || codes.busy.includes(code);
  return {
    kind: 'failed',
    retry,
    ...(!retry && codes.uncorrectable?.includes(code) !== true && { isContentRejected: true }),
    reason: isLimited ? 'rateLimited' : 'clientError',
    message: `${codeKey} ${code}: ${message}`,
  };
}
