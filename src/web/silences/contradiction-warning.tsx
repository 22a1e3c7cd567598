import type { ReactElement } from 'react';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { WarningBox } from '../ui/warning-box.tsx';
import type { Affected } from './use-affected.ts';

/** Warns that no alert can satisfy the matchers of a silence. The silence can still be saved. */
export function ContradictionWarning({
  preview,
  matchers,
}: Omit<Affected, 'isOld'>): ReactElement | null {
  const t = useT();
  const contradiction = preview.data?.contradiction;
  // Without matchers, the query is disabled and keeps its previous response.
  if (contradiction === undefined || matchers.length === 0) return null;
  const { label, suggestion } = contradiction;
  return (
    <WarningBox className="contradiction-warning">
      {t('draft.contradiction', { label: visibleText(label) })}
      {suggestion !== undefined && (
        <div>
          {t('draft.contradictionRemedy')} <code>{visibleText(suggestion)}</code>
        </div>
      )}
    </WarningBox>
  );
}
