import { CodedError } from '../../base/errors.ts';
import { type Acknowledgement, isInEffect, namedAlerts } from './acknowledgement.ts';
import type { Inclusion } from './inclusion.ts';

/** The code of the error for an acknowledgement that would exceed a limit. */
export const LIMIT_EXCEEDED = 'acknowledgement-limit';

export const MAX_ACKNOWLEDGEMENTS = 10_000;
/** Summed over all acknowledgements: an alert counts once for each one that names it. */
export const MAX_ACKNOWLEDGED_ALERTS = 100_000;
/** Takeovers, extensions and notes of one acknowledgement. */
export const MAX_UPDATES = 100;
/** Summed over all acknowledgements. */
const MAX_TOTAL_UPDATES = 20_000;
/** New alerts of one acknowledgement. Each batch of them rewrites and replicates the record. */
export const MAX_INCLUDED_ALERTS = 1000;
/** The inclusions of a new acknowledgement, as JSON. */
const MAX_INCLUSION_BYTES = 65_536;

export function fitsInclusions(inclusions: readonly Inclusion[]): boolean {
  return Buffer.byteLength(JSON.stringify(inclusions)) <= MAX_INCLUSION_BYTES;
}

/** @throws CodedError `LIMIT_EXCEEDED` */
export function checkInclusions(inclusions: readonly Inclusion[]): void {
  if (fitsInclusions(inclusions)) return;
  throw new CodedError(
    LIMIT_EXCEEDED,
    `cannot include new alerts: the labels of ${inclusions.length} incidents, alert names and severities exceed ${MAX_INCLUSION_BYTES / 1024} KiB; acknowledge fewer alerts at a time, or use a silence`,
  );
}

/** How many more alerts `target` can include. */
export function inclusionRoom(
  target: Acknowledgement,
  all: readonly Acknowledgement[],
  nowMs: number,
): number {
  const included = namedAlerts(target).length - target.alerts.length;
  const total = countAlerts(all.filter((each) => isInEffect(each, nowMs)));
  return Math.max(0, Math.min(MAX_INCLUDED_ALERTS - included, MAX_ACKNOWLEDGED_ALERTS - total));
}

/** @throws CodedError `LIMIT_EXCEEDED` if the active acknowledgements exceed a limit */
export function checkCapacity(all: readonly Acknowledgement[], nowMs: number): void {
  const inEffect = all.filter((each) => isInEffect(each, nowMs));
  const exceeded = (what: string, count: number, limit: number): CodedError =>
    new CodedError(
      LIMIT_EXCEEDED,
      `too many ${what}: ${count} (limit: ${limit}); withdraw acknowledgements or use a silence`,
    );
  if (inEffect.length > MAX_ACKNOWLEDGEMENTS)
    throw exceeded('acknowledgements', inEffect.length, MAX_ACKNOWLEDGEMENTS);
  const alerts = countAlerts(inEffect);
  if (alerts > MAX_ACKNOWLEDGED_ALERTS)
    throw exceeded('acknowledged alerts', alerts, MAX_ACKNOWLEDGED_ALERTS);
}

/** @throws CodedError `LIMIT_EXCEEDED` if there is no room for another update of `target` */
export function checkUpdateCapacity(
  target: Acknowledgement,
  all: readonly Acknowledgement[],
  nowMs: number,
): void {
  if (countUpdates([target]) >= MAX_UPDATES)
    throw new CodedError(
      LIMIT_EXCEEDED,
      `too many updates of this acknowledgement (limit: ${MAX_UPDATES}); acknowledge the alerts again`,
    );
  if (countUpdates(all.filter((each) => isInEffect(each, nowMs))) >= MAX_TOTAL_UPDATES)
    throw new CodedError(
      LIMIT_EXCEEDED,
      `too many updates of active acknowledgements (limit: ${MAX_TOTAL_UPDATES}); withdraw acknowledgements`,
    );
}

/**
 * Selects ended acknowledgements to delete early, so that the rest fit the limits. Oldest first, and withdrawn ones
 * last: their records stop a peer that missed the withdrawal from restoring them.
 */
export function toEvict(all: readonly Acknowledgement[], nowMs: number): Acknowledgement[] {
  let count = all.length;
  let alerts = countAlerts(all);
  let updates = countUpdates(all);
  const fits = (): boolean =>
    count <= MAX_ACKNOWLEDGEMENTS &&
    alerts <= MAX_ACKNOWLEDGED_ALERTS &&
    updates <= MAX_TOTAL_UPDATES;
  if (fits()) return [];
  const rank = ({ untilMs = Infinity }: Acknowledgement): number => (untilMs <= nowMs ? 0 : 1);
  const ended = all
    .filter((each) => !isInEffect(each, nowMs))
    .sort((a, b) => rank(a) - rank(b) || a.changedAtMs - b.changedAtMs);
  const evicted: Acknowledgement[] = [];
  for (const each of ended) {
    if (fits()) break;
    evicted.push(each);
    count--;
    alerts -= countAlerts([each]);
    updates -= countUpdates([each]);
  }
  return evicted;
}

function countAlerts(all: readonly Acknowledgement[]): number {
  return all.reduce((sum, each) => sum + namedAlerts(each).length, 0);
}

function countUpdates(all: readonly Acknowledgement[]): number {
  return all.reduce((sum, { updates = [] }) => sum + updates.length, 0);
}
