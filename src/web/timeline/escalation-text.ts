import type { EscalationCause, FlushView, IntegrationOutcome } from '../../contract/history.ts';
import { visibleText } from '../base/safe-link.ts';
import { formatDuration } from '../base/time.ts';
import { useLanguage, useT } from '../i18n/i18n.tsx';

/** `Escalated from chat: not acknowledged for 10m`. */
export function useEscalationText(): (cause: EscalationCause) => string {
  const t = useT();
  const language = useLanguage();
  return ({ from, unless, afterMs, requestedBy, reassignedTo: to }) =>
    t(
      to
        ? 'reassign.reassigned'
        : `escalatedFrom.${requestedBy === undefined ? unless : 'requested'}`,
      {
        to: visibleText(to ?? ''),
        who: visibleText(requestedBy ?? ''),
        from: visibleText(from),
        after: formatDuration(afterMs, language),
      },
    );
}

/** Why a group notified. Alerts enter an escalation group only by escalating. */
export function useReasonText(): (
  outcome: Pick<IntegrationOutcome, 'reason' | 'restartedBy'>,
  flush?: Pick<FlushView, 'escalation' | 'expired'>,
) => string {
  const t = useT();
  const escalationText = useEscalationText();
  return ({ reason, restartedBy }, { escalation, expired } = {}) => {
    if (restartedBy !== undefined) return t(`restartedBy.${restartedBy}`);
    const isNew = reason === 'first notification' || reason === 'new alerts added';
    if (isNew && escalation !== undefined) return escalationText(escalation);
    const isEnd = reason === 'all alerts resolved' || reason === 'some alerts resolved';
    if (isEnd && expired !== undefined) return t('count.expired', { n: expired });
    return reason === 'none' ? '' : t(`reason.${reason}`);
  };
}
