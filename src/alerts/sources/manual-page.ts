import { neutralizeBidi } from '../../base/encoding/bidi.ts';
import { DAY_MS, MINUTE_MS } from '../../base/duration.ts';
import { type Alert, isResolvedAt } from '../alert.ts';
import { storedIdentity } from '../source-identity.ts';
import { mostUrgent, type NotifiedAlerts } from '../urgency.ts';
import { identityOf } from './identity.ts';
import type { SourceConfig } from './schema.ts';
import type { StringMap } from './source-alert.ts';
import type { IncomingAlert } from './source.ts';

/** A configured source cannot have a space in its name. */
const NAME = 'manual page';

/** The built-in source of "Page a team". */
export const PAGE_SOURCE: SourceConfig = {
  name: NAME,
  format: { kind: 'alertmanager' },
  labels: { source: NAME },
  token: undefined,
  tokenFile: undefined,
  resolveTimeoutMs: 366 * DAY_MS,
  maxAlerts: 1000,
  confirmHosts: [],
};

export interface ManualPage {
  readonly schedule: string;
  readonly id: string;
  readonly message: string;
  readonly by: string;
}

/** `page_id` makes each page a separate alert, which the acknowledgement of an earlier page does not cover. */
export function pageLabels(configured: StringMap, id?: string): StringMap {
  return { alertname: 'ManualPage', ...configured, ...(id !== undefined && { page_id: id }) };
}

export function pageAlert(
  { schedule, id, message, by }: ManualPage,
  labels: StringMap,
): IncomingAlert {
  const annotations = { summary: message, description: descriptionOf(by) };
  const alert = { id: `${schedule}:${id}`, labels, annotations, status: 'firing' } as const;
  return {
    ...alert,
    identity: identityOf(NAME, alert),
    legacyLabels: labels,
    ttlMs: PAGE_SOURCE.resolveTimeoutMs,
    generatorUrl: '',
  };
}

export function isManualPage(alert: Pick<Alert, 'annotations'>): boolean {
  return storedIdentity(alert).startsWith(NAME);
}

/** `by` is as in `ManualPage`. */
export function isPagedBy(alert: Pick<Alert, 'annotations'>, by: string): boolean {
  return isManualPage(alert) && alert.annotations.get('description') === descriptionOf(by);
}

function descriptionOf(by: string): string {
  return `Paged by ${by}.`;
}

/** The message of a notification's most urgent alert, on one line, if that is a manual page; otherwise empty. */
export function leadingPageMessage(group: NotifiedAlerts): string {
  if (group.alerts.length === 0) return '';
  const { alert } = mostUrgent(group);
  if (!isManualPage(alert)) return '';
  return neutralizeBidi(alert.annotations.get('summary'))
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .trim();
}

/** Restarts and reloads route older pages again, which must not move the timers of their groups. */
export function isNewPage(alert: Alert, nowMs: number): boolean {
  return isManualPage(alert) && nowMs - alert.startsAtMs < MINUTE_MS && !isResolvedAt(alert, nowMs);
}
