import { CodedError } from '../../base/errors.ts';

/**
 * A function is called each time a connection is ready for the request, so that queued notifications hold no bodies.
 */
export type RequestBody = string | (() => RequestContent);

export interface RequestContent {
  readonly bytes: Buffer;
  /** Headers that are derived from `bytes`, by canonical name. Values must be ASCII. */
  readonly headers?: Readonly<Record<string, string>>;
}

export function contentOf(body: RequestBody): RequestContent {
  return typeof body === 'string' ? { bytes: Buffer.from(body) } : body();
}

export interface HttpRequest {
  readonly method: string;
  /** May contain credentials; never log it. */
  readonly url: string;
  /** Reuse one object for requests with the same headers: its prepared form is cached. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: RequestBody;
  readonly signal: AbortSignal;
  /** Makes a truncated response an error. Set it for queries, but not for notifications. */
  readonly needsFullBody?: boolean;
  /** Replaces `RESPONSE_BODY_LIMIT`. */
  readonly maxResponseBytes?: number | undefined;
  readonly streamBody?: BodyStreamer | undefined;
}

/** Called for a 200 response. The returned function receives the body, by default without a size limit, and must not throw. */
export type BodyStreamer = (headers: HttpResponse['headers']) => (chunk: Buffer) => void;

/** The final response after redirects. */
export interface HttpResponse {
  readonly status: number;
  /** Keyed by lowercase name. */
  readonly headers: Readonly<Record<string, string | readonly string[] | undefined>>;
  /** Decoded as UTF-8 and truncated to `RESPONSE_BODY_LIMIT`. */
  readonly body: string;
  /** Set if the body is incomplete or the headers were unreadable. The status is still valid. */
  readonly isPartial?: boolean;
  /** Set if a redirect dropped the content of the request, so that this is the response to something else. */
  readonly isDiverted?: boolean;
  /** Set if that redirect asked for a sign-in, which shows that the request was not handled. */
  readonly isSignInPage?: boolean;
}

/** Maximum bytes kept of a response. Some services echo the entire message. */
export const RESPONSE_BODY_LIMIT = 1024 * 1024;

/** Sends the HTTP requests of one integration according to its `http_config`. */
export interface HttpSender {
  /** Resolves for any status. Rejects with `HttpError` if there is no response, and promptly when `signal` aborts. */
  send(request: HttpRequest): Promise<HttpResponse>;
  /** Removes this sender's credentials from `text`, because servers may echo the request. */
  redact(text: string): string;
  close(): Promise<void>;
}

/** A request that got no response. The message contains no URL or secret; `code` is the system error code, if any. */
export class HttpError extends CodedError {
  override readonly name = 'HttpError';
}

/** Error code for an aborted request. */
export const ABORTED = 'http_aborted';

/** Error code for a request that was not sent because the process was suspended while it was queued. */
export const OVERDUE = 'http_overdue';
