import type { FastifyRequest } from 'fastify';
import type { Identity } from '../../access/identity.ts';
import type { Permissions } from '../../access/permissions.ts';
import {
  hasRequiredLabel,
  type SilenceDraft,
  type SilenceRules,
  violatedRule,
} from '../../access/silence-rules.ts';
import type { Alert } from '../../alerts/alert.ts';
import { messageOf } from '../../base/errors.ts';
import { createMatcher, type Matcher } from '../../labels/matchers/matcher.ts';
import type { MatcherRecord } from '../../state/records/records.ts';
import { clientAddress } from '../http/client-address.ts';
import { authorOf } from './author-header.ts';
import type { ApiError } from '../http/api-error.ts';

/** A request that has passed `AccessGuard`. */
export interface AuthorizedRequest {
  readonly caller: Caller;
}

type MatcherSets = readonly (readonly MatcherRecord[])[];

export interface CallerOptions {
  readonly request: Pick<FastifyRequest['raw'], 'headers' | 'socket'>;
  /** Undefined for an anonymous client. */
  readonly identity: Identity | undefined;
  /** Undefined without `access`, when every client may do everything. */
  readonly permissions: Permissions | undefined;
  readonly rules: SilenceRules | undefined;
  /** Creates an error in the format of the requested API. */
  readonly reject: (status: 400 | 403, message: string) => ApiError;
}

/** The client of one request, with the checks that depend on what the request changes. The checks throw ApiError. */
export class Caller {
  readonly identity: Identity | undefined;
  readonly permissions: Permissions | undefined;
  /** The silence rules that apply to this client. */
  readonly rules: SilenceRules | undefined;
  readonly #request: CallerOptions['request'];
  readonly #reject: CallerOptions['reject'];

  constructor({ request, identity, permissions, rules, reject }: CallerOptions) {
    this.identity = identity;
    this.permissions = permissions;
    this.rules = permissions?.has('admin') === true ? undefined : rules;
    this.#request = request;
    this.#reject = reject;
  }

  /** The IP address of the client or of its proxy. */
  get address(): string | undefined {
    return clientAddress(this.#request.socket);
  }

  /** The unverified name in `X-Tocsin-Author`; empty without that header. */
  get authorHeader(): string {
    return authorOf(this.#request.headers);
  }

  /** Whether the client's grants limit it to some alerts. */
  get isScoped(): boolean {
    return this.#scope !== undefined;
  }

  /** Undefined unless the client may act on some alerts, but not on all. */
  get responderScope(): Permissions | undefined {
    return this.permissions?.has('responder') === true ? this.#scope : undefined;
  }

  /** The author to store. With `access`, the verified name replaces the claimed one, but tokens act for others. */
  author(claimed: string): string {
    if (this.permissions === undefined || this.identity === undefined) return claimed;
    const { kind, name } = this.identity;
    if (kind !== 'token' || claimed === '' || claimed === name) return name;
    const suffix = ` (via ${name})`;
    // An edit sends the stored author back.
    return claimed.endsWith(suffix) ? claimed : claimed + suffix;
  }

  /** Like `author`, but defaults to the authenticated user, and rejects a request that has neither. */
  requiredAuthor(claimed = ''): string {
    const by = this.author(claimed.trim()) || this.identity?.name;
    if (by === undefined) throw this.#reject(400, 'missing required field "by"');
    return by;
  }

  /** Checks a silence to be stored against the client's grants and the silence rules. */
  checkNewSilence(
    draft: Omit<SilenceDraft, 'matcherSets'> & { readonly matcherSets: MatcherSets },
    nowMs: number,
  ): void {
    const scope = this.#scope;
    if (scope === undefined && this.rules === undefined) return;
    const matcherSets = this.#compile(draft.matcherSets);
    const outside = scope && matcherSets.find((matchers) => !scope.coversMatchers(matchers));
    if (scope !== undefined && outside !== undefined)
      throw this.#reject(
        403,
        `silence is outside your scope: ${silenceAdvice(scope, outside)}`,
      ).withReason({ type: 'silenceScope' });
    const violation = this.rules && violatedRule(this.rules, { ...draft, matcherSets }, nowMs);
    if (violation !== undefined)
      throw this.#reject(400, violation.message).withReason({ type: violation.type });
  }

  /** Whether the client's scope and the silence rules allow a silence with these matchers. */
  maySilence(matchers: readonly Matcher[]): boolean {
    const isInScope = this.#scope?.coversMatchers(matchers) ?? true;
    return isInScope && (this.rules === undefined || hasRequiredLabel(this.rules, matchers));
  }

  /** Checks that the client may edit or expire a stored silence. `name` is its ID or name. */
  checkStoredSilence(name: string, matcherSets: MatcherSets): void {
    const scope = this.#scope;
    if (scope === undefined || this.#coversStored(scope, matcherSets)) return;
    throw this.#reject(
      403,
      `silence ${JSON.stringify(name)} is outside your scope: you can change only silences with ${scope.describeMissing()}`,
    );
  }

  /** Flags the view of a silence that `checkStoredSilence` would reject for a responder. */
  markSilence<View>(view: View, matcherSets: MatcherSets): View & { readonly outOfScope?: true } {
    const scope = this.responderScope;
    const isOutside = scope !== undefined && !this.#coversStored(scope, matcherSets);
    return { ...view, ...(isOutside && { outOfScope: true }) };
  }

  /** Whether the client may override a schedule with these matchers: it must be able to silence them. */
  mayOverride(matchers: readonly Matcher[]): boolean {
    if (this.permissions?.has('responder') === false) return false;
    return this.#scope?.coversMatchers(matchers) ?? true;
  }

  checkOverride(schedule: string, matchers: readonly Matcher[]): void {
    if (this.mayOverride(matchers)) return;
    throw this.#reject(
      403,
      `schedule ${JSON.stringify(schedule)} is outside your scope: you can override only schedules with the matchers ${this.#scope?.describeMissing() ?? ''}`,
    );
  }

