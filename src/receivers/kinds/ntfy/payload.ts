import type { Severity } from '../../../contract/severity.ts';
import type { Notification } from '../../../notify/notifier.ts';
import { translationOf } from '../../../templates/translations/translations.ts';
import { withinBody, withinBytes } from '../../payload/fits.ts';
import { statusOf } from '../../payload/status.ts';
import { detailsOf, unlessEssential } from '../../payload/unless-empty.ts';
import { isShiftNotice } from '../../shift-notice.ts';
import type { Texts } from '../../templating.ts';
import { alertsLink } from '../../texts/alerts-link.ts';
import { ackUrlOf, summarizeGroup } from '../../texts/group-summary.ts';
import { type Link, PLAIN_TEXT } from '../../texts/markup.ts';
import { worstSeverity } from '../../texts/worst-severity.ts';
import { truncateRunes } from '../../payload/truncate.ts';
import { escapeText, escapeUrl } from './encoded-words.ts';
import { parsePriority } from './priority.ts';
import type { NtfyConfig } from './schema.ts';

// The limits are those of a server with default settings. test/e2e/ntfy.spec.ts checks them against a real one.

/** ntfy turns a message of 4,096 bytes into an attachment, or rejects it if attachments are disabled. */
const MESSAGE_FITS = withinBytes(4095);
/** ntfy limits a JSON body to twice the message size. */
const MAX_BODY_BYTES = 8191;
/** The other fields are bounded so that at least 2 KB of the body remain for the message. */
const MAX_TITLE_LENGTH = 200;
const TAGS_FIT = withinBytes(500);
const URL_FITS = withinBytes(1000);
/** Reserved for a button's token and URL, which are added after the message is rendered. */
const BUTTON_BYTES = 1000;

/** The apps display these tags as emoji. Priorities below 3 make no sound. */
const APPEARANCE: Readonly<
  Record<Severity | 'resolved' | 'expired', { priority: number; tag: string }>
> = {
  critical: { priority: 5, tag: 'rotating_light' },
  warning: { priority: 4, tag: 'warning' },
  info: { priority: 3, tag: 'information_source' },
  none: { priority: 3, tag: 'bell' },
  resolved: { priority: 2, tag: 'white_check_mark' },
  expired: { priority: 2, tag: 'grey_question' },
};

export interface NtfyTarget {
  /** Already rendered. */
  readonly topic: string;
  readonly externalUrl: string;
  /** See `ButtonToken`. */
  readonly button?: { readonly answerUrl: string; token(): string | undefined } | undefined;
}

/** The body for ntfy's JSON API. Unlike its header-based API, that one carries UTF-8 through any proxy. */
export function ntfyPayload(
  config: NtfyConfig,
  notification: Notification,
  texts: Texts,
  { topic, externalUrl, button }: NtfyTarget,
): string {
  const isResolved = statusOf(notification) === 'resolved';
  const end = texts.isExpiry === true ? 'expired' : 'resolved';
  const { priority, tag } = APPEARANCE[isResolved ? end : worstSeverity(notification.alerts)];
  const { alertsUrl, buttons } = linksOf(notification, externalUrl);
  const tags = unlessEssential(texts, config.tags);
  const clickUrl = detailsOf(texts)(config.clickUrl) ?? '';
  const fields = {
    topic,
    title: truncateRunes(escapeText(texts.title(config.title).trim()), MAX_TITLE_LENGTH),
    priority: parsePriority(texts.attribute(config.priority)) ?? priority,
    tags: tags === undefined ? [tag] : renderTags(tags, texts),
    click: [clickUrl.trim(), alertsUrl].map(escapeUrl).find(isUsableUrl),
    actions: buttons
      .map(({ text, url = '' }) => ({ action: 'view', label: text, url: escapeUrl(url) }))
      .filter(({ url }) => isUsableUrl(url)),
  };
  // ntfy replaces an empty message with "triggered", even for resolved alerts.
  const serialize = (text: string, actions: readonly object[] = fields.actions): string =>
    JSON.stringify({ ...fields, actions, message: text.trim() || '(no details)' });
  const bodyFits = withinBody(MAX_BODY_BYTES - (button ? BUTTON_BYTES : 0), serialize);
  const layout = { markup: PLAIN_TEXT, title: config.title, hasLinkButtons: true } as const;
  const message = texts.message(
    config.message,
    (text) => MESSAGE_FITS(text) && bodyFits(text),
    layout,
  );
  const token = button?.token();
  if (button === undefined || token === undefined) return serialize(message);
  const { acknowledge } = translationOf(notification).captions;
  // The button replaces the link, because a message has at most three actions.
  return serialize(message, [
    buttonAction(button.answerUrl, token, acknowledge),
    ...fields.actions.filter(({ label }) => label !== acknowledge),
  ]);
}

/** The apps send this action as a POST without credentials. */
export function buttonAction(answerUrl: string, token: string, label: string): object {
  return { action: 'http', label, url: escapeUrl(answerUrl), body: token };
}

/** ntfy allows three buttons. A digest has no single runbook or silence. */
function linksOf(
  notification: Notification,
  externalUrl: string,
): { readonly alertsUrl: string; readonly buttons: readonly Link[] } {
  if (isShiftNotice(notification)) {
    const { link } = notification.notice;
    return { alertsUrl: link.url, buttons: [link] };
  }
  const { captions } = translationOf(notification);
  const acknowledge = { text: captions.acknowledge, url: ackUrlOf(notification) };
  if (notification.digest !== undefined)
    return { alertsUrl: alertsLink(externalUrl, notification.receiver), buttons: [acknowledge] };
  const { alertsUrl, runbookUrl, silenceUrls } = summarizeGroup(notification, externalUrl);
  return {
    alertsUrl,
    buttons: [
      acknowledge,
      { text: captions.runbook, url: runbookUrl },
      { text: captions.silence, url: silenceUrls[0] },
    ],
  };
}

/** Skips the tags that are empty or would exceed the limit. */
function renderTags(templates: readonly string[], texts: Texts): readonly string[] {
  const tags: string[] = [];
  for (const template of templates) {
    const tag = escapeText(texts.attribute(template).trim());
    if (tag !== '' && TAGS_FIT(JSON.stringify([...tags, tag]))) tags.push(tag);
  }
  return tags;
}

function isUsableUrl(url: string): boolean {
  return url !== '' && URL_FITS(JSON.stringify(url));
}
