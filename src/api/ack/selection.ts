// The form that acknowledges alerts. Its checkboxes are outside the form element, which sticks to the bottom of the screen.
import { type Alert, firingSinceOf } from '../../alerts/alert.ts';
import { severityOf } from '../../alerts/severity.ts';
import { type AlertContext, alertDetails, fingerprintOf } from './alert-details.ts';
import { type FormValues, MAX_COMMENT_LENGTH } from './form.ts';
import { nameField } from './layout.ts';
import { type Markup, markup } from './markup.ts';
import { type AckTexts, formatDuration } from './texts.ts';

/** Further alerts are collapsed, so that a phone shows the full count without scrolling. */
const EXPANDED_ALERTS = 3;
/** Further alerts share one checkbox. */
export const MAX_CHECKBOXES = 100;
/** Per acknowledgement. */
const MAX_ALERTS = 10_000;

export interface Selectable extends AlertContext {
  /** The recipient's unacknowledged firing alerts, in display order. */
  readonly open: readonly Alert[];
  /** The other unacknowledged firing alerts, by the name of their holder. */
  readonly others: ReadonlyMap<string, readonly Alert[]>;
  /** Whether an open alert belongs to an incident of the link. */
  readonly canIncludeNew: boolean;
  /** Duration of an acknowledgement; 0 lasts until the alerts resolve. */
  readonly forMs: number;
  readonly values: FormValues;
}

/** The alerts that are selected by default. */
export function selection(about: Selectable, texts: AckTexts, nowMs: number): Markup {
  const { open, muted, forMs } = about;
  const duration = forMs === 0 ? undefined : formatDuration(forMs, texts);
  const active = open.filter(({ labels }) => !muted.has(labels));
  const offered = active.slice(0, MAX_ALERTS);
  const overLimit =
    active.length > offered.length ? markup`<p>${texts.overLimit(offered.length)}</p>` : undefined;
  return markup`<h2>${texts.firing(active.length)}</h2>${overLimit}
<p class="quiet">${texts.effect(duration)}</p>
${checkboxes(offered, texts.showAlerts, about, texts, nowMs)}${includeNewCheckbox(about, texts)}`;
}

export function mutedSelection(
  about: Selectable,
  texts: AckTexts,
  nowMs: number,
): Markup | undefined {
  const isMuted = ({ labels }: Alert): boolean => about.muted.has(labels);
  const skipped = about.open.filter(isMuted);
  if (skipped.length === 0) return undefined;
  const offered = about.open.slice(0, MAX_ALERTS).filter(isMuted);
  return markup`<h2>${texts.muted(skipped.length)}</h2>
<p class="quiet">${texts.mutedEffect}</p>
${checkboxes(offered, texts.showMore, about, texts, nowMs)}`;
}

/** Unless it `isUrgent`, it offers only muted alerts, and is not the page's main action. */
export function acknowledgeForm(
  { open, values }: Selectable,
  texts: AckTexts,
  { nowMs, isUrgent }: { readonly nowMs: number; readonly isUrgent: boolean },
): Markup {
  return markup`<form method="post" id="acknowledge"${isUrgent ? markup` class="sticky"` : undefined}>
${seenField(open, nowMs)}
${nameField(values, texts)}
<label class="field">${texts.comment}<input name="comment" value="${values.comment}" maxlength="${MAX_COMMENT_LENGTH}" autocomplete="off"></label>
<button${isUrgent ? markup` class="primary"` : undefined}>${texts.button}</button>
</form>`;
}

/** Collapsed, and a form of its own, so that no tap on the main button stops another team's escalation. */
export function othersForm(
  [holder, alerts]: readonly [string, readonly Alert[]],
  { values }: Selectable,
  texts: AckTexts,
  nowMs: number,
): Markup {
  const offered = alerts.slice(0, MAX_ALERTS);
  return markup`<details><summary>${texts.acknowledgeFor(holder)}</summary>
<p>${texts.stopsEscalation(holder)}</p>
<form method="post" class="handover escalate">${seenField(offered, nowMs)}
${nameField(values, texts)}
<button name="reassigned" value="${offered.map(fingerprintOf).join('')}">${texts.acknowledgeFor(holder)}</button>
</form></details>`;
}

function seenField(alerts: readonly Alert[], nowMs: number): Markup {
  const latestMs = alerts.reduce((latest, each) => Math.max(latest, firingSinceOf(each)), nowMs);
  return markup`<input type="hidden" name="seen" value="${latestMs}">`;
}

function checkboxes(
  alerts: readonly Alert[],
  showMore: (count: number) => string,
  about: Selectable,
  texts: AckTexts,
  nowMs: number,
): Markup {
  const boxes = alerts
    .slice(0, MAX_CHECKBOXES)
    .map(
      (alert) =>
        markup`<label class="alert ${severityOf(alert.labels)}">${checkbox([alert], about)}\n${alertDetails(alert, about, texts, nowMs)}</label>\n`,
    );
  const collapsed = alerts.slice(EXPANDED_ALERTS);
  if (collapsed.length === 0) return markup`${boxes}`;
  const remaining = alerts.slice(MAX_CHECKBOXES);
  const shared =
    remaining.length === 0
      ? undefined
      : markup`<label class="alert">${checkbox(remaining, about)}<span>${texts.more(remaining.length)}</span></label>`;
  // After a rejected submission, a changed selection must be visible.
  const isChanged = collapsed.some(
    (alert) => isSelected(alert, about) === about.muted.has(alert.labels),
  );
  return markup`${boxes.slice(0, EXPANDED_ALERTS)}<details${isChanged ? markup` open` : undefined}><summary>${showMore(collapsed.length)}</summary>
${boxes.slice(EXPANDED_ALERTS)}${shared}</details>`;
}

function checkbox(alerts: readonly Alert[], about: Selectable): Markup {
  const state = alerts.every((alert) => isSelected(alert, about)) ? markup` checked` : undefined;
  return markup`<input type="checkbox" form="acknowledge" name="alert" value="${alerts.map(fingerprintOf).join('')}"${state}>`;
}

function isSelected(alert: Alert, { values, muted }: Selectable): boolean {
  return values.alerts?.has(fingerprintOf(alert)) ?? !muted.has(alert.labels);
}

function includeNewCheckbox(
  { canIncludeNew, values }: Selectable,
  texts: AckTexts,
): Markup | undefined {
  if (!canIncludeNew) return undefined;
  const state = values.includeNew === true ? markup` checked` : undefined;
  return markup`<label class="option"><input type="checkbox" form="acknowledge" name="include-new"${state}>
<span>${texts.includeNew}<span class="summary quiet">${texts.includeNewEffect}</span></span></label>`;
}
