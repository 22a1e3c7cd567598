import type { SendResult } from '../../notify/notifier.ts';
import { type Attempt, unrecognizedResponse } from './attempt.ts';
import type { HttpResponse } from '../../go/http-client/http-sender.ts';
import { parsedObject, textAt } from '../../go/http-client/reply.ts';
import { failureOfReply, type ReplyErrors } from './reply-errors.ts';

interface ReplyKeys {
  readonly codeKey: string;
  readonly messageKey: string;
}

/** Describes a service that reports the outcome as a numeric code in the response body. 0 means success. */
export interface ReplyCodes extends ReplyKeys, ReplyErrors<number> {
  /** The keys of the service's earlier format, which apply if `codeKey` is missing. */
  readonly fallbackKeys?: ReplyKeys;
}

/** The options of `attempt` that interpret such responses. A rate limit counts whatever the HTTP status. */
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
  return failureOfReply(codes, code, `${codeKey} ${code}: ${textAt(reply, messageKey)}`);
}
