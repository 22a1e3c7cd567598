import { type Alert, displayedStartOf, isResolvedAt } from '../../alerts/alert.ts';
import { runbookLink } from '../../alerts/message-links.ts';
import { isManualPage } from '../../alerts/sources/manual-page.ts';
import { STATE_OF } from '../../explain/alert-states.ts';
import { displayedLabels, subjectOf } from '../../labels/alert-subject.ts';
import type { Pairs } from '../../labels/pairs.ts';
import type { LinkedAlerts } from '../../on-call/responding/answers/linked-alerts.ts';
import { type Markup, markup } from './markup.ts';
import { type AckTexts, formatElapsed } from './texts.ts';

const MAX_LABELS = 4;
/** Relative to `/ack/TOKEN`, so that it works under any route prefix. */
export const WEB_UI = '../#';

export interface AlertContext extends Pick<LinkedAlerts, 'labels' | 'muted'> {
  /** Labels that differ among the alerts, most distinctive first. */
  readonly differing: readonly string[];
}

export function alertDetails(
  alert: Alert,
  { labels: group, differing, muted }: AlertContext,
  texts: AckTexts,
  nowMs: number,
): Markup {
  const { labels, annotations } = alert;
  const alertSubject = subjectOf(alert);
  const { summary, objectLabels } = alertSubject;
  const isPage = isManualPage(alert);
  const isDistinctive = (name: string): boolean =>
    !group.has(name) &&
    !(isPage && name === 'page_id') &&
    (differing.length === 0 || differing.includes(name) || objectLabels.includes(name));
  const level = labels.get('severity') || labels.get('priority');
  const runbook = runbookLink(annotations);
  const runbookAnchor =
    runbook === undefined
      ? undefined
      : markup`<a href="${runbook}" rel="noreferrer">${texts.runbook}</a>`;
  const badges = muted
    .get(labels)
    ?.map(({ by }) => markup`<span class="badge">${texts.states[STATE_OF[by]]}</span> `);
  const age = ageText(alert, texts, nowMs);
  return markup`<span>${badges}<b>${isPage ? summary : labels.get('alertname')}</b> <em>${level}</em> <small>${age}</small>
<span class="summary">${isPage ? annotations.get('description') : summary}</span>
<span class="labels">${pairs(labels, displayedLabels(alertSubject, isDistinctive, MAX_LABELS))}</span>
<span class="links">${runbookAnchor}<a href="${WEB_UI}/alerts/${fingerprintOf(alert)}">${texts.viewAlert}</a></span></span>`;
}

function ageText(alert: Alert, texts: AckTexts, nowMs: number): string {
  if (isResolvedAt(alert, nowMs))
    return texts.endedAgo(formatElapsed(nowMs - alert.endsAtMs, texts));
  return alert.recoveredAtMs === undefined
    ? texts.since(formatElapsed(nowMs - displayedStartOf(alert), texts))
    : texts.recovered(formatElapsed(alert.endsAtMs - nowMs, texts));
}

export function fingerprintOf({ labels }: Alert): string {
  return labels.fingerprint;
}

export function pairs(labels: Pairs, names: readonly string[]): Markup[] {
  return names.map((name) => markup`<bdi>${name}=${labels.get(name)}</bdi> `);
}
