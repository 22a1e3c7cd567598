import type { IntegrationOutcome } from '../../contract/history.ts';
import { visibleText } from '../base/safe-link.ts';
import type { Translate } from '../i18n/i18n.tsx';

/** The result of a flush at one integration, with the sending replica if it is known. */
export function outcomeText(
  { kind, inProgress, alreadySent, sentBy }: IntegrationOutcome,
  t: Translate,
): string {
  if (inProgress) return t('outcome.inProgress');
  if (sentBy === undefined) return t(alreadySent ? 'outcome.alreadySent' : `outcome.${kind}`);
  return t(kind === 'sent' ? 'outcome.sentBy' : 'outcome.alreadySentBy', {
    name: visibleText(sentBy),
  });
}
