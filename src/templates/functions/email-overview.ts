// The list of alert names and counts at the top of a large default email.
import { isExpired } from '../../alerts/expiry.ts';
import { severityLabelOf } from '../../alerts/severity.ts';
import { byUrgency, type NotifiedAlert, stateOf } from '../../alerts/urgency.ts';
import { translationOf } from '../translations/translations.ts';
import type { TemplateInput } from '../values/notification-data.ts';
import { sectionKeyOf } from './email-sections.ts';

/** Fewer alerts take at most a few screens of a phone. */
const MIN_ALERTS = 6;
/** About one screen of a phone. */
const MAX_ROWS = 15;

/** Summarizes one section of the email. */
export interface OverviewRow {
  /** Empty in the last row of a truncated list. */
  readonly count: string;
  readonly name: string;
  /** The severity of unacknowledged alerts, or else their state. */
  readonly state: string;
  /** Such as `2 new`. */
  readonly added: string;
}

/** The rows, most urgent first. Empty for a small group, and for a single section, which the heading summarizes. */
export function emailOverview(input: TemplateInput): readonly OverviewRow[] {
  if (input.alerts.length < MIN_ALERTS) return [];
  const t = translationOf(input);
  const added = newAlertsOf(input);
  const described = byUrgency(input).map((each) => ({
    labels: each.alert.labels,
    state: isExpired(each) ? ('expired' as const) : stateOf(each, input),
    isNew: added.has(each),
  }));
  const sections = [...Map.groupBy(described, sectionKeyOf).values()];
  if (sections.length === 1) return [];
  const rows = sections.slice(0, MAX_ROWS).flatMap((alerts) => {
    const newCount = alerts.filter(({ isNew }) => isNew).length;
    return alerts.slice(0, 1).map(({ labels, state }) => ({
      count: String(alerts.length),
      name: labels.get('alertname') || '—',
      state: state === 'unacknowledged' ? severityLabelOf(labels) : t.states[state],
      added: newCount === 0 ? '' : t.count(newCount, t.states.new),
    }));
  });
  const omitted = sections.slice(MAX_ROWS).flat().length;
  if (omitted === 0) return rows;
  return [...rows, { count: '', name: t.more(omitted), state: '', added: '' }];
}

/** The firing alerts that the recipient has not been notified of. Empty if that applies to all, as in a first message. */
export function newAlertsOf({ alerts, changed = [] }: TemplateInput): ReadonlySet<NotifiedAlert> {
  const isFiring = ({ status }: NotifiedAlert): boolean => status === 'firing';
  const added = changed.filter(isFiring);
  return new Set(added.length < alerts.filter(isFiring).length ? added : []);
}
