import type { Alert } from '../../alerts/alert.ts';
import { alertTitle } from '../../labels/alert-subject.ts';

const MAX_TITLES = 3;
/** In UTF-16 code units. */
const MAX_LENGTH = 100;

/** The distinct titles of the first few alerts. */
export function titlesOf(alerts: readonly Alert[]): readonly string[] {
  const titles = alerts
    .slice(0, MAX_TITLES)
    .map(({ labels }) => alertTitle(labels).slice(0, MAX_LENGTH).toWellFormed());
  return [...new Set(titles)].filter((title) => title !== '');
}
