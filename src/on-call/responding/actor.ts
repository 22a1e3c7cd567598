import type { Permissions } from '../../access/permissions.ts';
import type { Alert } from '../../alerts/alert.ts';
import type { AuditedCaller } from '../../audit/audit.ts';
import type { Matcher } from '../../labels/matchers/matcher.ts';

/** The client on whose behalf a use case runs. The API's `Caller` implements it, and its checks throw the API's errors. */
export interface Actor extends AuditedCaller {
  /** Undefined unless the client may act on some alerts, but not on all. */
  readonly responderScope: Permissions | undefined;
  /** The name to store for an author that the request claims. */
  author(claimed: string): string;
  checkAlerts(alerts: readonly Pick<Alert, 'labels'>[]): void;
  mayOverride(matchers: readonly Matcher[]): boolean;
  checkOverride(schedule: string, matchers: readonly Matcher[]): void;
}