  /** Checks that the client is this person, whose contact methods it can then test without the admin role. */
  checkIsPerson(name: string): void {
    const own = this.identity?.person;
    if (own === name) return;
    throw this.#reject(
      403,
      own === undefined
        ? 'this test requires the admin role; to test your own contact methods, set your sign-in ID as your user in people'
        : `this test requires the admin role; you can test only the contact methods of ${JSON.stringify(own)}`,
    );
  }

  /** Checks that all of the alerts are in scope. */
  checkAlerts(alerts: readonly Pick<Alert, 'labels'>[]): void {
    const scope = this.#scope;
    const outside = scope && alerts.find(({ labels }) => !scope.coversAlert(labels));
    if (scope === undefined || outside === undefined) return;
    throw this.#reject(
      403,
      `alert ${outside.labels.fingerprint} is outside your scope: expected ${scope.describeMissing()}`,
    );
  }

  /** Checks that every alert with these labels is in scope, whatever other labels it has. */
  checkFutureAlerts(labels: Readonly<Record<string, string>>): void {
    const scope = this.#scope;
    const matchers = Object.entries(labels).map(([name, value]) => createMatcher('=', name, value));
    if (scope === undefined || scope.coversMatchers(matchers)) return;
    throw this.#reject(
      403,
      `this acknowledgement includes new alerts outside your scope: expected ${scope.describeMissing(matchers)}; acknowledge the alerts yourself instead`,
    );
  }

  /** Narrows a group to the alerts in scope. Rejects a group that has only other alerts. */
  alertsInScope(alerts: readonly Alert[]): readonly Alert[] {
    const scope = this.#scope;
    const inScope = scope ? alerts.filter(({ labels }) => scope.coversAlert(labels)) : alerts;
    if (inScope.length === 0) this.checkAlerts(alerts);
    return inScope;
  }

  /** Undefined if the client may act on every alert. */
  get #scope(): Permissions | undefined {
    return this.permissions?.isUnscoped === false ? this.permissions : undefined;
  }

  /** A peer can store a pattern that does not compile here. Such a silence is in no scope. */
  #coversStored(scope: Permissions, sets: MatcherSets): boolean {
    try {
      return this.#compile(sets).every((matchers) => scope.coversMatchers(matchers));
    } catch {
      return false;
    }
  }

  #compile(sets: MatcherSets): readonly (readonly Matcher[])[] {
    try {
      return sets.map((set) =>
        set.map(({ operator, name, value }) => createMatcher(operator, name, value)),
      );
    } catch (error) {
      throw this.#reject(400, `invalid silence: ${messageOf(error)}`);
    }
  }
}

/** With a matcher that contradicts its own, or the labels of a reassigned alert, the silence would mute nothing. */
function silenceAdvice(scope: Permissions, matchers: readonly Matcher[]): string {
  const owner = scope.conflictsOf(matchers).join(', ');
  if (owner === '')
    return `add ${scope.describeMissing(matchers)}; for other alerts, even those reassigned to you, ask their team or an admin`;
  return `ask a responder for ${owner} or an admin to create it; you can silence only alerts with ${scope.describeMissing()}, even after a reassignment`;
}
