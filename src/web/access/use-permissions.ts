import type { OutOfScope } from '../../contract/scope.ts';
import type { MeResponse } from '../../contract/status.ts';
import { formatMatcher, type Matcher } from '../base/matchers.ts';
import { pageDefaults } from '../base/page-defaults.ts';
import { useT } from '../i18n/i18n.tsx';
import { useMe } from '../queries/server.ts';

interface Marked {
  readonly outOfScope?: OutOfScope | undefined;
}

/** The server's views of what an action affects. Without any, it needs only the responder role. */
export interface ActionTarget {
  readonly alerts?: readonly Marked[];
  readonly group?: Marked;
  readonly silences?: readonly { readonly outOfScope?: true }[];
  /** Set for an action that a reassignment to the user does not permit, such as a silence. */
  readonly needsScope?: boolean;
}

interface Permissions {
  readonly me: MeResponse | undefined;
  /** The matchers of each grant that allows actions. An empty scope covers all alerts. */
  readonly scopes: readonly (readonly Matcher[])[];
  /** Undefined unless the scopes limit the user to some alerts. */
  readonly scopeText: string | undefined;
  /** Why the user may not act on the target; undefined if they may. */
  readonly denial: (target?: ActionTarget) => string | undefined;
}

export function usePermissions(): Permissions {
  const t = useT();
  const me = useMe(pageDefaults.access !== undefined).data;
  const scopes = me?.grants
    ?.filter(({ role }) => role === 'responder' || role === 'admin')
    .map(({ matchers }) => matchers) ?? [[]];
  const isScoped = scopes.length > 0 && scopes.every(({ length }) => length > 0);
  const scope = scopes.map((each) => each.map(formatMatcher).join(', ')).join(t('access.or'));
  const denial = ({ alerts = [], group = {}, silences = [], needsScope }: ActionTarget = {}):
    string | undefined => {
    if (scopes.length === 0)
      return t(me?.user === undefined ? 'access.needsSignIn' : 'access.needsRole');
    if (silences.some(({ outOfScope }) => outOfScope)) return t('access.silenceOutside', { scope });
    const outside = [group, ...alerts].flatMap(({ outOfScope }) => outOfScope ?? []);
    if (outside.some(({ canRespond }) => !canRespond)) return t('access.alertOutside', { scope });
    if (outside[0] === undefined || needsScope !== true) return undefined;
    const { owner } = outside[0];
    return owner === undefined ? t('access.reassignedUnowned') : t('access.reassigned', { owner });
  };
  return { me, scopes, scopeText: isScoped ? scope : undefined, denial };
}
