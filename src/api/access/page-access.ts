import type { AccessControl } from '../../access/access-control.ts';
import { type Identity, subjectOf } from '../../access/identity.ts';
import type { PageAccess } from '../../contract/page.ts';

/** Undefined without access control. */
export function pageAccess(
  access: AccessControl,
  identity: Identity | undefined,
): PageAccess | undefined {
  const permissions = access.permissionsOf(identity);
  if (permissions === undefined) return undefined;
  const user = identity && {
    name: identity.name,
    subject: subjectOf(identity),
    canSignOut: identity.isSession === true || identity.kind === 'basic',
  };
  return {
    canView: permissions.has('viewer'),
    ...(user && { user }),
    signInMethods: [
      ...(access.policy?.sso === undefined ? [] : (['oidc'] as const)),
      ...(access.hasPasswords ? (['password'] as const) : []),
    ],
  };
}
