import { byUrgency } from '../../alerts/urgency.ts';
import { formatPromDuration, MINUTE_MS } from '../../base/duration.ts';
import { summaryWithObject } from '../../labels/alert-subject.ts';
import { Pairs } from '../../labels/pairs.ts';
import type { AnnouncedAcknowledgement, AnnouncedEvent, Announcement } from '../announcement.ts';
import { truncateRunes } from '../payload/truncate.ts';
import type { Fits, Layout, Texts } from '../templating.ts';
import { formatMessage } from './generated-message.ts';
import { ackUrlOf } from './group-summary.ts';
import { EMAIL_HTML, type Link, literal, PLAIN_TEXT } from './markup.ts';
import { mostThatFit } from './most-that-fit.ts';
import { hasActions } from './template-texts.ts';

/** Further acknowledgements are only counted. */
const MAX_LISTED = 10;
const MAX_ALERT_NAMES = 3;
/** In characters. */
const NAME_LENGTH = 100;
const TEXT_LENGTH = 300;
/** Red is reserved for pages, and green for resolutions. */
const TONES = { acknowledged: 'info', handover: 'info', ended: 'warning' } as const;

export function announcementTexts(
  announcement: Announcement,
  destination: Pick<Texts, 'required'>,
  externalUrl: string,
): Texts {
  const { event, acknowledgements } = announcement;
  const heading = headingOf(event, acknowledgements);
  const message = ({ markup, title = '' }: Layout, fits: Fits = () => true): string => {
    const render = (shown: number): string => {
      const omitted = acknowledgements.length - shown;
      const sections = acknowledgements.slice(0, shown).map((each) => linesOf(event, each));
      if (omitted > 0) sections.push([`… and ${omitted} more`]);
      const links = [linkOf(announcement, externalUrl)];
      return formatMessage(
        { heading: title === '' ? heading : '', tone: TONES[event.kind], sections, links },
        markup,
        externalUrl,
      );
    };
    const listed = Math.min(acknowledgements.length, MAX_LISTED);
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
    isAnnouncement: true,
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
  if (kind === 'ended') return { text: 'View alerts', url: `${externalUrl}/#/alerts` };
  const url = ackUrlOf(announcement);
  if (kind === 'handover' && url !== undefined) return { text: 'Take over', url };
  return { text: 'View acknowledgements', url: `${externalUrl}/#/acknowledgements` };
}

function headingOf(
  event: AnnouncedEvent,
  acknowledgements: readonly AnnouncedAcknowledgement[],
): string {
  const owners = truncateRunes(
    [...new Set(acknowledgements.map(({ by }) => by))].join(', '),
    NAME_LENGTH,
  );
  const names = alertNames(acknowledgements.flatMap(({ alerts }) => alerts));
  switch (event.kind) {
    case 'acknowledged':
      return `[ACKNOWLEDGED] ${names} by ${owners}`;
    case 'ended': {
      const [requester, ...others] = new Set(
        acknowledgements.map(({ escalatedBy }) => escalatedBy),
      );
      if (requester === undefined || others.length > 0) return `[UNACKNOWLEDGED] ${names}`;
      return `[ESCALATED] ${names} by ${truncateRunes(requester, NAME_LENGTH)}`;
    }
    case 'handover':
      return `[HANDOVER] You are on call for ${truncateRunes(event.schedule, NAME_LENGTH)}. Open: ${names}, acknowledged by ${owners}`;
  }
}

function linesOf(event: AnnouncedEvent, acknowledgement: AnnouncedAcknowledgement): string[] {
  const { comment, alerts, paged = [], includesNew = false } = acknowledgement;
  const [only] = alerts.length === 1 ? alerts : [];
  return [
    summaryOf(event, acknowledgement),
    only === undefined
      ? ''
      : truncateRunes(summaryWithObject(only.alert, Pairs.empty), TEXT_LENGTH),
    includesNew ? 'New alerts with the same name and severity do not escalate.' : '',
    paged.length === 0 ? '' : `Paged: ${truncateRunes(paged.join(', '), TEXT_LENGTH)}`,
    comment === '' || event.kind === 'ended'
      ? ''
      : `Comment: ${truncateRunes(comment, TEXT_LENGTH)}`,
  ];
}

function summaryOf(event: AnnouncedEvent, acknowledgement: AnnouncedAcknowledgement): string {
  const { by, takenOverFrom, remainingMs, isWithdrawn, escalatedBy, alerts } = acknowledgement;
  const owner = truncateRunes(by, NAME_LENGTH);
  const what =
    alerts.length === 1 ? alertNames(alerts) : `${alerts.length} alerts (${alertNames(alerts)})`;
  if (escalatedBy !== undefined)
    return `${truncateRunes(escalatedBy, NAME_LENGTH)} escalated ${what}, which ends the acknowledgement by ${owner}.`;
  if (event.kind === 'ended')
    return `Still firing: ${what}. The acknowledgement by ${owner} ${isWithdrawn ? 'was withdrawn' : 'expired'}.`;
  const preposition = event.kind === 'handover' ? 'for another' : 'for';
  const duration =
    remainingMs === Infinity
      ? 'until resolved'
      : `${preposition} ${formatPromDuration(Math.ceil(remainingMs / MINUTE_MS) * MINUTE_MS)}`;
  if (event.kind === 'handover') return `${what}: acknowledged by ${owner} ${duration}`;
  return takenOverFrom === undefined
    ? `${owner} acknowledged ${what} ${duration}`
    : `${owner} took over ${what} from ${truncateRunes(takenOverFrom, NAME_LENGTH)} ${duration}`;
}

function alertNames(alerts: AnnouncedAcknowledgement['alerts']): string {
  const names = [
    ...new Set(
      byUrgency({ alerts }).map(({ alert }) => alert.labels.get('alertname') || 'unnamed alert'),
    ),
  ];
  const listed = names.length > MAX_ALERT_NAMES ? [...names.slice(0, MAX_ALERT_NAMES), '…'] : names;
  return truncateRunes(listed.join(', '), NAME_LENGTH);
}
