import type { Notification } from '../notify/notifier.ts';

/** Plain text in the configured language. */
export interface NoticeContent {
  /** Whether the recipient must confirm the notice through `link`. */
  readonly isCheck: boolean;
  /** A sentence without a full stop. A call or an SMS may have nothing else. */
  readonly title: string;
  readonly lines: readonly string[];
  readonly link: { readonly text: string; readonly url: string };
}

/** A message about an on-call shift. Its alert exists only in this notification. */
export interface ShiftNotice extends Notification {
  readonly kind: 'shift-notice';
  readonly notice: NoticeContent;
}

export function isShiftNotice(notification: Notification): notification is ShiftNotice {
  return notification.kind === 'shift-notice';
}
