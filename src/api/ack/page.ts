import {
  type Acknowledgement,
  openInclusions,
} from '../../on-call/acknowledgements/acknowledgement.ts';
import type { Alert } from '../../alerts/alert.ts';
import { severityOf } from '../../alerts/severity.ts';
import { subjectOf } from '../../labels/alert-subject.ts';
import { isIncluded } from '../../on-call/acknowledgements/coverage.ts';
import { lastTakeover } from '../../on-call/acknowledgements/updates.ts';
import { spokenAuthor } from '../../receivers/calls/speech.ts';
import { alertDetails, fingerprintOf, pairs, WEB_UI } from './alert-details.ts';
import {
  type Escalatable,
  escalationForm,
  reassignedStatus,
  reassignmentPage,
  targetLinks,
} from './escalation-forms.ts';
import { MAX_COMMENT_LENGTH } from './form.ts';
import { htmlDocument, nameField, unsavedWarning } from './layout.ts';
import type { EndedAlerts } from '../../on-call/responding/answers/linked-alerts.ts';
import { type Markup, markup } from './markup.ts';
import {
  acknowledgeForm,
  MAX_CHECKBOXES,
  mutedSelection,
  othersForm,
  selection,
} from './selection.ts';
import {
  type AckTexts,
  type Language,
  formatDuration,
  formatElapsed,
  TEXTS,
  type AckError,
} from './texts.ts';

/** Further ones are collapsed, so that a phone shows the full count without scrolling. */
const EXPANDED_ACKNOWLEDGEMENTS = 2;
/** Alerts listed under each acknowledgement, or as ended. */
const MAX_LISTED = 3;
/** The most recent notes of each acknowledgement. */
const MAX_NOTES = 5;

/** The result of a submission, shown at the top. */
export type Notice =
  | { readonly kind: 'done'; readonly alerts: number }
  | { readonly kind: 'undone' | 'updated' | 'escalated' | 'reassigned' | 'resolved' }
  | { readonly kind: 'error'; readonly error: AckError };

export interface AckView {
  readonly language: Language;
  readonly nowMs: number;
  readonly notice: Notice | undefined;
  /** Undefined if the link is invalid or expired. */
  readonly about: AckSubject | undefined;
}

export interface AckSubject extends Escalatable {
  /** Acknowledgements with their firing alerts, newest first. */
  readonly acknowledged: readonly (readonly [Acknowledgement, readonly Alert[]])[];
  /** Undefined while an alert is firing. */
  readonly ended: EndedAlerts | undefined;
  /** IDs of the acknowledgements that get an undo button. */
  readonly undoable: ReadonlySet<string>;
  /** IDs of the acknowledgements that cover no alerts outside the link. */
  readonly updatable: ReadonlySet<string>;
  /** The firing manual pages. */
  readonly pages: readonly Alert[];
  /** Whether the replica has changes that it could not save. */
  readonly isUnsaved: boolean;
  /** Whether the owner of the data directory may have other firing alerts of the link's groups. */
  readonly mayLackAlerts: boolean;
}

export function ackPage({ language, nowMs, notice, about }: AckView): string {
  const texts = TEXTS[language];
  const warning = about?.isUnsaved === true ? unsavedWarning(language) : undefined;
  const top = markup`${notice && noticeOf(notice, texts)}${warning}`;
  const reassignment = about && reassignmentPage(about, texts);
  if (reassignment !== undefined)
    return htmlDocument(language, texts.reassignTitle, markup`${top}${reassignment}`);
  const content = markup`${top}${about && subject(about, texts, nowMs)}`;
  const isAnswered = about !== undefined && about.acknowledged.length > 0 && !needsAnswer(about);
  return htmlDocument(language, isAnswered ? texts.acknowledgedTitle : texts.title, content);
}

function needsAnswer({ open, muted }: AckSubject): boolean {
  return open.some(({ labels }) => !muted.has(labels));
}

function noticeOf(notice: Notice, texts: AckTexts): Markup {
  if (notice.kind === 'error')
    return markup`<p class="error" role="alert">${texts.error[notice.error]}</p>\n`;
  const text = notice.kind === 'done' ? texts.done(notice.alerts) : texts[notice.kind];
  return markup`<p class="done" role="status">${text}</p>\n`;
}

