import {
  type Acknowledgement,
  openInclusions,
} from '../../on-call/acknowledgements/acknowledgement.ts';
import { type Alert, displayedStartOf, firingSinceOf } from '../../alerts/alert.ts';
import { runbookLink } from '../../alerts/message-links.ts';
import { severityOf } from '../../alerts/severity.ts';
import { isManualPage } from '../../alerts/sources/manual-page.ts';
import type { EscalationPreview } from '../../contract/incident-actions.ts';
import { recipientName } from '../../contract/recipient-names.ts';
import { displayedLabels, subjectOf } from '../../labels/alert-subject.ts';
import type { Pairs } from '../../labels/pairs.ts';
import { isIncluded } from '../../on-call/acknowledgements/coverage.ts';
import { lastTakeover } from '../../on-call/acknowledgements/updates.ts';
import { type FormValues, MAX_COMMENT_LENGTH, MAX_NAME_LENGTH } from './form.ts';
import { htmlDocument, unsavedWarning } from './layout.ts';
import { type Markup, markup } from './markup.ts';
import {
  type AckTexts,
  type Language,
  formatDuration,
  formatElapsed,
  TEXTS,
  type AckError,
} from './texts.ts';

/** Further alerts and acknowledgements are collapsed, so that a phone shows the full count without scrolling. */
const EXPANDED_ALERTS = 3;
const EXPANDED_ACKNOWLEDGEMENTS = 2;
/** Further alerts share one checkbox. */
const MAX_CHECKBOXES = 100;
/** Per acknowledgement. */
const MAX_ALERTS = 10_000;
const MAX_LABELS = 4;
/** Alerts listed under each acknowledgement. */
const MAX_ACKNOWLEDGED = 3;
/** The most recent notes of each acknowledgement. */
const MAX_NOTES = 5;
/** Relative to `/ack/TOKEN`, so that it works under any route prefix. */
const WEB_UI = '../#';

/** The result of a submission, shown at the top. */
export type Notice =
  | { readonly kind: 'done'; readonly alerts: number }
  | { readonly kind: 'undone' | 'updated' | 'escalated' | 'resolved' }
  | { readonly kind: 'error'; readonly error: AckError };

export interface AckView {
  readonly language: Language;
  readonly nowMs: number;
  readonly notice: Notice | undefined;
  /** Undefined if the link is invalid or expired. */
  readonly about: AckSubject | undefined;
}

export interface AckSubject {
  /** The group labels. */
  readonly labels: Pairs;
  /** Acknowledgements with their firing alerts, newest first. */
  readonly acknowledged: readonly (readonly [Acknowledgement, readonly Alert[]])[];
  /** The firing alerts of each acknowledgement by its ID, including those of other groups. */
  readonly covered: ReadonlyMap<string, readonly Alert[]>;
  /** IDs of the acknowledgements that get an undo button. */
  readonly undoable: ReadonlySet<string>;
  /** IDs of the acknowledgements that cover no alerts outside the link. */
  readonly updatable: ReadonlySet<string>;
  /** Whether an open alert belongs to an incident of the link. */
  readonly canIncludeNew: boolean;
  readonly escalation: EscalationPreview;
  /** The firing manual pages. */
  readonly pages: readonly Alert[];
  /** Unacknowledged firing alerts, in display order. */
  readonly open: readonly Alert[];
  /** Labels that differ among the alerts, most distinctive first. */
  readonly differing: readonly string[];
  /** Duration of an acknowledgement; 0 lasts until the alerts resolve. */
  readonly forMs: number;
  readonly values: FormValues;
  /** Whether the replica has changes that it could not save. */
  readonly isUnsaved: boolean;
}

export function ackPage({ language, nowMs, notice, about }: AckView): string {
  const texts = TEXTS[language];
  const warning = about?.isUnsaved === true ? unsavedWarning(language) : undefined;
  const content = markup`${notice && noticeOf(notice, texts)}${warning}${about && subject(about, texts, nowMs)}`;
  return htmlDocument(language, texts.title, content);
}

