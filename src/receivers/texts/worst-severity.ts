import { SEVERITIES, type Severity, severityOf } from '../../alerts/severity.ts';
import { leadingAlerts } from '../../alerts/urgency.ts';
import type { FlushedAlert } from '../../notify/notifier.ts';

/** The highest severity of the firing alerts, or else of the resolved ones. An acknowledgement does not lower it. */
export function worstSeverity(alerts: readonly FlushedAlert[]): Severity {
  const present = new Set(leadingAlerts({ alerts }).map(({ alert }) => severityOf(alert.labels)));
  return SEVERITIES.find((severity) => present.has(severity)) ?? 'none';
}