function subject(about: AckSubject, texts: AckTexts, nowMs: number): Markup {
  const { labels, open } = about;
  const isUrgent = needsAnswer(about);
  const others = Array.from(about.others, (held) => {
    const [holder, alerts] = held;
    return markup`<h2>${texts.heldBy(alerts.length, holder)}</h2>${alertList(alerts, about, texts, nowMs)}${othersForm(held, about, texts, nowMs)}`;
  });
  return markup`<p class="group">${pairs(labels, labels.names)}</p>${reassignedStatus(about, texts, nowMs)}
${isUrgent ? selection(about, texts, nowMs) : status(about, texts, nowMs)}
${acknowledgementList(about, texts, nowMs)}${escalationForm(about, texts)}${targetLinks(about, texts)}${resolveForm(about, texts)}
${others}${mutedSelection(about, texts, nowMs)}
${open.length === 0 ? undefined : acknowledgeForm(about, texts, { nowMs, isUrgent })}
`;
}

/** Undefined if only muted or others' alerts are unacknowledged, which have their own heading. */
function status(about: AckSubject, texts: AckTexts, nowMs: number): Markup | undefined {
  const { open, ended, mayLackAlerts } = about;
  if (open.length > 0 || about.others.size > 0) return undefined;
  if (mayLackAlerts) return markup`<p>${texts.statusUnknown}</p>`;
  if (ended === undefined) return markup`<p>${texts.allAcknowledged}</p>`;
  const { status: end, alerts, expiredCount } = ended;
  const text = end === 'expired' ? texts.expired(expiredCount) : texts.ended[end];
  return markup`<p>${text} <a href="${WEB_UI}/notifications">${texts.viewHistory}</a></p>${end === 'unknown' ? undefined : alertList(alerts, about, texts, nowMs)}`;
}

function alertList(
  alerts: readonly Alert[],
  about: AckSubject,
  texts: AckTexts,
  nowMs: number,
): Markup {
  const listed = alerts
    .slice(0, MAX_LISTED)
    .map(
      (alert) =>
        markup`<div class="alert ${severityOf(alert.labels)}">${alertDetails(alert, about, texts, nowMs)}</div>`,
    );
  const omitted = alerts.length - listed.length;
  return markup`${listed}${omitted === 0 ? undefined : markup`<p class="quiet">${texts.more(omitted)}</p>`}`;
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
      : markup`<details><summary>${texts.showMore(collapsed.length)}</summary><ul>${collapsed}</ul></details>`;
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
  return markup`<li><b>${by}</b> ${details}${inclusion === '' ? undefined : markup`<p class="quiet">${inclusion}</p>`}${quote}${undo}${handoverForms(acknowledgement, about, texts, nowMs)}${alertList(alerts, about, texts, nowMs)}</li>`;
}

/**
 * Anyone but the owner can take over with one tap. The other form's first button only adds the note, because the Enter key
 * presses it.
 */
function handoverForms(
  { id, by }: Acknowledgement,
  about: AckSubject,
  texts: AckTexts,
  nowMs: number,
): Markup {
  const { updatable, values, forMs } = about;
  if (!updatable.has(id)) return markup`<p class="quiet">${texts.handOverInWebUi}</p>`;
  const duration = forMs === 0 ? undefined : formatDuration(forMs, texts);
  const isOwner = spokenAuthor(by) === values.by || about.undoable.has(id);
  const style = isOwner || needsAnswer(about) ? undefined : markup` class="primary"`;
  const takeOver = markup`<button${style} name="take-over" value="${id}">${texts.takeOver}</button>`;
  const fields = markup`<input type="hidden" name="seen" value="${nowMs}">${nameField(values, texts)}`;
  const oneTap = markup`<form method="post" class="take-over">${fields}${takeOver}</form>`;
  return markup`${isOwner ? undefined : oneTap}<details><summary>${isOwner ? texts.handOver : texts.extendOrNote}</summary><form method="post" class="handover">
${fields}
<label class="field">${texts.note}<input name="comment" maxlength="${MAX_COMMENT_LENGTH}" autocomplete="off"></label>
<button name="note" value="${id}">${texts.addNote}</button>${isOwner ? takeOver : undefined}<button name="extend" value="${id}">${texts.extend(duration)}</button>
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
