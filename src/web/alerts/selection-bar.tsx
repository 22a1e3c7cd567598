import { useContext } from 'react';
import type { ReactElement } from 'react';
import type { AlertsResponse } from '../../contract/alerts.ts';
import { toError } from '../base/settle-each.ts';
import { useT } from '../i18n/i18n.tsx';
import { firstUnacknowledgedGroups } from '../queries/alerts.ts';
import { useShortcuts } from '../shell/shortcuts.ts';
import { showToast } from '../shell/toasts.tsx';
import { Icon } from '../ui/icons.tsx';
import { useAcknowledgeGroups } from './acknowledge-group.ts';
import { type Selection, useIsSelectable } from './selection.ts';
import { ListContext } from './view-context.ts';
import './selection.css';

/** Each group takes up to two requests, and becomes a separate acknowledgement. */
const MAX_SELECT_ALL = 200;

/** The actions on the selected rows. Hidden while there are none. */
export function SelectionBar({
  selection,
  response,
}: {
  readonly selection: Selection;
  readonly response: AlertsResponse;
}): ReactElement | null {
  const t = useT();
  const { listing } = useContext(ListContext);
  const isSelectable = useIsSelectable();
  const openDialog = useAcknowledgeGroups();
  const selectAll = async (): Promise<void> => {
    try {
      const isComplete = response.page.length === response.groups;
      const groups = isComplete
        ? response.page
        : await firstUnacknowledgedGroups(listing, MAX_SELECT_ALL);
      selection.add(groups.filter(isSelectable));
    } catch (error) {
      showToast('bad', toError(error).message);
    }
  };
  useShortcuts({ X: () => void selectAll() });
  const rows = [...selection.rows.values()];
  if (rows.length === 0) return null;
  return (
    <div className="selection-bar" role="group" aria-label={t('selection.title')}>
      <strong role="status">{t('selection.count', { n: rows.length })}</strong>
      <button
        type="button"
        className="button button-primary"
        data-acknowledge-selection
        onClick={() => openDialog(rows, selection.keep)}
      >
        <Icon name="user-check" />
        {t('selection.acknowledge')}
      </button>
      <button type="button" className="button" onClick={() => void selectAll()}>
        {response.groups > MAX_SELECT_ALL
          ? t('selection.first', { n: MAX_SELECT_ALL })
          : t('selection.all')}
      </button>
      <button type="button" className="button" onClick={() => selection.keep([])}>
        {t('selection.clear')}
      </button>
    </div>
  );
}
