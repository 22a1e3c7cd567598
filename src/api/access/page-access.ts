import type { AccessControl } from '../../access/access-control.ts';
import { type Identity, subjectOf } from '../../access/identity.ts';
import type { PageView } from '../../config/page.ts';
import type { PageAccess } from '../../contract/page.ts';

/** Undefined without access control. */
export function pageAccess(
  access: AccessControl,
  identity: Identity | undefined,
  views: readonly PageView[] = [],
): PageAccess | undefined {
  const permissions = access.permissionsOf(identity);
  if (permissions === undefined) return undefined;
  const user = identity && {
    name: identity.name,
    subject: subjectOf(identity),
    canSignOut: identity.isSession === true || identity.kind === 'basic',
  };
  const viewsInScope = views
    .filter(({ matchers }) => !permissions.isUnscoped && permissions.coversMatchers(matchers))
    .map(({ name }) => name);
  return {
    canView: permissions.has('viewer'),
    ...(user && { user }),
    ...(viewsInScope.length > 0 && { viewsInScope }),
    signInMethods: [
      ...(access.policy?.sso === undefined ? [] : (['oidc'] as const)),
      ...(access.hasPasswords ? (['password'] as const) : []),
    ],
  };
}