function noticeOf(notice: Notice, texts: AckTexts): Markup {
  if (notice.kind === 'error')
    return markup`<p class="error" role="alert">${texts.error[notice.error]}</p>\n`;
  const text = notice.kind === 'done' ? texts.done(notice.alerts) : texts[notice.kind];
  return markup`<p class="done" role="status">${text}</p>\n`;
}

function subject(about: AckSubject, texts: AckTexts, nowMs: number): Markup {
  const { labels, acknowledged, open } = about;
  const nothingOpen =
    acknowledged.length === 0
      ? markup`<p>${texts.allResolved} <a href="${WEB_UI}/notifications">${texts.viewHistory}</a></p>`
      : markup`<p>${texts.allAcknowledged}</p>`;
  return markup`<p class="group">${pairs(labels, labels.names)}</p>
${open.length === 0 ? nothingOpen : selection(about, texts, nowMs)}
${acknowledgementList(about, texts, nowMs)}${escalationForm(about, texts)}${resolveForm(about, texts)}
${open.length === 0 ? undefined : form(about, texts, nowMs)}
`;
}

function acknowledgementList(
  about: AckSubject,
  texts: AckTexts,
  nowMs: number,
): Markup | undefined {
  const items = about.acknowledged.map((each) => acknowledgementItem(each, about, texts, nowMs));
  if (items.length === 0) return undefined;
  const collapsed = items.slice(EXPANDED_ACKNOWLEDGEMENTS);
  const more =
    collapsed.length === 0
      ? undefined
      : markup`<details><summary>${texts.showAcknowledgements(collapsed.length)}</summary><ul>${collapsed}</ul></details>`;
  return markup`<h2>${texts.acknowledgements}</h2>
<ul>${items.slice(0, EXPANDED_ACKNOWLEDGEMENTS)}</ul>${more}`;
}

function acknowledgementItem(
  [acknowledgement, alerts]: AckSubject['acknowledged'][number],
  about: AckSubject,
  texts: AckTexts,
  nowMs: number,
): Markup {
  const { id, by, comment, untilMs, original, updates = [] } = acknowledgement;
  const remaining = untilMs === undefined ? undefined : formatDuration(untilMs - nowMs, texts);
  const takeover = lastTakeover(acknowledgement);
  const ago = formatElapsed(nowMs - (takeover ?? acknowledgement).atMs, texts);
  const details = (takeover === undefined ? texts.by : texts.owner)(alerts.length, ago, remaining);
  const included = alerts.filter((alert) => isIncluded(acknowledgement, alert)).length;
  const inclusion = [
    included > 0 ? texts.included(included) : '',
    openInclusions(acknowledgement, nowMs).length > 0 ? texts.includesNew : '',
  ]
    .join(' ')
    .trim();
  const quote = [{ by: original?.by ?? by, comment }, ...updates]
    .filter((note) => note.comment !== '')
    .slice(-MAX_NOTES)
    .map((note) =>
      original === undefined
        ? markup`<q>${note.comment}</q>`
        : markup`<q><bdi>${note.by}</bdi>: ${note.comment}</q>`,
    );
  // An acknowledgement from a digest's link also covers the alerts of other groups.
  const total = about.covered.get(id)?.length ?? 0;
  const undoLabel = total > alerts.length ? texts.undoAll(total) : texts.undo;
  const undo = about.undoable.has(id)
    ? markup`<form method="post" class="undo"><input type="hidden" name="by" value="${by}"><button name="undo" value="${id}">${undoLabel}</button></form>`
    : undefined;
  const listed = alerts
    .slice(0, MAX_ACKNOWLEDGED)
    .map(
      (alert) =>
        markup`<div class="alert ${severityOf(alert.labels)}">${alertDetails(alert, about, texts, nowMs)}</div>`,
    );
  const omitted = alerts.length - listed.length;
  const more = omitted === 0 ? undefined : markup`<p class="quiet">${texts.more(omitted)}</p>`;
  return markup`<li><b>${by}</b> ${details}${inclusion === '' ? undefined : markup`<p class="quiet">${inclusion}</p>`}${quote}${undo}${handoverForm(id, about, texts)}${listed}${more}</li>`;
}

