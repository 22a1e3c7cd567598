// "Escalate now" and "Reassign" on the acknowledgement page.
import type { Alert } from '../../alerts/alert.ts';
import type { EscalationPreview } from '../../contract/incident-actions.ts';
import { MAX_NOTE_LENGTH, type ReassignmentTarget } from '../../contract/reassignments.ts';
import { recipientName } from '../../contract/recipient-names.ts';
import { linkedPerson } from '../../on-call/acknowledgements/with-ack-link.ts';
import { targetId } from '../../on-call/escalation/targets.ts';
import { fingerprintOf, pairs } from './alert-details.ts';
import { nameField } from './layout.ts';
import { type Markup, markup } from './markup.ts';
import type { Selectable } from './selection.ts';
import { type AckTexts, formatElapsed } from './texts.ts';

/** More teams would push Acknowledge off a phone's screen, so they get a page of their own. */
const MAX_SHOWN_TEAMS = 8;

export interface ReassignmentChoice {
  readonly targets: readonly ReassignmentTarget[];
  /** Whether the user has asked for the list of all targets. */
  readonly listsAll?: boolean;
  /** Set once the user has chosen a target. */
  readonly preview?: EscalationPreview;
}

export interface Escalatable extends Selectable {
  /** The firing alerts of each acknowledgement by its ID, including those of other groups. */
  readonly covered: ReadonlyMap<string, readonly Alert[]>;
  readonly escalation: EscalationPreview;
  readonly reassignment: ReassignmentChoice;
}

/** Collapsed, so that a stray tap pages nobody. */
export function escalationForm(about: Escalatable, texts: AckTexts): Markup | undefined {
  const { escalation, open, values } = about;
  const { id, alerts, recipients } = escalation;
  if (recipients.length === 0) return undefined;
  if (endsOthers(escalation, about)) return markup`<p class="quiet">${texts.escalateInWebUi}</p>`;
  const caveat = open.length > 0 && alerts.length > 1 ? texts.ignoresSelection : undefined;
  return markup`<details><summary>${texts.escalateTo(namesOf(recipients))}</summary>
${effectOf(escalation, caveat, texts)}
<form method="post" class="handover escalate"><input type="hidden" name="alert" value="${alerts.join('')}">
${nameField(values, texts)}
<button name="escalate" value="${id}">${texts.escalate}</button>
</form></details>`;
}

export function reassignedStatus(
  { escalation: { reassigned } }: Escalatable,
  texts: AckTexts,
  nowMs: number,
): Markup | undefined {
  if (reassigned === undefined) return undefined;
  const { kind, to, holder, alerts, by, note, at } = reassigned;
  const ago = formatElapsed(nowMs - Date.parse(at), texts);
  const byUser = kind === 'givenBack' ? texts.givenBack : texts.reassignedBy;
  const change =
    kind === 'returned' ? texts.returned(to.name, holder, ago) : byUser(by, to.name, ago);
  const text = alerts === undefined ? change : texts.appliesTo(alerts, change);
  return markup`<p>${text}${note === undefined ? undefined : markup`<q>${note}</q>`}</p>`;
}

/** Each link leads to a preview, so that a stray tap pages nobody. */
export function targetLinks(about: Escalatable, texts: AckTexts): Markup | undefined {
  if (about.escalation.canReassign !== true) return undefined;
  const teams = about.reassignment.targets.filter(({ kind }) => kind === 'team');
  const shown = teams.length > MAX_SHOWN_TEAMS ? [] : teams;
  const others = markup`<a href="${hrefOf(about, '')}">${shown.length === 0 ? texts.chooseTarget : texts.choosePerson}</a>`;
  return markup`<h2>${texts.reassignTo}</h2><p class="targets">${linksTo(shown, about)}${others}</p>`;
}

/** Replaces the page while the user chooses a target and confirms it. Otherwise undefined. */
export function reassignmentPage(about: Escalatable, texts: AckTexts): Markup | undefined {
  const { labels, reassignment } = about;
  const { targets, listsAll = false, preview } = reassignment;
  if (!listsAll && preview === undefined) return undefined;
  const lists = Array.from(
    Map.groupBy(listsAll ? targets : [], ({ kind }) => kind),
    ([kind, all]) =>
      markup`<h2>${texts.targets[kind]}</h2><p class="targets">${linksTo(all, about)}</p>`,
  );
  return markup`<p class="group">${pairs(labels, labels.names)}</p>
${preview === undefined ? lists : reassignmentForm(preview, about, texts)}
<p class="links"><a href="${hrefOf(about)}">${texts.back}</a></p>`;
}

function reassignmentForm(preview: EscalationPreview, about: Escalatable, texts: AckTexts): Markup {
  const { id, alerts, to, obstacle } = preview;
  const { values } = about;
  const name = to?.name ?? '';
  if (obstacle !== undefined) return markup`<p>${texts.obstacle[obstacle](name)}</p>`;
  if (endsOthers(preview, about)) return markup`<p>${texts.escalateInWebUi}</p>`;
  return markup`${effectOf(preview, preview.isGivenBack ? undefined : texts.reassignmentEffect, texts)}
<form method="post" class="handover escalate"><input type="hidden" name="alert" value="${alerts.join('')}"><input type="hidden" name="to" value="${values.to}">
${nameField(values, texts)}
<label class="field">${texts.note}<input name="comment" value="${values.comment}" maxlength="${MAX_NOTE_LENGTH}" autocomplete="off"></label>
<button class="primary" name="escalate" value="${id}">${texts.reassign(name)}</button>
</form>`;
}

function effectOf(
  { alerts, recipients, acknowledgements, restarted = [], takenFrom }: EscalationPreview,
  remark: string | undefined,
  texts: AckTexts,
): Markup {
  const ends = acknowledgements.map(({ by }) => markup`<p>${texts.endsAcknowledgement(by)}</p>`);
  const stops = takenFrom && markup`<p>${texts.stopsEscalation(takenFrom.join(', '))}</p>`;
  const restarts =
    restarted.length === 0 ? undefined : markup`<p>${texts.restarts(namesOf(restarted))}</p>`;
  return markup`<p>${texts.escalationEffect(namesOf(recipients), alerts.length)} ${remark}</p>${stops}${ends}${restarts}`;
}

/** Whether it would end the acknowledgement of an alert that it does not escalate, which a link may not do. */
function endsOthers(
  { alerts, acknowledgements }: EscalationPreview,
  { covered, muted }: Escalatable,
): boolean {
  const escalated = new Set(alerts);
  const isOther = (alert: Alert): boolean =>
    !muted.has(alert.labels) && !escalated.has(fingerprintOf(alert));
  return acknowledgements.some(({ id }) => covered.get(id)?.some(isOther));
}

function linksTo(targets: readonly ReassignmentTarget[], about: Escalatable): readonly Markup[] {
  return targets.map((each) => markup`<a href="${hrefOf(about, targetId(each))}">${each.name}</a>`);
}

/** Keeps the person whom the link was sent to, whose name fills in the form. */
function hrefOf({ values }: Escalatable, to?: string): string {
  return `?p=${linkedPerson(values.by)}${to === undefined ? '' : `&to=${encodeURIComponent(to)}`}`;
}

function namesOf(recipients: EscalationPreview['recipients']): string {
  return recipients.map(recipientName).join(', ');
}
