import { createHmac, hash, timingSafeEqual } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { Flags } from '../../base/flags/flags.ts';
import type { Commit, Reloadable } from '../../base/reloadable.ts';
import type { Secret } from '../../base/secret.ts';
import type { Steps } from '../../base/time-slices.ts';
import type { ButtonService } from '../../contract/buttons.ts';
import { DIGEST_ID_LENGTH, DigestGroups } from './digest-groups.ts';

/** A link can be used repeatedly until it expires, because email scanners open it too. */
const LINK_TTL_MS = 7 * 24 * 3_600_000;

/** A group's link is dated at the next full hour, so that retries and replicas send identical messages. */
const LINK_STEP_MS = 3_600_000;

/**
 * Lengths of a token's parts: creation time in seconds, group or digest ID, signature. Hexadecimal,
 * so that no chat markup can alter it.
 */
const TIME = 8;
const GROUP = 16;
const SIGNATURE = 32;
const TOKEN_LENGTHS = [GROUP, DIGEST_ID_LENGTH].map((id) => TIME + id + SIGNATURE);

/** Part of the signature, so that a token of one type is never valid as another. */
type TokenType = 'ack' | 'answer' | ButtonService;

/** The result of verifying a token. `groups` come from `linkedGroup`. */
export type ReadLink =
  | { readonly kind: 'good'; readonly groups: ReadonlySet<string> }
  | { readonly kind: 'expired' }
  /** Not signed with a configured key, or its digest is not stored. */
  | { readonly kind: 'unknown' };

/** Identifies a group by its key alone, so that every receiver's link leads to the same alerts. */
export function linkedGroup(groupKey: string): string {
  return hash('sha256', groupKey).slice(0, GROUP);
}

interface LinksConfig {
  readonly linkKeys: readonly Secret[];
}

/** Signed links that let users acknowledge a group or a digest without logging in. */
@Injectable()
export class AckLinks implements Reloadable<LinksConfig> {
  /** Followed by the token. */
  readonly baseUrl: string;
  #keys: readonly Secret[] = [];

  constructor(
    private readonly digests: DigestGroups,
    flags: Flags,
  ) {
    this.baseUrl = `${flags.externalUrl.href}/ack/`;
  }

  /** Whether a signing key is configured. */
  get areOn(): boolean {
    return this.#keys.length > 0;
  }

  prepare({ linkKeys }: LinksConfig): Commit {
    return () => this.replace(linkKeys);
  }

  /** The first key signs; all keys verify. */
  replace(keys: readonly Secret[]): void {
    this.#keys = keys;
  }

  /** Undefined without a key. */
  urlOf(groupKey: string, nowMs: number): string | undefined {
    return this.#link(linkedGroup(groupKey), Math.ceil(nowMs / LINK_STEP_MS) * LINK_STEP_MS);
  }

  /** One link for several groups. Undefined without a key. */
  digestUrlOf(groupKeys: readonly string[], nowMs: number): string | undefined {
    const id = this.digests.add(groupKeys.map(linkedGroup), nowMs, nowMs + LINK_TTL_MS);
    return this.#link(id, nowMs);
  }

  /** Keeps the hashes of the alerts that have left a group, by its key, until its last link has expired. */
  addMovedAlerts(moved: ReadonlyMap<string, string[]>, nowMs: number): Steps<void> {
    const lists = moved.entries().map(([key, hashes]) => [linkedGroup(key), hashes] as const);
    return this.digests.extend(lists, nowMs, nowMs + LINK_TTL_MS + LINK_STEP_MS);
  }

  /** `group` comes from `linkedGroup`. */
  movedAlertsOf(group: string): readonly string[] {
    return this.digests.get(group) ?? [];
  }

  /** Whether a URL leads to the acknowledgement page. */
  isLink(url: string): boolean {
    return url.startsWith(this.baseUrl);
  }

  read(token: string, nowMs: number): ReadLink {
    const signed = TOKEN_LENGTHS.includes(token.length) ? this.verify('ack', token) : undefined;
    if (signed === undefined) return { kind: 'unknown' };
    const sentAtMs = Number.parseInt(signed.slice(0, TIME), 16) * 1000;
    if (nowMs - sentAtMs > LINK_TTL_MS) return { kind: 'expired' };
    const id = signed.slice(TIME);
    const groups = id.length === GROUP ? [id] : this.digests.get(id);
    return groups === undefined ? { kind: 'unknown' } : { kind: 'good', groups: new Set(groups) };
  }

  /** The URL for a hexadecimal payload. Undefined without a key. */
  sign(type: TokenType, payload: string): string | undefined {
    const token = this.tokenOf(type, payload);
    return token && this.baseUrl + token;
  }

  /** A hexadecimal payload with its signature. Undefined without a key. */
  tokenOf(type: TokenType, payload: string): string | undefined {
    const [key] = this.#keys;
    return key && payload + signature(type, payload, key);
  }

  /** The payload of a token that one of the keys has signed. */
  verify(type: TokenType, token: string): string | undefined {
    if (token.length <= SIGNATURE || !/^[0-9a-f]+$/.test(token)) return undefined;
    const payload = token.slice(0, -SIGNATURE);
    const given = Buffer.from(token.slice(-SIGNATURE));
    const isSigned = this.#keys.some((key) =>
      timingSafeEqual(given, Buffer.from(signature(type, payload, key))),
    );
    return isSigned ? payload : undefined;
  }

  #link(id: string, nowMs: number): string | undefined {
    const time = Math.floor(nowMs / 1000)
      .toString(16)
      .padStart(TIME, '0');
    return this.sign('ack', time + id);
  }
}

function signature(type: TokenType, payload: string, key: Secret): string {
  const made = createHmac('sha256', key.reveal()).update(`tocsin/${type} ${payload}`);
  return made.digest('hex').slice(0, SIGNATURE);
}
