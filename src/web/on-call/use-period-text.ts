import { serverNow } from '../base/now.ts';
import { usePreferences } from '../base/preferences.ts';
import { formatDayAndTime } from '../base/time.ts';
import { useLanguage, useT } from '../i18n/i18n.tsx';
import type { Period } from './weeks.ts';

export function usePeriodText(): (period: Period) => string {
  const t = useT();
  const language = useLanguage();
  const { zone } = usePreferences();
  return ({ startsAt, endsAt, continues }) => {
    // The API cuts the current shift at the time of the request, which is not its start.
    const start =
      Date.parse(startsAt) <= serverNow()
        ? t('when.now')
        : formatDayAndTime(startsAt, language, zone);
    const end = formatDayAndTime(endsAt, language, zone);
    return `${start} – ${continues ? t('onCall.continues', { end }) : end}`;
  };
}
