import { type Role, ROLES } from '../contract/roles.ts';
import { implies, impliesAll } from '../labels/matchers/implication.ts';
import { type Matcher, matchesAll } from '../labels/matchers/matcher.ts';
import type { Pairs } from '../labels/pairs.ts';
import type { Grant } from './schema.ts';

const INCLUDED_ROLES: Readonly<Record<Role, readonly Role[]>> = {
  viewer: [],
  responder: ['viewer'],
  reloader: [],
  sender: ['reloader'],
  admin: ROLES,
};

function includesRole(role: Role, wanted: Role): boolean {
  return role === wanted || INCLUDED_ROLES[role].includes(wanted);
}

/** The subjects that have at least one of the `wanted` roles. */
export function subjectsWithRole(
  grants: readonly Grant[],
  wanted: readonly Role[],
): readonly string[] {
  const matching = grants.filter(({ role }) => wanted.some((each) => includesRole(role, each)));
  return [...new Set(matching.flatMap(({ to }) => to))];
}

/** The sum of the grants that apply to one client. */
export class Permissions {
  readonly subjects: readonly string[];
  readonly grants: readonly Grant[];

  constructor(allGrants: readonly Grant[], subjects: readonly string[]) {
    this.subjects = subjects;
    this.grants = allGrants.filter(({ to }) => to.some((subject) => subjects.includes(subject)));
  }

  has(wanted: Role): boolean {
    return this.grants.some(({ role }) => includesRole(role, wanted));
  }

  /** Whether the client may silence and acknowledge every alert. */
  get isUnscoped(): boolean {
    return this.#scopes.some((scope) => scope.length === 0);
  }

  coversAlert(labels: Pairs): boolean {
    return this.#scopes.some((scope) => matchesAll(scope, labels));
  }

  /** Any alert that has the same values of these labels as `labels`, which must be in scope, is in scope too. */
  scopeLabels(labels: Pairs): readonly string[] {
    if (this.isUnscoped) return [];
    return this.#scopes.find((scope) => matchesAll(scope, labels))?.map(({ name }) => name) ?? [];
  }

  /** Whether a single grant covers every alert that `matchers` could ever match. */
  coversMatchers(matchers: readonly Matcher[]): boolean {
    return this.#scopes.some((scope) => impliesAll(matchers, scope));
  }

  /** For each grant, the matchers that would bring `matchers` into its scope, such as `team="db" or team="web"`. */
  describeMissing(matchers: readonly Matcher[] = []): string {
    const missing = this.#scopes.map((scope) =>
      scope.filter((required) => !implies(matchers, required)).join(', '),
    );
    return [...new Set(missing)].join(' or ');
  }

  get #scopes(): readonly (readonly Matcher[])[] {
    return this.grants
      .filter(({ role }) => role === 'responder' || role === 'admin')
      .map(({ matchers }) => matchers);
  }
}
