import type { FastifyInstance, FastifyRequest } from 'fastify';
import type { Clock } from '../../base/clock.ts';
import type { Logger } from '../../base/logger.ts';
import { parsedObject, textAt } from '../../go/http-client/reply.ts';
import { clientAddress } from '../http/client-address.ts';
import { hasBody } from '../http/early-response.ts';
import type { RejectedPostReason, RejectedPostsMetrics } from './rejected-posts.metrics.ts';

/** With any prefix, because a wrong one is the usual mistake. */
const ALERTS_URL = /^[^?]*\/api\/v[12]\/alerts\/?(?:\?|$)/;
const LOG_INTERVAL_MS = 60_000;
/** In characters, for text that the client controls. */
const MAX_LOGGED_LENGTH = 200;

/** Omits the statuses of authentication and overload, which have their own logs and metrics. */
const REASON_BY_STATUS: Readonly<Record<number, RejectedPostReason>> = {
  400: 'body',
  404: 'path',
  410: 'api_version',
  413: 'body',
  415: 'content_type',
  422: 'body',
};

interface RejectedPostsOptions {
  /** `/` or `/x`. */
  readonly routePrefix: string;
  readonly metrics: RejectedPostsMetrics;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Counts and logs the posts of alerts that are rejected as a whole, which reveals a sender that loses every alert. */
export class RejectedPosts {
  readonly #options: RejectedPostsOptions;
  readonly #loggedAtMs = new Map<RejectedPostReason, number>();

  constructor(options: RejectedPostsOptions) {
    this.#options = options;
  }

  /** Uses a Fastify hook, because a request with a wrong path reaches no controller. */
  observe(server: FastifyInstance): void {
    server.addHook('onSend', (request, { statusCode }, payload, done) => {
      const reason = REASON_BY_STATUS[statusCode];
      if (reason !== undefined && isAlertsPost(request)) this.#record(request, reason, payload);
      done();
    });
  }

  #record({ raw, headers }: FastifyRequest, reason: RejectedPostReason, payload: unknown): void {
    const { routePrefix, metrics, clock, logger } = this.#options;
    // The message of a 404 quotes the URL, which may contain a token.
    const err = reason === 'path' ? '' : textAt(parsedObject(String(payload)) ?? {}, 'message');
    // A response without a message lists invalid alerts. `AlertIntake` has stored the others, and reported these.
    if (reason === 'body' && err === '') return;
    metrics.rejected(reason);
    const nowMs = clock.monotonic();
    if (nowMs - (this.#loggedAtMs.get(reason) ?? -Infinity) < LOG_INTERVAL_MS) return;
    this.#loggedAtMs.set(reason, nowMs);
    logger.warn('alerts rejected; the sender must be reconfigured', {
      reason,
      address: clientAddress(raw.socket),
      user_agent: headers['user-agent']?.slice(0, MAX_LOGGED_LENGTH),
      err: err.slice(0, MAX_LOGGED_LENGTH).toWellFormed() || undefined,
      remedy: remedyOf(reason, routePrefix),
    });
  }
}

/** Excludes scanners, which request other paths or send no body, and uploads that the client has aborted. */
function isAlertsPost({ method, url, headers, raw }: FastifyRequest): boolean {
  // HTTP/2 needs no header to announce a body.
  const mayHaveBody =
    hasBody(headers) ||
    (raw.httpVersionMajor === 2 && 'content-type' in headers && !('content-length' in headers));
  return method === 'POST' && ALERTS_URL.test(url) && mayHaveBody && !raw.socket.destroyed;
}

function remedyOf(reason: RejectedPostReason, routePrefix: string): string {
  const path = `${routePrefix.replace(/\/$/, '')}/api/v2/alerts`;
  switch (reason) {
    case 'path':
      return `post to ${path}; in Prometheus, set path_prefix: ${routePrefix}`;
    case 'api_version':
      return `post to ${path}; in Prometheus, set api_version: v2`;
    case 'content_type':
      return 'set the header Content-Type: application/json';
    case 'body':
      return 'correct the logged error; the body must be a JSON array of alerts, within the size limits';
  }
}
