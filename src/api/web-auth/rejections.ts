import { Injectable } from '@nestjs/common';
import type { IncomingMessage } from 'node:http';
import type { TLSSocket } from 'node:tls';
import { Clock } from '../../base/clock.ts';
import { type LogFields, Logger } from '../../base/logger.ts';
import { clientAddress } from '../http/client-address.ts';
import type { EndpointOptions } from '../http/endpoint.ts';
import { NO_CERTIFICATE } from './client-certificate.ts';
import { type RejectionReason, WebAuthMetrics } from './web-auth.metrics.ts';

const LOG_INTERVAL_MS = 60_000;
const MAX_LOGGED_SUBJECT_LENGTH = 200;

export interface RejectedRequest {
  readonly request: Pick<IncomingMessage, 'method'> & {
    readonly socket: { readonly remoteAddress?: string | undefined };
  };
  readonly reason: RejectionReason;
  /** The route's pattern. The requested URL is never logged, because it may contain a token. */
  readonly path: string | undefined;
  readonly endpoint: Pick<EndpointOptions, 'role'> | undefined;
  /** Undefined unless the client is authenticated. */
  readonly subject?: string | undefined;
  /** Called only if the rejection is logged. */
  readonly details: () => LogFields;
}

/** Counts and logs the requests and connections that authentication or authorization rejects. */
@Injectable()
export class Rejections {
  readonly #logger: Logger;
  /** Keys contain nothing that an anonymous client can choose freely, which limits both this set and the log. */
  readonly #logged = new Set<string>();
  #intervalEndMs = -Infinity;

  constructor(
    private readonly metrics: WebAuthMetrics,
    private readonly clock: Clock,
    logger: Logger,
  ) {
    this.#logger = logger.with({ component: 'web' });
  }

  /** Logs once per interval for each route, reason and subject. */
  record({ request, reason, path, endpoint, subject, details }: RejectedRequest): void {
    this.metrics.rejected(reason, endpoint);
    if (!this.#isFirstInInterval([path, endpoint && request.method, reason, subject])) return;
    this.#logger.warn('request rejected', {
      method: request.method,
      route: path,
      reason,
      address: clientAddress(request.socket),
      ...details(),
    });
  }

  /** Logs once per interval for each problem. Call it before the socket is closed. */
  recordCertificate(
    socket: Pick<TLSSocket, 'remoteAddress' | 'getPeerX509Certificate'>,
    problem: string,
  ): void {
    // The route is unknown. A client that has a certificate may be a sender; probes and scanners have none.
    const endpoint = problem === NO_CERTIFICATE ? undefined : ({ role: 'sender' } as const);
    this.metrics.rejected('no_certificate', endpoint);
    if (!this.#isFirstInInterval([problem])) return;
    // Undefined if the subject is empty, as in SPIFFE certificates.
    const subject = socket.getPeerX509Certificate()?.subject;
    this.#logger.warn('client certificate rejected', {
      address: clientAddress(socket),
      subject: subject?.replaceAll('\n', ', ').slice(0, MAX_LOGGED_SUBJECT_LENGTH),
      err: problem,
    });
  }

  #isFirstInInterval(parts: readonly unknown[]): boolean {
    const nowMs = this.clock.monotonic();
    if (nowMs >= this.#intervalEndMs) {
      this.#logged.clear();
      this.#intervalEndMs = nowMs + LOG_INTERVAL_MS;
    }
    const key = JSON.stringify(parts);
    if (this.#logged.has(key)) return false;
    this.#logged.add(key);
    return true;
  }
}
