import type { ReactElement } from 'react';
import type { StorageProblem } from '../../contract/storage.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { Age } from '../ui/time.tsx';
import { WarningBox } from '../ui/warning-box.tsx';

/** The stores whose writes fail, with their errors. */
export function StorageProblems({
  of,
}: {
  readonly of: readonly StorageProblem[];
}): readonly ReactElement[] {
  const t = useT();
  return of.map(({ store, since, error }) => (
    <WarningBox key={store} className="warning-bad" role={undefined}>
      <strong>
        {t(`status.failing.${store}`)} (<Age at={since} brief />)
      </strong>
      <pre>{visibleText(error)}</pre>
    </WarningBox>
  ));
}
