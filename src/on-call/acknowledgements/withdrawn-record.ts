import { type Alert, firingSinceOf } from '../../alerts/alert.ts';
import { type Acknowledgement, expiryMs, withExpiry } from './acknowledgement.ts';
import { scopeOf } from './coverage.ts';
import { titlesOf } from './titles.ts';

/** The ended record of one alert that is withdrawn from `from`, whose times are on the clock `clockId`. */
export function withdrawnRecord(
  from: Acknowledgement,
  alert: Alert,
  clockId: string | undefined,
  nowMs: number,
): Acknowledgement {
  const { id, by, via, comment, original, updates } = from;
  const ended = {
    // Replicas that withdraw the same alert write the same record.
    id: `${id}.${alert.labels.fingerprint}`,
    splitFrom: id,
    ...scopeOf([alert], nowMs, 0),
    titles: titlesOf([alert]),
    by,
    via,
    comment,
    ...(original && updates && { original, updates }),
    atMs: Math.min(nowMs, Math.max(from.atMs, firingSinceOf(alert))),
    endedAtMs: nowMs,
    changedAtMs: nowMs,
    ...(clockId && { clockId }),
  };
  return withExpiry(ended, expiryMs(from));
}
