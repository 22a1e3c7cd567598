import { isExpired, lastReceiptIfExpired } from '../../alerts/expiry.ts';
import type { NotifiedAlert } from '../../alerts/urgency.ts';
import type { Zones } from '../../go/zones/zones.ts';
import { GoTime } from '../../go/time/go-time.ts';
import { type Language, translationOf } from './translations.ts';

interface Locale {
  readonly language?: Language | undefined;
  readonly timeZone?: string | undefined;
}

/** States when the last of the expired alerts was received. Empty if none has expired. */
export function expiryNote(alerts: readonly NotifiedAlert[], locale: Locale, zones: Zones): string {
  const receiptsMs = alerts.flatMap((each) => lastReceiptIfExpired(each) ?? []);
  if (receiptsMs.length === 0) return '';
  const lastMs = receiptsMs.reduce((a, b) => Math.max(a, b));
  const zone = zones.load(locale.timeZone ?? 'UTC');
  const t = translationOf(locale);
  return t.expiry(t.time(GoTime.ofMillis(Math.floor(lastMs), 0, zone)));
}

/** `2 no longer reported. Last received …`; empty if no alert has expired. */
export function expiryLine(alerts: readonly NotifiedAlert[], locale: Locale, zones: Zones): string {
  const expired = alerts.filter(isExpired);
  if (expired.length === 0) return '';
  const t = translationOf(locale);
  const count = t.count(expired.length, t.states.expired);
  return count + t.sentenceSeparator + expiryNote(expired, locale, zones);
}
