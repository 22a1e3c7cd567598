import type { Integration, Notification } from '../notify/notifier.ts';

/** Chat and email. Pagers, SMS, push services and generic HTTP requests may ring a phone or open an incident. */
const ANNOUNCING_KINDS: ReadonlySet<string> = new Set([
  'dingtalk',
  'discord',
  'email',
  'feishu',
  'mattermost',
  'msteams',
  'msteamsv2',
  'rocketchat',
  'slack',
  'telegram',
  'webex',
  'wechat',
  'wecom_robot',
]);

/** These can show a generated text too, but may ring a phone. */
const PHONE_KINDS: ReadonlySet<string> = new Set(['http', 'ntfy', 'pushover', 'sns']);

export type AnnouncedEvent =
  | { readonly kind: 'acknowledged' | 'ended' }
  | { readonly kind: 'handover'; readonly schedule: string };

export interface AnnouncedAcknowledgement {
  readonly by: string;
  readonly takenOverFrom: string | undefined;
  readonly comment: string;
  /** Infinity if it lasts until the alerts resolve. */
  readonly remainingMs: number;
  readonly isWithdrawn: boolean;
  /** Who ended it with "Escalate now". */
  readonly escalatedBy?: string | undefined;
  /** Whether it also covers the alerts that join its incident. */
  readonly includesNew?: boolean;
  /** The people who were notified of the alerts, such as `alice (call)`. */
  readonly paged?: readonly string[];
  /** Only those that concern the destination. Never empty. */
  readonly alerts: Notification['alerts'];
}

/** A message about acknowledgements. The fields of the notification determine only its destination and takeover link. */
export interface Announcement extends Notification {
  readonly kind: 'announcement';
  readonly event: AnnouncedEvent;
  readonly acknowledgements: readonly AnnouncedAcknowledgement[];
}

export function isAnnouncement(notification: Notification): notification is Announcement {
  return notification.kind === 'announcement';
}

/** The first of a team's `escalation.steps` is its chosen way to reach a person, even if that is a phone. */
export function acceptsHandovers(integration: Integration, isFirstStep: boolean): boolean {
  return acceptsAnnouncements(integration) || (isFirstStep && PHONE_KINDS.has(integration.type));
}

export function acceptsAnnouncements({ type }: Pick<Integration, 'type'>): boolean {
  return ANNOUNCING_KINDS.has(type);
}
