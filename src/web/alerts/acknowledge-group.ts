import { useContext } from 'react';
import { usePermissions } from '../access/use-permissions.ts';
import type { AlertGroup } from '../../api/contract/alerts.ts';
import { setAcknowledgeTarget } from '../acknowledgements/acknowledge-target.ts';
import { formatMatcher } from '../base/matchers.ts';
import { useT } from '../i18n/i18n.tsx';
import { unacknowledgedIn } from '../queries/alerts.ts';
import { titleOf } from './location.ts';
import { ListContext } from './view-context.ts';

/**
 * The number of unacknowledged alerts in a group, and a function that opens the dialog for them.
 */
export function useAcknowledgeGroup(group: AlertGroup): {
  readonly left: number;
  readonly openDialog: () => void;
} {
  const t = useT();
  const { listing } = useContext(ListContext);
  const { id, counts } = group;
  const left = counts.total - (counts.acknowledged ?? 0);
  const name = titleOf(group) || t('alerts.noGroupLabels');
  const { scopes, scopeText } = usePermissions();
  // The server rejects a list with any alert outside the user's scope.
  const alerts = async (): Promise<readonly string[]> => {
    if (scopeText === undefined) return unacknowledgedIn(listing, id);
    const found = await Promise.all(
      scopes.map((scope) =>
        unacknowledgedIn(
          { ...listing, filters: [...listing.filters, ...scope.map(formatMatcher)] },
          id,
        ),
      ),
    );
    if (found.flat().length === 0) throw new Error(t('access.alertOutside', { scope: scopeText }));
    return [...new Set(found.flat())];
  };
  const openDialog = (): void => setAcknowledgeTarget({ name, count: left, alerts });
  return { left, openDialog };
}
