import { type Notifier, withNotify } from '../../notify/notifier.ts';
import type { MessageLocale } from './schema.ts';

/** Sets the language of each notification, and the time zone of those that have none from a schedule. */
export function withLocale(notifier: Notifier, locale: MessageLocale | undefined): Notifier {
  if (locale === undefined) return notifier;
  return withNotify(notifier, (notification, signal) => {
    const timeZone = notification.timeZone ?? locale.timeZone;
    return notifier.notify({ ...notification, language: locale.language, timeZone }, signal);
  });
}