/** The first button only adds the note, because the Enter key presses it. */
function handoverForm(
  id: string,
  { updatable, values, forMs }: AckSubject,
  texts: AckTexts,
): Markup {
  if (!updatable.has(id)) return markup`<p class="quiet">${texts.handOverInWebUi}</p>`;
  const duration = forMs === 0 ? undefined : formatDuration(forMs, texts);
  return markup`<details><summary>${texts.handOver}</summary><form method="post" class="handover">
${nameField(values, texts)}
<label class="field">${texts.note}<input name="comment" maxlength="${MAX_COMMENT_LENGTH}" autocomplete="off"></label>
<button name="note" value="${id}">${texts.addNote}</button><button name="take-over" value="${id}">${texts.takeOver}</button><button name="extend" value="${id}">${texts.extend(duration)}</button>
</form></details>`;
}

/** Collapsed, so that a stray tap pages nobody. */
function escalationForm(
  { escalation, open, values }: AckSubject,
  texts: AckTexts,
): Markup | undefined {
  const { id, alerts, recipients, acknowledgements, restarted = [] } = escalation;
  if (recipients.length === 0) return undefined;
  if (acknowledgements.some(({ otherAlerts }) => otherAlerts > 0))
    return markup`<p class="quiet">${texts.escalateInWebUi}</p>`;
  const names = recipients.map(recipientName).join(', ');
  const restarts =
    restarted.length === 0
      ? undefined
      : markup`<p>${texts.restarts(restarted.map(recipientName).join(', '))}</p>`;
  const caveat = open.length > 0 && alerts.length > 1 ? texts.ignoresSelection : undefined;
  const ends = acknowledgements.map(({ by }) => markup`<p>${texts.endsAcknowledgement(by)}</p>`);
  return markup`<details><summary>${texts.escalateTo(names)}</summary>
<p>${texts.escalationEffect(names, alerts.length)} ${caveat}</p>${ends}${restarts}
<form method="post" class="handover escalate"><input type="hidden" name="alert" value="${alerts.join('')}">
${nameField(values, texts)}
<button name="escalate" value="${id}">${texts.escalate}</button>
</form></details>`;
}

/** Collapsed, because it cannot be undone. The disabled button keeps the Enter key from choosing among several pages. */
function resolveForm({ pages, values }: AckSubject, texts: AckTexts): Markup | undefined {
  if (pages.length === 0) return undefined;
  const buttons = pages
    .slice(0, MAX_CHECKBOXES)
    .map(
      (page) =>
        markup`<button name="resolve" value="${fingerprintOf(page)}">${pages.length === 1 ? texts.resolve : texts.resolveOne(subjectOf(page).summary)}</button>`,
    );
  return markup`<details><summary>${texts.resolvePage}</summary>
<p>${texts.resolveEffect}</p>
<form method="post" class="handover escalate">${pages.length > 1 ? markup`<button disabled hidden></button>` : undefined}
${nameField(values, texts)}
${buttons}
</form></details>`;
}

function nameField({ by }: FormValues, texts: AckTexts): Markup {
  return markup`<label class="field">${texts.name}<input name="by" value="${by}" maxlength="${MAX_NAME_LENGTH}" autocomplete="name" required></label>`;
}

