import { createContext, useContext, useMemo } from 'react';
import type { ReactElement } from 'react';
import { usePermissions } from '../access/use-permissions.ts';
import type { AlertGroup, AlertsResponse } from '../../contract/alerts.ts';
import { isBroad } from '../base/matchers.ts';
import { randomId } from '../base/random-id.ts';
import { settleEach } from '../base/settle-each.ts';
import { useT } from '../i18n/i18n.tsx';
import { fetchGroups, MAX_PAGE_SIZE } from '../queries/alerts.ts';
import { fetchPreview } from '../queries/silences.ts';
import { type GroupSilence, SilenceGroupsDialog } from '../silences/silence-groups-dialog.tsx';
import { showDialog } from '../ui/dialog.tsx';
import { Icon } from '../ui/icons.tsx';
import { type Selection, SelectionBar, useSelection } from '../ui/list/selection.tsx';
import { chosen, type ChosenGroup, useAcknowledgeGroups } from './acknowledge-group.tsx';
import { groupMatchers } from './alerts-url.ts';
import type { Item } from './items.ts';
import { nameOfGroup } from './location.ts';
import { ListContext } from './view-context.ts';

export const SelectionContext = createContext<Selection<ChosenGroup> | undefined>(undefined);

/**
 * Deselects the rows that resolve or that someone acknowledges. If the list has further pages, a missing row may only
 * have moved to one that is not loaded, so it stays selected.
 */
export function useGroupSelection(
  name: string,
  response: AlertsResponse,
  items: readonly Item[],
): Selection<ChosenGroup> {
  const isComplete = response.page.length === response.groups;
  const refresh = useMemo(() => {
    const listed = new Map(
      items.flatMap((item) => (item.kind === 'group' ? [[item.key, item.group] as const] : [])),
    );
    return (row: ChosenGroup): ChosenGroup | undefined => {
      const group = listed.get(row.id);
      if (group === undefined) return isComplete ? undefined : row;
      return row.count > 0 && chosen(group).count === 0 ? undefined : { ...row, group };
    };
  }, [items, isComplete]);
  return useSelection(name, refresh);
}

/** The actions on the selected rows. */
export function SelectedGroups({
  selection,
  response,
}: {
  readonly selection: Selection<ChosenGroup>;
  readonly response: AlertsResponse;
}): ReactElement {
  const t = useT();
  const { listing } = useContext(ListContext);
  const { denial } = usePermissions();
  const acknowledge = useAcknowledgeGroups();
  const silencesOf = useGroupSilences();
  const rows = [...selection.rows.values()];
  const loadAll = async (): Promise<readonly ChosenGroup[]> => {
    const isComplete = response.page.length === response.groups;
    const groups = isComplete ? response.page : await fetchGroups(listing);
    return groups.filter((group) => denial({ group }) === undefined).map(chosen);
  };
  return (
    <SelectionBar
      selection={selection}
      summary={t('selection.count', { n: rows.length })}
      total={response.groups}
      limit={MAX_PAGE_SIZE}
      loadAll={loadAll}
    >
      <button
        type="button"
        className="button button-primary"
        data-acknowledge-selection
        onClick={() =>
          acknowledge(
            rows.filter(({ count }) => count > 0),
            selection.keep,
          )
        }
      >
        <Icon name="user-check" />
        {t('selection.acknowledge')}
      </button>
      <button
        type="button"
        className="button button-bulk"
        data-silence-selection
        onClick={() =>
          showDialog(<SilenceGroupsDialog load={() => silencesOf(rows)} onSent={selection.keep} />)
        }
      >
        <Icon name="bell-off" />
        {t('selection.silence')}
      </button>
    </SelectionBar>
  );
}

/** Returns a function that finds the narrowest silence for each row, and counts what it would match. */
function useGroupSilences(): (rows: readonly ChosenGroup[]) => Promise<readonly GroupSilence[]> {
  const t = useT();
  const { view, common } = useContext(ListContext);
  const silenceOf = async (group: AlertGroup): Promise<GroupSilence> => {
    const name = nameOfGroup(group, common) || t('alerts.noGroupLabels');
    const own = groupMatchers(view, group);
    if (own.every(isBroad)) throw new Error(t('silenceGroups.tooBroad', { name }));
    const first = await fetchPreview({ matchers: own, limit: 0 });
    const matchers = [...own, ...(first.missing ?? [])];
    const preview = first.missing ? await fetchPreview({ matchers, limit: 0 }) : first;
    const unseen = Math.max(0, preview.alerts - group.counts.total);
    return { ...preview, id: group.id, key: randomId(), name, matchers, unseen };
  };
  return async (rows) => {
    const results = await settleEach(rows, ({ group }) => silenceOf(group));
    // The notification groups of two receivers can have the same alerts.
    const byMatchers = new Map<string, GroupSilence>();
    for (const each of results) {
      if (each instanceof Error) throw each;
      byMatchers.set(JSON.stringify(each.matchers), each);
    }
    return [...byMatchers.values()];
  };
}
