import type { SendFailure } from '../../notify/notifier.ts';

/** An unknown error may be a rate limit, or follow a message that was posted. Fast retries would worsen both. */
const UNKNOWN_ERROR_BACKOFF_MS = 10_000;
const RATE_LIMIT_TEXT = /too many (?:request|message)|too fast|rate.?limit|frequency limit/i;
const CONTENT_TEXT = /bad request|invalid param|too.long|exceed max length/i;

/** The known errors that a service reports in the response body. */
export interface ReplyErrors<Code> {
  readonly limited: readonly Code[];
  /** Temporary server errors. */
  readonly busy: readonly Code[];
  /** About the message itself. */
  readonly content: readonly Code[];
  /** About the credentials, the chat or a quota, so any other message would get them too. */
  readonly permanent: readonly Code[];
}

type ErrorClass = keyof ReplyErrors<unknown>;

const ERROR_CLASSES: readonly ErrorClass[] = ['limited', 'busy', 'content', 'permanent'];

const FAILURES: Readonly<Record<ErrorClass | 'unknown', Omit<SendFailure, 'kind' | 'message'>>> = {
  limited: { retry: true, reason: 'rateLimited' },
  busy: { retry: true, reason: 'clientError' },
  content: { retry: false, reason: 'clientError', isContentRejected: true },
  permanent: { retry: false, reason: 'clientError' },
  unknown: {
    retry: true,
    reason: 'clientError',
    isCauseUnknown: true,
    minBackoffMs: UNKNOWN_ERROR_BACKOFF_MS,
  },
};

/** `message` decides only for an unlisted code, because it may quote the alerts. */
export function failureOfReply<Code>(
  errors: ReplyErrors<Code>,
  code: Code,
  message: string,
): SendFailure {
  const listed = ERROR_CLASSES.find((each) => errors[each].includes(code));
  return { kind: 'failed', ...FAILURES[listed ?? classOfText(message)], message };
}

function classOfText(message: string): ErrorClass | 'unknown' {
  if (RATE_LIMIT_TEXT.test(message)) return 'limited';
  return CONTENT_TEXT.test(message) ? 'content' : 'unknown';
}