/** The checkboxes are outside the form element, which sticks to the bottom of the screen. */
function selection(about: AckSubject, texts: AckTexts, nowMs: number): Markup {
  const { open, forMs, values } = about;
  const duration = forMs === 0 ? undefined : formatDuration(forMs, texts);
  const offered = open.slice(0, MAX_ALERTS);
  const boxes = offered
    .slice(0, MAX_CHECKBOXES)
    .map((alert) => checkbox(alert, about, texts, nowMs));
  const collapsed = offered.slice(EXPANDED_ALERTS);
  // After a rejected submission, a changed selection must be visible.
  const expanded = checked(collapsed, values) === undefined ? markup` open` : undefined;
  const more =
    collapsed.length === 0
      ? undefined
      : markup`<details${expanded}><summary>${texts.showAlerts(collapsed.length)}</summary>
${boxes.slice(EXPANDED_ALERTS)}${remainingCheckbox(offered.slice(MAX_CHECKBOXES), values, texts)}</details>`;
  const overLimit =
    open.length > offered.length ? markup`<p>${texts.overLimit(offered.length)}</p>` : undefined;
  return markup`<h2>${texts.firing(open.length)}</h2>${overLimit}
<p class="quiet">${texts.effect(duration)}</p>
${boxes.slice(0, EXPANDED_ALERTS)}${more}${includeNewCheckbox(about, texts)}`;
}

function includeNewCheckbox(
  { canIncludeNew, values }: AckSubject,
  texts: AckTexts,
): Markup | undefined {
  if (!canIncludeNew) return undefined;
  const state = values.includeNew === true ? markup` checked` : undefined;
  return markup`<label class="option"><input type="checkbox" form="acknowledge" name="include-new"${state}>
<span>${texts.includeNew}<span class="summary quiet">${texts.includeNewEffect}</span></span></label>`;
}

function form({ open, values }: AckSubject, texts: AckTexts, nowMs: number): Markup {
  const latestMs = open.reduce((latest, each) => Math.max(latest, firingSinceOf(each)), nowMs);
  return markup`<form method="post" id="acknowledge">
<input type="hidden" name="seen" value="${latestMs}">
${nameField(values, texts)}
<label class="field">${texts.comment}<input name="comment" value="${values.comment}" maxlength="${MAX_COMMENT_LENGTH}" autocomplete="off"></label>
<button>${texts.button}</button>
</form>`;
}

function checkbox(alert: Alert, about: AckSubject, texts: AckTexts, nowMs: number): Markup {
  return markup`<label class="alert ${severityOf(alert.labels)}"><input type="checkbox" form="acknowledge" name="alert" value="${fingerprintOf(alert)}"${checked([alert], about.values)}>
${alertDetails(alert, about, texts, nowMs)}</label>
`;
}

function alertDetails(
  alert: Alert,
  { labels: group, differing }: AckSubject,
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
  return markup`<span><b>${isPage ? summary : labels.get('alertname')}</b> <em>${level}</em> <small>${texts.since(formatElapsed(nowMs - displayedStartOf(alert), texts))}</small>
<span class="summary">${isPage ? annotations.get('description') : summary}</span>
<span class="labels">${pairs(labels, displayedLabels(alertSubject, isDistinctive, MAX_LABELS))}</span>
<span class="links">${runbookAnchor}<a href="${WEB_UI}/alerts/${fingerprintOf(alert)}">${texts.viewAlert}</a></span></span>`;
}

function remainingCheckbox(
  alerts: readonly Alert[],
  values: FormValues,
  texts: AckTexts,
): Markup | undefined {
  if (alerts.length === 0) return undefined;
  const all = alerts.map(fingerprintOf).join('');
  return markup`<label class="alert"><input type="checkbox" form="acknowledge" name="alert" value="${all}"${checked(alerts, values)}><span>${texts.more(alerts.length)}</span></label>`;
}

function checked(alerts: readonly Alert[], { alerts: selected }: FormValues): Markup | undefined {
  const isSelected = alerts.every((alert) => selected?.has(fingerprintOf(alert)) ?? true);
  return isSelected ? markup` checked` : undefined;
}

function fingerprintOf({ labels }: Alert): string {
  return labels.fingerprint;
}

function pairs(labels: Pairs, names: readonly string[]): Markup[] {
  return names.map((name) => markup`<bdi>${name}=${labels.get(name)}</bdi> `);
}
