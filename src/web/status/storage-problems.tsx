import type { ReactElement } from 'react';
import type { StorageProblem } from '../../contract/storage.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { Icon } from '../ui/icons.tsx';
import { Age } from '../ui/time.tsx';

/** The stores whose writes fail, with their errors. */
export function StorageProblems({
  of,
}: {
  readonly of: readonly StorageProblem[];
}): readonly ReactElement[] {
  const t = useT();
  return of.map(({ store, since, error }) => (
    <div key={store} className="warning-box warning-bad">
      <Icon name="alert" />
      <div>
        <strong>
          {t(`status.failing.${store}`)} (<Age at={since} brief />)
        </strong>
        <pre>{visibleText(error)}</pre>
      </div>
    </div>
  ));
}
