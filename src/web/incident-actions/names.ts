import { recipientName } from '../../contract/recipient-names.ts';
import type { Recipient } from '../../contract/recipients.ts';
import { visibleText } from '../base/safe-link.ts';

export function namesOf(recipients: readonly Recipient[]): string {
  return visibleText(recipients.map(recipientName).join(', '));
}
