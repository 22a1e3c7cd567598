import type { Alert } from '../../../alerts/alert.ts';
import { isPagedBy } from '../../../alerts/sources/manual-page.ts';
import { inertName } from '../../../receivers/texts/markup.ts';
import type { Caller } from '../../access/caller.ts';

/** With `any_responder_can_page`, a user's own page can be outside their scope. They may still resolve it. */
export function isOwnPage(alert: Pick<Alert, 'annotations'>, caller: Caller, by = ''): boolean {
  return caller.identity !== undefined && isPagedBy(alert, inertName(caller.requiredAuthor(by)));
}
