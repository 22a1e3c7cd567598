import { localTimeOf, timestampOf } from '../../go/zones/local-time.ts';
import type { Location } from '../../go/zones/location.ts';
import type { Period } from '../../on-call/schedules/rotation.ts';

export const MONTH_PATTERN = /^(last|[2-9]\d{3}-(0[1-9]|1[0-2]))$/;

/** From local midnight to local midnight. `month` must match `MONTH_PATTERN`. */
export function monthPeriod(month: string, zone: Location, nowMs: number): Period {
  const isLast = month === 'last';
  const date = new Date(isLast ? localTimeOf(nowMs, zone) : `${month}-01`);
  const index = date.getUTCMonth() - Number(isLast);
  const startOf = (monthIndex: number): number =>
    timestampOf(Date.UTC(date.getUTCFullYear(), monthIndex), zone);
  return { startsAtMs: startOf(index), endsAtMs: startOf(index + 1) };
}
