import { endsInExpiry } from '../../alerts/expiry.ts';
import type { Notification } from '../../notify/notifier.ts';
import { expiryLine } from '../../templates/translations/expiry-note.ts';
import type { Fits, Layout, Texts } from '../templating.ts';
import { compactMessage, compactPreview } from './compact-message.ts';
import { groupTitle, summarizeGroup } from './group-summary.ts';
import { literal, PLAIN_TEXT } from './markup.ts';
import type { TemplateTexts } from './template-texts.ts';

const NO_LINKS = { runbookUrl: undefined, ackUrl: undefined, silenceUrls: [] };

/** Replaces the default title, preview and message with compact ones. Custom templates are rendered as usual. */
export function compactTexts(
  notification: Notification,
  templates: TemplateTexts,
  externalUrl: string,
): Texts {
  const isGenerated = (template: string): boolean => templates.isDefault(template);
  const compact = (
    template: string,
    fits: Fits = () => true,
    layout?: Layout,
  ): string | undefined => {
    if (layout === undefined || !isGenerated(template)) return undefined;
    const { markup, title = '' } = layout;
    const summary = summarizeGroup(notification, externalUrl);
    const expiry = expiryLine(notification.alerts, notification, templates.zones);
    const group = { ...summary, expiry, ...(layout.hasLinkButtons && NO_LINKS) };
    return compactMessage(group, { markup, withTitle: !isGenerated(title), fits });
  };
  const isExpiry = endsInExpiry(notification);
  return {
    isGenerated,
    isExpiry,
    required: (template) => templates.required(template),
    detail: (template) => templates.detail(template),
    attribute: (template) =>
      isExpiry ? templates.expiryAttribute(template) : templates.attribute(template),
    mentionText: (template) => templates.mentionText(template),
    mentionList: (list) => templates.mentionList(list),
    message: (...args) => compact(...args) ?? templates.message(...args),
    htmlMessage: (...args) => compact(...args) ?? templates.htmlMessage(...args),
    title: (template, markup = PLAIN_TEXT) =>
      isGenerated(template) ? literal(groupTitle(notification), markup) : templates.title(template),
    preview: (template, markup = PLAIN_TEXT) =>
      isGenerated(template)
        ? literal(compactPreview(summarizeGroup(notification, externalUrl)), markup)
        : templates.preview(template),
  };
}
