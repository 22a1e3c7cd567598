import type { Layout, Texts } from '../templating.ts';
import { type Markup, ZERO_WIDTH_SPACE } from './markup.ts';

/**
 * The texts of a request after a service has rejected the templates' output: a generated title and message, and what decides
 * who is notified and how urgently. Integrations omit their optional parts; see `isEssential`. Without the fallback,
 * returns `texts`.
 */
export function essentialTexts(texts: Texts): Texts {
  // Digests and announcements are already generated.
  const content = texts.isPlain === true ? texts : texts.replacements?.('rejected');
  if (content === undefined) return texts;
  return {
    ...(texts.isPlain && { isPlain: true }),
    ...(texts.hasFallback && { hasFallback: true }),
    ...(texts.omitsMentions && { omitsMentions: true }),
    ...(texts.replacements && { replacements: texts.replacements.bind(texts) }),
    isEssential: true,
    isExpiry: texts.isExpiry === true,
    isGenerated: () => true,
    required: (template) => texts.required(template),
    detail: (...args) => texts.detail(...args),
    attribute: (...args) => texts.attribute(...args),
    mentionList: (templates) => texts.mentionList(templates),
    mentionText: (...args) => content.mentionText(...args),
    message: (...args) => content.message(...args),
    htmlMessage: (...args) => content.htmlMessage(...args),
    title: (...args) => content.title(...args),
    preview: (...args) => content.preview(...args),
  };
}

/**
 * The essential texts without mentions and links, for the last request. A chat rejects the whole message if it does not know
 * a mentioned user or distrusts a link. Texts without a markup, such as those of an email, do not change.
 */
export function minimalTexts(texts: Texts): Texts {
  const essential = essentialTexts(texts);
  if (essential === texts) return texts;
  const inert = (layout?: Layout): Layout | undefined =>
    layout && { ...layout, markup: inertMarkup(layout.markup) };
  return {
    ...essential,
    omitsMentions: true,
    mentionList: () => [],
    mentionText: () => '',
    message: (template, fits, layout) => essential.message(template, fits, inert(layout)),
    htmlMessage: (template, fits, layout) => essential.htmlMessage(template, fits, inert(layout)),
    title: (template, markup) => essential.title(template, markup && inertMarkup(markup)),
    preview: (template, markup) => essential.preview(template, markup && inertMarkup(markup)),
  };
}

/** A URL in a label stays readable, because it often names the target. */
function inertMarkup({ escape, bold, lineBreak }: Markup): Markup {
  return {
    escape: (line) => escape(line).replaceAll('://', `:${ZERO_WIDTH_SPACE}//`),
    bold,
    link: () => '',
    lineBreak,
    linkSeparator: '',
  };
}
