// A chat that edits its group's message, like Slack with `update_message`. An edit notifies nobody.
import type { Notification, ReceiverData } from '../../../src/notify/notifier.ts';
import { isNewIncident, withFirings } from '../../../src/receivers/incident.ts';

const MESSAGE_ID = 'threadTs';

export interface ChatMessage {
  readonly isEdit: boolean;
  /** What the integration stores in the notification log once the chat has responded. */
  readonly receiverData?: ReceiverData;
}

/** Decides between a new message and an edit as the Slack notifier does. A digest is always new, and is not recorded. */
export function chatMessageOf(notification: Notification): ChatMessage {
  const { receiverData = new Map(), digest } = notification;
  if (digest !== undefined) return { isEdit: false };
  return {
    isEdit: receiverData.has(MESSAGE_ID) && !isNewIncident(notification),
    receiverData: withFirings(new Map([...receiverData, [MESSAGE_ID, '1']]), notification),
  };
}
