import { byUrgency } from '../../alerts/urgency.ts';
import { formatPromDuration, MINUTE_MS } from '../../base/duration.ts';
import { summaryWithObject } from '../../labels/alert-subject.ts';
import { Pairs } from '../../labels/pairs.ts';
import type { Translation } from '../../templates/translations/en.ts';
import { translationOf } from '../../templates/translations/translations.ts';
import type {
  AnnouncedAcknowledgement,
  AnnouncedEvent,
  AnnouncedMove,
  Announcement,
} from '../announcement.ts';
import { truncateRunes } from '../payload/truncate.ts';
import type { Fits, Layout, Texts } from '../templating.ts';
import { formatMessage } from './generated-message.ts';
import { ackUrlOf } from './group-summary.ts';
import { EMAIL_HTML, type Link, literal, PLAIN_TEXT } from './markup.ts';
import { mostThatFit } from './most-that-fit.ts';
import { hasActions } from './template-texts.ts';

/** Further acknowledgements and reassignments are only counted. */
const MAX_LISTED = 10;
const MAX_ALERT_NAMES = 3;
/** In characters. */
const NAME_LENGTH = 100;
const TEXT_LENGTH = 300;
/** Red is reserved for pages, and green for resolutions. */
const TONES = {
  acknowledged: 'info',
  handover: 'info',
  ended: 'warning',
  reassigned: 'warning',
} as const;

export function announcementTexts(
  announcement: Announcement,
  destination: Pick<Texts, 'required'>,
  externalUrl: string,
): Texts {
  const { event, acknowledgements, language } = announcement;
  const t = translationOf(announcement);
  const heading = headingOf(event, acknowledgements, t);
  const all =
    event.kind === 'reassigned'
      ? event.moves.map((each) => moveLines(each, t))
      : acknowledgements.map((each) => linesOf(event, each, t));
  const message = ({ markup, title = '' }: Layout, fits: Fits = () => true): string => {
    const render = (shown: number): string => {
      const omitted = all.length - shown;
      const sections = all.slice(0, shown);
      if (omitted > 0) sections.push([t.more(omitted)]);
      const links = [linkOf(announcement, externalUrl)];
      return formatMessage(
        {
          heading: title === '' ? heading : '',
          tone: TONES[event.kind],
          sections,
          links,
          language,
        },
        markup,
        externalUrl,
      );
    };
    const listed = Math.min(all.length, MAX_LISTED);
    return mostThatFit(listed + 1, render, fits)?.value ?? render(0);
  };
  return generatedTexts(heading, message, destination);
}

/** Only the templates of the destination are rendered: the others describe a page, and may mention users or raise the priority. */
export function generatedTexts(
  heading: string,
  message: (layout: Layout, fits?: Fits) => string,
  destination: Pick<Texts, 'required'>,
): Texts {
  const title: Texts['title'] = (_template, markup = PLAIN_TEXT) => literal(heading, markup);
  return {
    isPlain: true,
    omitsMentions: true,
    isGenerated: () => true,
    required: (template) => destination.required(template),
    message: (_template, fits, layout = { markup: PLAIN_TEXT }) => message(layout, fits),
    htmlMessage: (_template, fits, layout = { markup: EMAIL_HTML }) => message(layout, fits),
    title,
    preview: title,
    detail: (template, plain = '') => (hasActions(template) ? plain : template),
    attribute: () => '',
    mentionText: () => '',
    mentionList: () => [],
  };
}

function linkOf(announcement: Announcement, externalUrl: string): Link {
  const { kind } = announcement.event;
  const { captions } = translationOf(announcement);
  if (kind === 'ended' || kind === 'reassigned')
    return { text: captions.viewAlerts, url: `${externalUrl}/#/alerts` };
  const url = ackUrlOf(announcement);
  if (kind === 'handover' && url !== undefined) return { text: captions.takeOver, url };
  return { text: captions.viewAcknowledgements, url: `${externalUrl}/#/acknowledgements` };
}

