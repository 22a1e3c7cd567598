import { byUrgency } from '../../alerts/urgency.ts';
import { alertTitle } from '../../labels/alert-subject.ts';
import type { Notification } from '../../notify/notifier.ts';
import type { Translation } from '../../templates/translations/en.ts';
import { truncateRunes } from '../payload/truncate.ts';

/** Together they keep the text short enough for a digest's line. The length is in characters. */
const MAX_NAMES = 3;
const NAME_LENGTH = 70;

/**
 * `Could not be delivered in time, and already ended: HostDown · db1`, unescaped. Empty without such alerts. The recipient
 * expects no resolved alerts, and may not see them in a message that counts or lists the firing ones.
 */
export function missedTextOf({ alerts, missed }: Notification, t: Translation): string {
  if (missed === undefined) return '';
  const ended = byUrgency({ alerts: alerts.filter(({ alert }) => missed.has(alert.labels)) });
  const names = ended
    .slice(0, MAX_NAMES)
    .map(
      ({ alert }) => truncateRunes(alertTitle(alert.labels), NAME_LENGTH) || t.announcement.unnamed,
    );
  const more = ended.length > MAX_NAMES ? ` ${t.more(ended.length - MAX_NAMES)}` : '';
  return ended.length === 0 ? '' : t.missed(names.join(', ') + more);
}
