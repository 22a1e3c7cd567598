import type { ReactElement } from 'react';
import { useT } from '../i18n/i18n.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { AcknowledgeForm } from './acknowledge-form.tsx';
import { alertsOf, setAcknowledgeTarget, useAcknowledgeTarget } from './acknowledge-target.ts';

export function AcknowledgeDialog(): ReactElement {
  const t = useT();
  const target = useAcknowledgeTarget();
  return (
    <Dialog
      opened={target !== undefined}
      onClose={() => setAcknowledgeTarget(undefined)}
      title={t('acknowledge.title', {
        n: target === undefined ? 0 : (alertsOf(target)?.length ?? target.count),
      })}
    >
      {target !== undefined && <AcknowledgeForm target={target} />}
    </Dialog>
  );
}
