import { hash } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { Clock } from '../base/clock.ts';
import { DAY_MS } from '../base/duration.ts';
import { Logger } from '../base/logger.ts';
import { Random } from '../base/random.ts';
import { Secret } from '../base/secret.ts';
import type { RecordCollection } from '../cluster/records/record-collection.ts';
import { Records } from '../cluster/records/records.ts';
import {
  type Revocation,
  REVOCATION_KIND,
  SESSION_KEY_KIND,
  type SessionKey,
} from './session-kinds.ts';

/** How long a generated key is used for new sessions. */
const KEY_ROTATION_MS = 30 * DAY_MS;
/** Beyond this, a sign-out revokes all of the user's older sessions with one record. */
const MAX_REVOCATIONS_PER_USER = 20;
/** About 500 KiB of heap. The second half is reserved for records that cover a whole user. */
const MAX_REVOCATIONS = 2000;
const EVERYONE = '*';

export interface SessionReference {
  /** Such as `basic:alice`. */
  readonly subject: string;
  /** The encrypted value of the cookie, which is unique to the session. */
  readonly token: string;
  readonly expiresAtMs: number;
}

/** The replicated state of sessions: generated keys, and revocations. A change resolves once the peers have it. */
@Injectable()
export class SessionStore {
  readonly #keys: RecordCollection<SessionKey>;
  readonly #revocations: RecordCollection<Revocation>;

  constructor(
    private readonly records: Records,
    private readonly clock: Clock,
    private readonly random: Random,
    private readonly logger: Logger,
  ) {
    this.#keys = records.collection(SESSION_KEY_KIND);
    this.#revocations = records.collection(REVOCATION_KIND);
  }

  /** Newest first. */
  get keys(): readonly Secret[] {
    return [...this.#keys.values()]
      .sort((a, b) => b.expiresAtMs - a.expiresAtMs)
      .map(({ secret }) => new Secret(secret));
  }

  /** Generates a key, unless the newest one outlives a session that starts now. */
  async ensureKey(sessionMs: number): Promise<void> {
    const nowMs = this.clock.now();
    if ([...this.#keys.values()].some(({ expiresAtMs }) => expiresAtMs > nowMs + sessionMs)) return;
    const secret = Buffer.from(this.random.bytes(32)).toString('base64url');
    const id = Buffer.from(this.random.bytes(12)).toString('base64url');
    const key = { id, secret, expiresAtMs: nowMs + sessionMs + KEY_ROTATION_MS };
    await Promise.all([this.#keys.save([key], nowMs), this.records.replicated(SESSION_KEY_KIND)]);
  }

  isRevoked(session: SessionReference): boolean {
    return [...idsOf(session), EVERYONE].some(
      (id) => (this.#revocations.get(id)?.expiresAtMs ?? 0) >= session.expiresAtMs,
    );
  }

  async revoke(session: SessionReference): Promise<void> {
    const nowMs = this.clock.now();
    this.#revocations.collect(nowMs);
    const revocation = { id: this.#narrowestId(session), expiresAtMs: session.expiresAtMs };
    await Promise.all([
      this.#revocations.save([revocation], nowMs),
      this.records.replicated(REVOCATION_KIND),
    ]);
  }

  /** At a limit, a revocation covers more sessions, because dropping one would make its cookie valid again. */
  #narrowestId(session: SessionReference): string {
    const [sessionId, userId] = idsOf(session);
    const { size } = this.#revocations;
    const ofUser = [...this.#revocations.values()].filter(({ id }) => id.startsWith(userId));
    if (ofUser.length < MAX_REVOCATIONS_PER_USER && size < MAX_REVOCATIONS / 2) return sessionId;
    if (size < MAX_REVOCATIONS || this.#revocations.get(userId) !== undefined) return userId;
    this.logger.warn('too many session revocations; ending the older sessions of all users', {
      limit: MAX_REVOCATIONS,
    });
    return EVERYONE;
  }
}

/** Digests, so that a record has a fixed size and reveals no cookie. */
function idsOf({ subject, token }: SessionReference): readonly [session: string, user: string] {
  const digest = (text: string): string => hash('sha256', text, 'base64url').slice(0, 22);
  const user = digest(subject);
  return [`${user}.${digest(token)}`, user];
}
