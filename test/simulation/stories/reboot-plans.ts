// Plans that restart Prometheus together with a server, with default timers. Prometheus then waits for each rule's `for` again.
import { SeededRandom } from '../engine/seeded-random.ts';
import { INHIBITING_ALERT_NAME, METRIC_ALERT_NAME } from '../plan/alerts.ts';
import type { AlertSpec, Plan, Settings } from '../plan/plan.ts';
import { completePlan } from '../plan/saved-plan.ts';
import { MINUTE, SECOND } from '../plan/time.ts';

const REBOOT_AT_MS = 8 * MINUTE;
/** Prometheus restores only the last. */
const FOR_MINUTES = [0, 2, 5, 9, 10];
/** The alerts expire about 13 minutes into a plan. Each has a step or a repeat that falls due in the next ten, while its rule may be pending. */
const FIRING_FROM_MINUTES = [1, 4, 7];

const SETTINGS: Settings = {
  groupWaitMs: 30 * SECOND,
  groupIntervalMs: 5 * MINUTE,
  repeatIntervalMs: 240 * MINUTE,
  peerTimeoutMs: 15 * SECOND,
  omitsResolved: true,
};

const CONFIGURATIONS: Readonly<Record<string, Settings>> = {
  steps: { ...SETTINGS, escalation: { by: 'steps', afterMs: 6 * MINUTE } },
  'follow-ups': { ...SETTINGS, escalation: { by: 'follow-ups', afterMs: 6 * MINUTE } },
  repeats: { ...SETTINGS, repeatIntervalMs: 9 * MINUTE },
};

interface Deployment extends Pick<Plan, 'replicas' | 'database' | 'endMs'> {
  readonly downMs: number;
}

const SINGLE = { replicas: 1, downMs: MINUTE, endMs: 40 * MINUTE };
/** The host stays down for longer than the other replica may hold a resolution. */
const PAIR = { replicas: 2, downMs: 42 * MINUTE, endMs: 52 * MINUTE };

const DEPLOYMENTS: Readonly<Record<string, Deployment>> = {
  single: { ...SINGLE, database: false },
  'single-database': { ...SINGLE, database: true },
  gossip: { ...PAIR, database: false },
  database: { ...PAIR, database: true },
};

/** The plans by name, such as `reboot/single/steps/cured`. A cured alert is never posted again. */
export function* rebootPlans(): Generator<[name: string, plan: Plan]> {
  for (const [deploymentName, { downMs, ...deployment }] of Object.entries(DEPLOYMENTS))
    for (const [configurationName, settings] of Object.entries(CONFIGURATIONS))
      for (const outcome of ['cured', 'uncured'] as const) {
        const name = `reboot/${deploymentName}/${configurationName}/${outcome}`;
        const alerts = alertsUntil(outcome === 'cured' ? REBOOT_AT_MS + SECOND : Infinity);
        const plan = completePlan({
          ...deployment,
          seed: new SeededRandom(1, name).integer(1, 1e9),
          settings,
          senders: [{ name: 'p0', program: 'prometheus', alerts, resendMs: MINUTE }],
          disruptions: [{ kind: 'reboot', replica: 0, atMs: REBOOT_AT_MS, downMs }],
        });
        yield [name, plan];
      }
}

function alertsUntil(endMs: number): AlertSpec[] {
  const paged = FOR_MINUTES.flatMap((forMinutes) =>
    FIRING_FROM_MINUTES.map((fromMinutes): AlertSpec => ({
      id: `For${forMinutes}m/c${fromMinutes}/i0`,
      severity: 'critical',
      firing: [[(fromMinutes - forMinutes) * MINUTE, endMs]],
      forMs: forMinutes * MINUTE,
    })),
  );
  // Each target must be paged while its inhibiting alert is expired: one was inhibited before the reboot, and one is new.
  const inhibited = [2, 14].flatMap((fromMinutes, cluster): AlertSpec[] => [
    {
      id: `${INHIBITING_ALERT_NAME}/c${cluster}/i0`,
      severity: 'warning',
      firing: [[-8 * MINUTE, endMs]],
      forMs: 9 * MINUTE,
    },
    {
      id: `${METRIC_ALERT_NAME}/c${cluster}/i0`,
      severity: 'warning',
      firing: [[fromMinutes * MINUTE, Infinity]],
    },
  ]);
  return [...paged, ...inhibited];
}
