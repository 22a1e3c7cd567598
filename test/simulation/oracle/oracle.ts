import { overlapsAny } from '../intervals.ts';
import type { Observations } from '../observations.ts';
import { acceptedCostOf } from './accepted-costs.ts';
import { checkAcknowledgements } from './acknowledgements.ts';
import { alertHistories } from './alert-history.ts';
import { checkAvailability } from './availability.ts';
import { Conditions } from './conditions.ts';
import { Contract } from './contract.ts';
import { checkConvergence } from './convergence.ts';
import { checkDuplicates } from './duplicates.ts';
import { checkEarlyNotifications } from './early-notifications.ts';
import { checkEarlySteps } from './early-steps.ts';
import { checkFalseNotifications } from './false-notifications.ts';
import type { Finding, FindingKind } from './finding.ts';
import { withKeptAlerts } from './keep-firing.ts';
import { checkLateSteps } from './late-steps.ts';
import { checkLeftovers } from './leftovers.ts';
import { checkMail } from './mail.ts';
import { checkMissing } from './missing.ts';
import { checkPages } from './pages.ts';
import { checkResolutions } from './resolutions.ts';
import { checkRetries } from './retries.ts';
import { checkTimelines, type TimelineReading } from './timelines.ts';

/**
 * Several faults allow these until the cluster has recovered, and later for a timer or acknowledgement that had to survive
 * them. They only postpone the deadlines of the others.
 */
const TRANSIENT: readonly FindingKind[] = [
  'swallowed page',
  'falsely resolved',
  'falsely firing',
  'muted',
  'unwanted resolution',
  'duplicate',
  'leftover alert',
  'new idempotency key',
  'acknowledgement rejected',
  'missing retry',
  'late step',
  'lost step',
  'incomplete step',
  'early escalation',
  'acknowledged escalation',
  'acknowledged repeat',
];

/** Compares what the receivers got with what the clients posted. Returns the findings in order of time. */
export function judge(observed: Observations, timelines?: TimelineReading): Finding[] {
  const observations = withKeptAlerts(observed);
  const contract = new Contract(observations);
  const conditions = new Conditions(observations, contract);
  const alerts = alertHistories({ ...observations, contract, conditions });
  const evidence = { ...observations, contract, conditions, alerts };
  const checks = [
    checkMissing,
    checkPages,
    checkResolutions,
    checkRetries,
    checkMail,
    checkLeftovers,
    checkEarlyNotifications,
    checkLateSteps,
    checkEarlySteps,
    checkFalseNotifications,
    checkAcknowledgements,
    checkDuplicates,
    checkAvailability,
    checkConvergence,
  ];
  const findings = checks.flatMap((check) => check(evidence));
  // A timeline's timestamps are on the clocks of the replicas that recorded them.
  if (timelines !== undefined && contract.skewMs === 0)
    findings.push(...checkTimelines(evidence, timelines));
  return findings
    .map((each) => ({ ...each, cause: each.cause ?? acceptedCostOf(each, evidence) }))
    .map((each) => underSeveralFaults(each, contract))
    .sort((a, b) => a.atMs - b.atMs);
}

function underSeveralFaults(finding: Finding, { combined }: Contract): Finding {
  const { kind, atMs, sinceMs = atMs, cause } = finding;
  const isAllowed = TRANSIENT.includes(kind) && overlapsAny([sinceMs, atMs], combined);
  return isAllowed ? { ...finding, cause: cause ?? 'several faults' } : finding;
}
