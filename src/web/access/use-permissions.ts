import type { Labels } from '../../contract/common.ts';
import type { Reassigned } from '../../contract/reassignments.ts';
import type { MeResponse } from '../../contract/status.ts';
import { formatMatcher, type Matcher, matchersOf } from '../base/matchers.ts';
import { pageDefaults } from '../base/page-defaults.ts';
import { useT } from '../i18n/i18n.tsx';
import { useMe } from '../queries/server.ts';
import {
  conflictsOf,
  coversAlert,
  coversSilence,
  grantedScopes,
  type GroupLabels,
  mayCoverGroup,
} from './grants.ts';

interface Reassignable {
  readonly reassigned?: Reassigned;
}

/** The alerts or silences that an action affects. Without either, it needs only the responder role. */
export interface ActionTarget {
  readonly alerts?: readonly (Reassignable & { readonly labels: Labels })[];
  /** An action on a group affects only its alerts in scope, so one is enough. */
  readonly group?: Reassignable & GroupLabels;
  readonly matcherSets?: readonly (readonly Matcher[])[];
  /** Set for an action that a reassignment to the user does not permit, such as a silence. */
  readonly needsScope?: boolean;
}

interface Permissions {
  readonly me: MeResponse | undefined;
  readonly scopes: readonly (readonly Matcher[])[];
  /** The scopes as text; undefined unless they limit the user to some alerts. */
  readonly scopeText: string | undefined;
  /** Why the user may not act on the target; undefined if they may. */
  readonly denial: (target?: ActionTarget) => string | undefined;
}

/** The current user's permissions to silence and acknowledge. */
export function usePermissions(): Permissions {
  const t = useT();
  const me = useMe(pageDefaults.access !== undefined).data;
  const scopes = grantedScopes(me?.grants);
  const isScoped = scopes.length > 0 && scopes.every((scope) => scope.length > 0);
  const scopeText = isScoped
    ? scopes.map((scope) => scope.map(formatMatcher).join(', ')).join(t('access.or'))
    : undefined;
  const denial = ({ alerts = [], group, matcherSets = [], needsScope = false }: ActionTarget = {}):
    string | undefined => {
    if (scopes.length === 0)
      return t(me?.user === undefined ? 'access.needsSignIn' : 'access.needsRole');
    if (scopeText === undefined) return undefined;
    const isHeld = ({ reassigned }: Reassignable): boolean =>
      reassigned?.people.includes(me?.person ?? '') === true;
    const isAssignee = (each: Reassignable): boolean => !needsScope && isHeld(each);
    const isOutside = group !== undefined && !isAssignee(group) && !mayCoverGroup(scopes, group);
    if (
      isOutside ||
      !alerts.every((each) => isAssignee(each) || coversAlert(scopes, each.labels))
    ) {
      const held = needsScope ? [group ?? [], alerts].flat().find(isHeld) : undefined;
      if (held === undefined) return t('access.alertOutside', { scope: scopeText });
      const owner = conflictsOf(scopes, matchersOf({ ...group?.shared, ...held.labels }));
      return owner.length === 0
        ? t('access.reassignedUnowned')
        : t('access.reassigned', { owner: owner.map(formatMatcher).join(', ') });
    }
    if (!matcherSets.every((matchers) => coversSilence(scopes, matchers)))
      return t('access.silenceOutside', { scope: scopeText });
    return undefined;
  };
  return { me, scopes, scopeText, denial };
}
