// "Escalate now" asks somebody else for help, so it skips the steps that notify the user who asked.
import type { Alert } from '../../alerts/alert.ts';
import type { Route } from '../../routing/tree/route.ts';
import type { Step } from './chain.ts';
import type { EscalationDeps } from './deps.ts';

/** Whether the route's current recipient is the author of a request. */
export function notifiesAuthor(
  { options }: Route,
  by: string | undefined,
  { onCall, directory }: EscalationDeps,
): boolean {
  if (by === undefined) return false;
  const person = onCall.activeIntegrations(options.receiver)[0]?.person;
  return person !== undefined && directory.isAuthor(person, by);
}

/**
 * Whether another chain has the alert, or the step's recipient has escalated it to a later step. The latter lasts until the
 * alert is acknowledged again.
 */
export function isSkipped(step: Step, alert: Alert, deps: EscalationDeps): boolean {
  const { requests, reassignments } = deps;
  if (reassignments.isElsewhere(step.route, alert)) return true;
  if (requests.isEmpty) return false;
  const isRequested = ({ route }: Step): boolean =>
    requests.isDue({ alert, route }) &&
    notifiesAuthor(step.route, requests.find({ alert, route })?.by, deps);
  const later = new Set([step]);
  for (const { outgoing } of later) for (const { to } of outgoing) later.add(to);
  return !isRequested(step) && [...later].some(isRequested);
}
