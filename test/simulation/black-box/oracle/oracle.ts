import type { Observations } from '../observations.ts';
import { checkAcknowledgements } from './acknowledgements.ts';
import { alertHistories } from './alert-history.ts';
import { checkAvailability } from './availability.ts';
import { Conditions } from './conditions.ts';
import { checkDuplicates } from './duplicates.ts';
import { checkEarlySteps } from './early-steps.ts';
import { checkFalseNotifications } from './false-notifications.ts';
import type { Finding } from './finding.ts';
import { checkLateSteps } from './late-steps.ts';
import { checkMissing } from './missing.ts';

/** Compares what the receivers got with what the clients posted. Returns the findings in order of time. */
export function judge(observations: Observations): Finding[] {
  const conditions = new Conditions(observations);
  const evidence = {
    ...observations,
    conditions,
    alerts: alertHistories(observations, conditions),
  };
  return [
    checkMissing,
    checkLateSteps,
    checkEarlySteps,
    checkFalseNotifications,
    checkAcknowledgements,
    checkDuplicates,
    checkAvailability,
  ]
    .flatMap((check) => check(evidence))
    .sort((a, b) => a.atMs - b.atMs);
}
