import { Injectable } from '@nestjs/common';
import type { FastifyReply } from 'fastify';
import { Clock } from '../../base/clock.ts';
import { ActiveConfig } from '../../config/active-config.ts';
import { StorageStatus } from '../storage-status.ts';
import { checkPage, type CheckView } from './check-page.ts';
import { ackPage, type AckSubject, type Notice } from './page.ts';
import { ACK_POLICY } from './style.ts';
import { languageOf, type AckError, type Language } from './texts.ts';

/** The URL is a credential, so it must not leak through referrers, caches or search engines. */
export const LINK_HEADERS: Readonly<Record<string, string>> = {
  'content-type': 'text/html; charset=utf-8',
  'cache-control': 'no-store',
  'referrer-policy': 'no-referrer',
  'x-robots-tag': 'noindex',
  'x-content-type-options': 'nosniff',
  'x-frame-options': 'deny',
  'content-security-policy': ACK_POLICY,
};

const STATUS: Readonly<Record<AckError, number>> = {
  unknown: 404,
  expired: 410,
  noName: 400,
  noNameToReassign: 400,
  noNameToContinue: 400,
  noneSelected: 400,
  tooLong: 400,
  nothingToAcknowledge: 409,
  firedAgain: 409,
  reassigned: 409,
  noIncident: 409,
  nothingToUndo: 409,
  nothingToUpdate: 409,
  notExtended: 409,
  notEscalated: 409,
  notReassigned: 409,
  notResolved: 409,
  noNote: 400,
  limit: 400,
  saveFailed: 500,
  unavailable: 503,
};

export interface Exchange {
  readonly acceptLanguage: string | undefined;
  readonly reply: FastifyReply;
}

/** Sets the status and headers of a response, and returns its body. */
@Injectable()
export class AckResponses {
  constructor(
    private readonly config: ActiveConfig,
    private readonly storage: StorageStatus,
    private readonly clock: Clock,
  ) {}

  page(exchange: Exchange, notice: Notice | undefined, about?: AckSubject): Buffer {
    if (notice?.kind === 'error') void exchange.reply.code(STATUS[notice.error]);
    const nowMs = this.clock.now();
    return this.#html(exchange, (language) => ackPage({ language, nowMs, notice, about }));
  }

  error(exchange: Exchange, error: AckError, about?: AckSubject): Buffer {
    return this.page(exchange, { kind: 'error', error }, about);
  }

  shiftCheck(exchange: Exchange, check: CheckView['check']): Buffer {
    if (check === 'obsolete') void exchange.reply.code(STATUS.expired);
    const nowMs = this.clock.now();
    const isUnsaved = this.storage.unsaved !== undefined;
    return this.#html(exchange, (language) => checkPage({ check, language, nowMs, isUnsaved }));
  }

  /** Follows a submission, so that reloading the page does not submit the form again. */
  redirect({ reply }: Exchange, location: string): Buffer {
    void reply.headers(LINK_HEADERS).header('location', location);
    return Buffer.alloc(0);
  }

  #html({ acceptLanguage, reply }: Exchange, render: (language: Language) => string): Buffer {
    for (const [name, value] of Object.entries(LINK_HEADERS))
      if (!reply.raw.hasHeader(name)) void reply.header(name, value);
    const language = this.config.current.extensions?.page?.language ?? languageOf(acceptLanguage);
    return Buffer.from(render(language));
  }
}
