import { type Role, ROLES } from '../contract/roles.ts';
import { implies, impliesAll, pinnedValues } from '../labels/matchers/implication.ts';
import { createMatcher, type Matcher, matchesAll } from '../labels/matchers/matcher.ts';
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

/** The matchers on each label for which no value satisfies both them and the scope. */
function conflicting(matchers: readonly Matcher[], scope: readonly Matcher[]): readonly Matcher[] {
  const names = new Set(scope.map(({ name }) => name));
  const both = [...matchers, ...scope];
  const impossible = new Set([...names].filter((name) => pinnedValues(both, name)?.length === 0));
  return matchers.filter(({ name }) => impossible.has(name));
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

  /** The matchers that contradict the grants. Empty if adding matchers can satisfy a grant. */
  conflictsOf(matchers: readonly Matcher[]): readonly Matcher[] {
    const conflicts = this.#scopes.map((scope) => conflicting(matchers, scope));
    return conflicts.some(({ length }) => length === 0) ? [] : [...new Set(conflicts.flat())];
  }

  /** The labels of an alert that contradict the grants, such as `team="db"`. They tell the client whom to ask. */
  ownerOf(labels: Pairs): string {
    const matchers = labels.names.map((name) => createMatcher('=', name, labels.get(name)));
    return this.conflictsOf(matchers).join(', ');
  }

  /**
   * The matchers that bring `matchers` into the scope of the first grant that they do not contradict. With `labels`, that
   * grant must cover them. Empty without such a grant, because the silence would mute nothing, or not the intended alert.
   */
  missingFrom(matchers: readonly Matcher[], labels?: Pairs): readonly Matcher[] {
    if (this.coversMatchers(matchers)) return [];
    const missing = this.#scopes
      .filter((scope) => labels === undefined || matchesAll(scope, labels))
      .filter((scope) => conflicting(matchers, scope).length === 0)
      .map((scope) => scope.filter((required) => !implies(matchers, required)));
    // Dropping a value that the user has listed, as in `team=~"db|web"`, would go unnoticed.
    const isOpen = ({ name }: Matcher): boolean => pinnedValues(matchers, name) === undefined;
    return missing.find((each) => each.every(isOpen)) ?? [];
  }

  /**
   * For each grant, the matchers that would bring `matchers` into its scope, such as `team="db" or team="web"`. Omits the
   * grants that they contradict, unless that leaves none.
   */
  describeMissing(matchers: readonly Matcher[] = []): string {
    const possible = this.#scopes.filter((scope) => conflicting(matchers, scope).length === 0);
    const missing = (possible.length > 0 ? possible : this.#scopes).map((scope) =>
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
