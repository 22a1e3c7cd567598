import { useContext } from 'react';
import { usePermissions } from '../access/use-permissions.ts';
import type { AlertView } from '../../contract/alert-view.ts';
import type { AlertGroup } from '../../contract/alerts.ts';
import { AcknowledgeDialog } from '../acknowledgements/acknowledge-dialog.tsx';
import type { TargetGroup } from '../acknowledgements/target-alerts.tsx';
import { settleEach } from '../base/settle-each.ts';
import { useT } from '../i18n/i18n.tsx';
import { type AlertListing, alertsIn } from '../queries/alerts.ts';
import { showDialog } from '../ui/dialog.tsx';
import { nameOfGroup, titleOf } from './location.ts';
import { ListContext } from './view-context.ts';

/** A row to act on. */
export interface ChosenGroup {
  readonly id: string;
  readonly group: AlertGroup;
  /** Its number of unacknowledged alerts when the user chose it. */
  readonly count: number;
}

export function chosen(group: AlertGroup): ChosenGroup {
  return { id: group.id, group, count: group.counts.total - (group.counts.acknowledged ?? 0) };
}

/** Returns a function that loads all alerts of a row, except those outside the user's scope, which the server would reject. */
export function useGroupAlerts(): (
  group: AlertGroup,
  filter?: Pick<AlertListing, 'acknowledged'>,
) => Promise<readonly AlertView[]> {
  const { listing } = useContext(ListContext);
  const { denial } = usePermissions();
  return async (group, filter) => {
    // A row with a single alert already has it.
    const alerts =
      group.counts.total === 1 ? group.alerts : await alertsIn({ ...listing, ...filter }, group.id);
    return alerts.filter((alert) => denial({ alerts: [alert] }) === undefined);
  };
}

/** Returns a function that opens the acknowledge dialog for the unacknowledged alerts of some rows. */
export function useAcknowledgeGroups(): (
  rows: readonly ChosenGroup[],
  onSent?: (failedIds: readonly string[]) => void,
) => void {
  const t = useT();
  const { common } = useContext(ListContext);
  const { scopeText } = usePermissions();
  const alertsOf = useGroupAlerts();
  const load = async (rows: readonly ChosenGroup[]): Promise<readonly TargetGroup[]> => {
    const results = await settleEach(rows, ({ group }) => alertsOf(group, { acknowledged: false }));
    // An alert that is routed to several receivers is in several notification groups.
    const seen = new Set<string>();
    const groups = rows.flatMap(({ group, count }, index) => {
      const found = results[index] ?? [];
      if (found instanceof Error) throw found;
      const alerts = found.filter(({ fingerprint }) => !seen.has(fingerprint));
      for (const { fingerprint } of alerts) seen.add(fingerprint);
      const name = nameOfGroup(group, common) || t('alerts.noGroupLabels');
      const added = Math.max(0, found.length - count);
      return alerts.length === 0 ? [] : [{ id: group.id, name, alerts, added }];
    });
    if (groups.length > 0) return groups;
    throw new Error(
      scopeText === undefined
        ? t('acknowledge.noneLeft')
        : t('access.alertOutside', { scope: scopeText }),
    );
  };
  return (rows, onSent) => {
    const [only] = rows.length === 1 ? rows : [];
    const name = only && (titleOf(only.group) || t('alerts.noGroupLabels'));
    const count = rows.reduce((sum, row) => sum + row.count, 0);
    showDialog(
      <AcknowledgeDialog name={name} count={count} load={() => load(rows)} onSent={onSent} />,
    );
  };
}
