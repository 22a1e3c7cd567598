import type { Translation } from '../../templates/translations/en.ts';
import type { Fits } from '../templating.ts';
import { truncateRunes } from '../payload/truncate.ts';
import type { AlertSummary, GroupSummary } from './group-summary.ts';
import { formatLinks, joinLines, literal, type Markup } from './markup.ts';
import { longestPrefix } from './most-that-fit.ts';

/** In characters. */
const SUMMARY_LENGTH = 300;
const LABEL_LENGTH = 100;

export interface CompactOptions {
  readonly markup: Markup;
  /** Whether the text starts with the title, because no other field shows it. */
  readonly withTitle: boolean;
  readonly fits: Fits;
}

/**
 * Renders a group in at most 12 lines. To fit a size limit, it shortens and then drops the silence link, then alerts
 * down to one, then the runbook link, the people on call and the notes on missed and expired alerts, then the count of the others. The last
 * alert is reduced to its headline before it is dropped.
 */
export function compactMessage(group: GroupSummary, options: CompactOptions): string {
  const { alerts } = group;
  const withoutSilence = { ...group, silenceUrls: [] };
  const withoutRunbook = {
    ...withoutSilence,
    runbookUrl: undefined,
    onCall: [],
    missed: '',
    expiry: '',
  };
  const candidates = [
    group,
    { ...group, silenceUrls: group.silenceUrls.slice(1) },
    ...alerts.map((_, i) => ({ ...withoutSilence, alerts: alerts.slice(0, alerts.length - i) })),
    { ...withoutRunbook, alerts: alerts.slice(0, 1) },
    { ...withoutRunbook, alerts: alerts.slice(0, 1), total: 1 },
    { ...withoutRunbook, alerts: [], total: 0, summary: group.headline },
    { ...withoutRunbook, alerts: [] },
    { ...withoutRunbook, alerts: [], total: 0 },
    { ...withoutRunbook, alerts: [], total: 0, summary: '' },
  ];
  for (const candidate of candidates) {
    const text = render(candidate, options);
    if (options.fits(text)) return text;
  }
  return longestPrefix(literal(group.title, options.markup), options.fits);
}

/** The text of a push notification: the title, and the headline of the most urgent alert. */
export function compactPreview({ title, headline }: GroupSummary): string {
  return joinWords([title, truncateRunes(headline, SUMMARY_LENGTH)], ': ');
}

function render(group: GroupSummary, { markup, withTitle }: CompactOptions): string {
  const t = group.translation;
  const omitted = group.total - group.alerts.length;
  const acknowledged =
    group.acknowledged - group.alerts.filter((each) => each.isAcknowledged).length;
  const note = acknowledged > 0 ? ` (${t.count(acknowledged, t.states.acknowledged)})` : '';
  const more = {
    text: t.more(omitted) + note,
    url: omitted > 0 ? group.alertsUrl : undefined,
  };
  const links = [
    { text: t.captions.runbook, url: group.runbookUrl },
    { text: t.captions.acknowledge, url: group.ackUrl },
    { text: t.captions.silence, url: group.silenceUrls[0] },
  ];
  const title = literal(group.title, markup);
  const people = truncateRunes([...new Set(group.onCall)].join(', '), LABEL_LENGTH);
  const lines = [
    withTitle ? markup.bold(title) : '',
    literal(joinWords([group.escalation, people && t.onCall(people)], t.sentenceSeparator), markup),
    literal(truncateRunes(group.summary, SUMMARY_LENGTH), markup),
    ...group.alerts.map((alert) => literal(alertLine(alert, t), markup)),
    formatLinks([more], markup),
    literal(joinWords([group.missed, group.expiry ?? ''], t.sentenceSeparator), markup),
    formatLinks(links, markup),
  ];
  // Services reject an empty text.
  return joinLines(lines, markup) || title;
}

/** `• critical: DiskFull node=db-1, device=sda: the summary` */
function alertLine(
  { state, isAcknowledged, name, labels, summary }: AlertSummary,
  t: Translation,
): string {
  const short = (text: string): string => truncateRunes(text, LABEL_LENGTH);
  const pairs = labels.map(([label, value]) => `${short(label)}=${short(value)}`).join(', ');
  const identity = joinWords([short(name), pairs], ' ');
  const marks = joinWords([isAcknowledged ? t.states.acknowledged : '', short(state)], ', ');
  const line = joinWords([marks, identity, truncateRunes(summary, SUMMARY_LENGTH)], ': ');
  return line === '' ? '' : `• ${line}`;
}

function joinWords(parts: readonly string[], separator: string): string {
  return parts.filter((part) => part !== '').join(separator);
}
