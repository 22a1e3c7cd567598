import type { Texts } from '../templating.ts';

/**
 * The texts of the last request after a service has rejected the others: a generated title and message, and what decides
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
    ...(texts.isAnnouncement && { isAnnouncement: true }),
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
