import type { Interval } from '../../checks/intervals.ts';
import type { Delivery, Observations } from '../observations.ts';
import type { AlertHistory } from './alert-history.ts';
import type { Conditions } from './conditions.ts';

/** The observations, and what every check derives from them. */
export interface Evidence extends Observations {
  readonly conditions: Conditions;
  readonly alerts: readonly AlertHistory[];
}

/** The notifications of one integration that list an alert. */
export function deliveriesOf(
  { deliveries }: Evidence,
  integration: string,
  id: string,
): Delivery[] {
  return deliveries.filter(
    (each) =>
      each.integration === integration && (each.firing.includes(id) || each.resolved.includes(id)),
  );
}

/** When the latest of these notifications showed the alert as firing. */
export function shownFiring(deliveries: readonly Delivery[], id: string): Interval[] {
  const periods: [number, number][] = [];
  for (const { firing, atMs } of deliveries) {
    const open = periods.find(([, toMs]) => toMs === Infinity);
    if (open === undefined && firing.includes(id)) periods.push([atMs, Infinity]);
    else if (open !== undefined && !firing.includes(id)) open[1] = atMs;
  }
  return periods;
}

/** The notifications that show an alert as firing to an integration that did not show it so before. */
export function announcementsOf(evidence: Evidence, integration: string, id: string): Delivery[] {
  return deliveriesOf(evidence, integration, id).filter(
    ({ firing }, i, all) => firing.includes(id) && all[i - 1]?.firing.includes(id) !== true,
  );
}

export function describeDelivery({ number, replica, integration }: Delivery): string {
  return `#${number} from r${replica} to ${integration}`;
}