function headingOf(
  event: AnnouncedEvent,
  acknowledgements: readonly AnnouncedAcknowledgement[],
  t: Translation,
): string {
  const owners = truncateRunes(
    [...new Set(acknowledgements.map(({ by }) => by))].join(', '),
    NAME_LENGTH,
  );
  const names = alertNames(
    acknowledgements.flatMap(({ alerts }) => alerts),
    t,
  );
  switch (event.kind) {
    case 'acknowledged':
      return t.announcement.acknowledgedTitle(names, owners);
    case 'ended': {
      const [requester, ...others] = new Set(
        acknowledgements.map(({ escalatedBy }) => escalatedBy),
      );
      if (requester === undefined || others.length > 0) return t.announcement.endedTitle(names);
      return t.announcement.escalatedTitle(names, truncateRunes(requester, NAME_LENGTH));
    }
    case 'reassigned':
      return moveHeading(event.moves, t);
    case 'handover':
      return t.announcement.handoverTitle(
        truncateRunes(event.schedule, NAME_LENGTH),
        names,
        owners,
      );
  }
}

function moveHeading(moves: readonly AnnouncedMove[], t: Translation): string {
  const { reassignedTitle, returnedTitle } = t.announcement;
  const names = alertNames(
    moves.flatMap(({ alerts }) => alerts),
    t,
  );
  const holders = truncateRunes([...new Set(moves.map(({ to }) => to))].join(', '), NAME_LENGTH);
  return (moves.every(({ isReturn }) => isReturn) ? returnedTitle : reassignedTitle)(
    names,
    holders,
  );
}

function moveLines(move: AnnouncedMove, t: Translation): string[] {
  const { isReturn, by, note, alerts } = move;
  const [from, to] = [truncateRunes(move.from, NAME_LENGTH), truncateRunes(move.to, NAME_LENGTH)];
  const what = subjectText(alerts, t);
  const byUser = isReturn ? t.announcement.givenBack : t.announcement.reassigned;
  return [
    by === undefined
      ? t.announcement.returned(what, from, to)
      : byUser(truncateRunes(by, NAME_LENGTH), what, from, to),
    summaryLine(alerts),
    note === '' ? '' : t.announcement.comment(truncateRunes(note, TEXT_LENGTH)),
  ];
}

/** Empty for several alerts. */
function summaryLine(alerts: AnnouncedAcknowledgement['alerts']): string {
  const [only] = alerts.length === 1 ? alerts : [];
  return only ? truncateRunes(summaryWithObject(only.alert, Pairs.empty), TEXT_LENGTH) : '';
}

function subjectText(alerts: AnnouncedAcknowledgement['alerts'], t: Translation): string {
  const names = alertNames(alerts, t);
  return alerts.length === 1 ? names : t.announcement.alerts(alerts.length, names);
}

function linesOf(
  event: AnnouncedEvent,
  acknowledgement: AnnouncedAcknowledgement,
  t: Translation,
): string[] {
  const { comment, alerts, paged = [], includesNew = false } = acknowledgement;
  return [
    summaryOf(event, acknowledgement, t),
    summaryLine(alerts),
    includesNew ? t.announcement.includesNew : '',
    paged.length === 0 ? '' : t.announcement.paged(truncateRunes(paged.join(', '), TEXT_LENGTH)),
    comment === '' || event.kind === 'ended'
      ? ''
      : t.announcement.comment(truncateRunes(comment, TEXT_LENGTH)),
  ];
}

function summaryOf(
  event: AnnouncedEvent,
  acknowledgement: AnnouncedAcknowledgement,
  t: Translation,
): string {
  const { by, takenOverFrom, remainingMs, isWithdrawn, escalatedBy, alerts } = acknowledgement;
  const owner = truncateRunes(by, NAME_LENGTH);
  const what = subjectText(alerts, t);
  if (escalatedBy !== undefined)
    return t.announcement.escalated(truncateRunes(escalatedBy, NAME_LENGTH), what, owner);
  if (event.kind === 'ended') return t.announcement.ended(what, owner, isWithdrawn);
  const duration =
    remainingMs === Infinity
      ? undefined
      : formatPromDuration(Math.ceil(remainingMs / MINUTE_MS) * MINUTE_MS);
  if (event.kind === 'handover') return t.announcement.handover(owner, what, duration);
  return takenOverFrom === undefined
    ? t.announcement.acknowledged(owner, what, duration)
    : t.announcement.tookOver(owner, what, truncateRunes(takenOverFrom, NAME_LENGTH), duration);
}

function alertNames(alerts: AnnouncedAcknowledgement['alerts'], t: Translation): string {
  const names = [
    ...new Set(
      byUrgency({ alerts }).map(
        ({ alert }) => alert.labels.get('alertname') || t.announcement.unnamed,
      ),
    ),
  ];
  const listed = names.length > MAX_ALERT_NAMES ? [...names.slice(0, MAX_ALERT_NAMES), '…'] : names;
  return truncateRunes(listed.join(', '), NAME_LENGTH);
}
