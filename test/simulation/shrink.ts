// Reduces a failing plan to the faults, alerts and settings that its violation needs.
import type { Finding } from './oracle/finding.ts';
import { type AlertSpec, alertsOf, groupOf, type Plan } from './plan/plan.ts';
import type { Outcome } from './scenario.ts';

/** How long a shortened run continues after the violation. */
const MARGIN_MS = 20_000;
const LISTS = [
  'faults',
  'disruptions',
  'heartbeatOutages',
  'plannedSilences',
  'silences',
  'answers',
  'acknowledgements',
] as const;
const SETTINGS = [
  'escalation',
  'acknowledgeForMs',
  'stepMuteInterval',
  'stepRepeatMs',
  'mailServer',
  'leavesResolvedUnset',
  'omitsResolved',
  'editsMessages',
  'resolvesWhenMuted',
  'muteInterval',
  'continues',
  'smsHasSibling',
  'maxResponseMs',
  'isBalanced',
  'gossipsAlone',
] as const;

type Edit = (plan: Plan) => Plan;

/** Applies each edit after which the first violation's kind still occurs. */
export async function shrink(
  failed: Outcome,
  run: (plan: Plan) => Promise<Outcome>,
): Promise<Outcome> {
  const [violation] = failed.violations;
  if (violation === undefined) return failed;
  // A shortened run cannot tell a late notification from a lost one.
  const kindOf = ({ kind, status }: Finding): string => `${kind.replace('late', 'lost')} ${status}`;
  let smallest = failed;
  const attempt = async (edit: Edit): Promise<void> => {
    const { plan } = smallest.observations;
    const candidate = edit(plan);
    if (JSON.stringify(candidate) === JSON.stringify(plan)) return;
    const outcome = await run(candidate);
    const violations = outcome.violations.filter((each) => kindOf(each) === kindOf(violation));
    if (violations.length > 0) smallest = { ...outcome, violations };
  };
  const shorten: Edit = (plan) =>
    endingAt(plan, (smallest.violations[0]?.atMs ?? Infinity) + MARGIN_MS);
  await attempt(shorten);
  // Each round is listed after the one before it, which has made the runs faster and the lists shorter.
  for (const editsOf of [
    onlyOneGroup,
    withoutEvents,
    simplifications,
    withoutAlerts,
    withoutProblems,
    withoutEvents,
  ])
    for (const edit of editsOf(smallest)) await attempt(edit);
  await attempt(shorten);
  return smallest;
}

function endingAt(plan: Plan, limitMs: number): Plan {
  const endMs = Math.min(plan.endMs, Math.ceil(limitMs));
  const isEarlier = ({ atMs }: { readonly atMs: number }): boolean => atMs < endMs;
  return {
    ...withAlerts(plan, (spec) => ({
      ...spec,
      firing: spec.firing.filter(([fromMs]) => fromMs < endMs),
    })),
    endMs,
    faults: plan.faults.filter(isEarlier),
    disruptions: plan.disruptions.filter(isEarlier),
    acknowledgements: plan.acknowledgements.filter(isEarlier),
  };
}

/** First the violation's group, then the groups of its cluster, which can inhibit it, and then each alert name in turn. */
function onlyOneGroup({ observations: { plan }, violations }: Outcome): Edit[] {
  const ids = alertsOf(plan).map(({ id }) => id);
  const { id: named = '' } = violations[0] ?? {};
  const clusterOf = (id: string): string | undefined => id.split('/')[1];
  const names = new Set(ids.map((id) => id.slice(0, id.indexOf('/') + 1)));
  return [
    keeping((id) => groupOf(id) === groupOf(named)),
    keeping((id) => clusterOf(id) === clusterOf(named)),
    ...Array.from(names, (name) => keeping((id) => !id.startsWith(name))),
  ];
}

function withoutAlerts({ observations: { plan } }: Outcome): Edit[] {
  return alertsOf(plan).map((spec) => keeping((id) => id !== spec.id));
}

function withoutProblems({ observations: { plan } }: Outcome): Edit[] {
  return alertsOf(plan).flatMap(({ id, firing }) =>
    firing.map(
      ([startMs]): Edit =>
        (current) =>
          withAlerts(current, (spec) =>
            spec.id === id
              ? { ...spec, firing: spec.firing.filter(([fromMs]) => fromMs !== startMs) }
              : spec,
          ),
    ),
  );
}

function withoutEvents({ observations }: Outcome): Edit[] {
  return LISTS.flatMap((list) => [
    (plan: Plan) => ({ ...plan, [list]: [] }),
    ...observations.plan[list].map((item): Edit => (plan) => ({
      ...plan,
      [list]: plan[list].filter((each) => each !== item),
    })),
  ]);
}

function simplifications(): Edit[] {
  const withoutKey = <T extends object>(object: T, key: keyof T): T => ({
    ...object,
    [key]: undefined,
  });
  return [
    (plan) => withoutKey(plan, 'routeEdit'),
    (plan) => withoutKey(plan, 'receiverEdit'),
    (plan) => ({
      ...plan,
      disruptions: plan.disruptions.map((each) => withoutKey(each, 'losesDisk')),
    }),
    (plan) => ({
      ...plan,
      senders: plan.senders.slice(0, 1).map((each) => withoutKey(each, 'zone')),
    }),
    ...(['skewMs', 'evalDelayMs', 'restarts', 'reusesStartsAt', 'changesAnnotations'] as const).map(
      (key): Edit =>
        (plan) => ({
          ...plan,
          senders: plan.senders.map((each) => withoutKey(each, key)),
        }),
    ),
    ...SETTINGS.map((key): Edit => (plan) => ({
      ...plan,
      settings: withoutKey(plan.settings, key),
    })),
  ];
}

function keeping(isKept: (id: string) => boolean): Edit {
  return (plan) => {
    const kept = withAlerts(plan, (spec) => (isKept(spec.id) ? spec : { ...spec, firing: [] }));
    const groups = alertsOf(kept).map(({ id }) => groupOf(id));
    return {
      ...kept,
      silences: plan.silences.filter(({ group }) => groups.includes(group)),
      acknowledgements: plan.acknowledgements.filter(({ id }) => id === undefined || isKept(id)),
    };
  };
}

/** Drops the alerts that never fire after the change. */
function withAlerts(plan: Plan, change: <T extends AlertSpec>(spec: T) => T): Plan {
  const changed = <T extends AlertSpec>(specs: readonly T[]): T[] =>
    specs.map(change).filter(({ firing }) => firing.length > 0);
  return {
    ...plan,
    sourceAlerts: changed(plan.sourceAlerts),
    senders: plan.senders
      .map((each) => ({ ...each, alerts: changed(each.alerts) }))
      .filter(({ alerts }) => alerts.length > 0),
  };
}
