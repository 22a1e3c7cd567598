// An upgrade of the senders: they are down until their alerts have expired, and a mute covers that time.
import type { SeededRandom } from '../engine/seeded-random.ts';
import type { Interval } from '../intervals.ts';
import { INHIBITING_ALERT_NAME, METRIC_ALERT_NAME } from './alerts.ts';
import { groupOf, type Plan, RESENDS_PER_LIFETIME, type SourceAlertSpec } from './plan.ts';
import { SECOND } from './time.ts';

/** `stretch` is the factor by which the plan's events have been spread. */
export function withMaintenance(plan: Plan, random: SeededRandom, stretch: number): Plan {
  const { senders, silences, sourceAlerts, settings } = plan;
  const resendMs = Math.max(...senders.map((each) => each.resendMs));
  const stopMs = random.between(90, 180) * SECOND * stretch;
  const startMs =
    stopMs + RESENDS_PER_LIFETIME * resendMs + random.between(1, 2) * settings.groupIntervalMs;
  const down: Interval = [stopMs, startMs];
  const during: Interval = [stopMs - 10 * SECOND, startMs + random.between(1, 2) * resendMs];
  const groups = new Set(senders.flatMap(({ alerts }) => alerts.map(({ id }) => groupOf(id))));
  const stopped = {
    ...plan,
    senders: senders.map((each) => ({ ...each, restarts: [...(each.restarts ?? []), down] })),
  };
  // The oracle knows one inhibiting alert per cluster.
  const mayInhibit = groups.values().every((each) => !each.startsWith(INHIBITING_ALERT_NAME));
  if (mayInhibit && random.chance(0.4))
    return { ...stopped, sourceAlerts: [...sourceAlerts, ...inhibitors(groups, during)] };
  const added = Array.from(groups, (group) => ({ group, during }));
  return { ...stopped, silences: [...silences, ...added] };
}

/** They come from the source, because the senders' own alerts would expire too. */
function inhibitors(groups: ReadonlySet<string>, during: Interval): SourceAlertSpec[] {
  return [...groups]
    .filter((group) => group.startsWith(`${METRIC_ALERT_NAME}/`))
    .map((group) => ({
      id: `${group.replace(METRIC_ALERT_NAME, INHIBITING_ALERT_NAME)}/i0`,
      severity: 'warning',
      firing: [during],
      sendsStartsAt: true,
    }));
}
