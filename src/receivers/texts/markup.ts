import { neutralizeBidi } from '../../base/encoding/bidi.ts';
import { escapeHtml } from './escape-html.ts';

/** A service's text syntax, for the messages that Tocsin generates. */
export interface Markup {
  /** Makes one line display literally: no formatting, hidden link or mention. */
  readonly escape: (line: string) => string;
  /** Takes escaped text. */
  readonly bold: (text: string) => string;
  /** Takes escaped text. */
  readonly link: (text: string, url: string) => string;
  readonly lineBreak: string;
  readonly linkSeparator: string;
  /** Matches each mention in a rendered template. Must be global. */
  readonly mentions?: RegExp;
}

export interface Link {
  readonly text: string;
  readonly url: string | undefined;
}

/** Invisible, but interrupts syntax that has no escape. */
export const ZERO_WIDTH_SPACE = '\u200b';

/** A mention of the form `@name`, but not an email address. */
export const AT_MENTION = /(?<![\w/<])@\w(?:[\w.-]{0,100}\w)?/g;

/**
 * An `@` that starts a mention in at least one service. Mattermost and Telegram accept one after punctuation, as in
 * `node_modules/@here`, so only an email address is exempt.
 */
const MENTION_START = /(?<![a-z\d])@(?=\w)/gi;

/** Markdown that is only special at the start of a line: headings, quotes, lists and link definitions. */
const BLOCK_START = /^(?=[#>+=-]|\d+[.)]|\[[^\]]*\]:)/;
/** An underscore inside a word, as in most label names, is not emphasis. */
const EMPHASIS_UNDERSCORE = /(?<![a-z\d])_|_(?![a-z\d])/gi;

const LOOKALIKES: Readonly<Record<string, string>> = {
  '*': '∗',
  '`': 'ˋ',
  '~': '∼',
  '<': '‹',
  '>': '›',
  '[': '(',
  ']': ')',
};

/** Text that the service displays as it is. Each link gets its own line. */
export const PLAIN_TEXT: Markup = {
  escape: (line) => line,
  bold: (text) => text,
  link: (text, url) => `${text}: ${url}`,
  lineBreak: '\n',
  linkSeparator: '\n',
};

/** Text in which the service still interprets tags and links. */
export const TAGGED_TEXT: Markup = { ...PLAIN_TEXT, escape: breakTags };

/** CommonMark, with backslash escapes. */
export const MARKDOWN: Markup = {
  escape: (line) =>
    breakMentions(line)
      .replace(/[\\*`~|<]|&(?=#?\w+;)|(?<=\])\(/g, '\\$&')
      .replace(EMPHASIS_UNDERSCORE, '\\_')
      .replace(BLOCK_START, ZERO_WIDTH_SPACE),
  bold: (text) => `**${text}**`,
  link: (text, url) => `[${text}](${encodeDelimiters(url)})`,
  lineBreak: '\n',
  linkSeparator: ' · ',
};

/** Markdown without reliable escapes. Formatting characters are replaced with similar ones. */
export const BASIC_MARKDOWN: Markup = {
  ...MARKDOWN,
  escape: (line) =>
    breakTags(breakMentions(line))
      .replace(/[*`~]/g, (found) => LOOKALIKES[found] ?? found)
      .replace(EMPHASIS_UNDERSCORE, 'ˍ')
      .replace(/&(?=#?\w+;)/g, `&${ZERO_WIDTH_SPACE}`)
      .replace(BLOCK_START, ZERO_WIDTH_SPACE),
};

/** The HTML subset of chat services, in which line breaks are kept. */
export const CHAT_HTML: Markup = {
  escape: escapeHtml,
  bold: (text) => `<b>${text}</b>`,
  link: (text, url) => `<a href="${escapeHtml(encodeDelimiters(url))}">${text}</a>`,
  lineBreak: '\n',
  linkSeparator: ' · ',
};

export const EMAIL_HTML: Markup = { ...CHAT_HTML, lineBreak: '<br>\n' };

/** Alert text as one escaped line, without control characters. */
export function literal(text: string, markup: Markup): string {
  const line = neutralizeBidi(text.toWellFormed()).replace(/[\s\p{Cc}]+/gu, ' ');
  return markup.escape(line.trim());
}

/**
 * A name that a user chose, for a label or annotation. Templates insert those into any service's syntax without
 * escaping, so the result has no mention, tag, link or formatting in any of them. Ordinary names are unchanged.
 */
export function inertName(name: string): string {
  const withoutTags = name.replace(/[<>[\]]/g, (found) => LOOKALIKES[found] ?? found);
  // Discord finds these two mentions even in an email address.
  return literal(withoutTags, BASIC_MARKDOWN).replace(
    /@(?=everyone|here)|:(?=\/\/)/g,
    `$&${ZERO_WIDTH_SPACE}`,
  );
}

/** The links that have a URL. */
export function formatLinks(links: readonly Link[], markup: Markup): string {
  return links
    .flatMap(({ text, url }) => (url === undefined ? [] : markup.link(markup.escape(text), url)))
    .join(markup.linkSeparator);
}

/** Omits empty lines. */
export function joinLines(lines: readonly string[], markup: Markup): string {
  return lines.filter((line) => line !== '').join(markup.lineBreak);
}

/** In a URL the `@` is percent-encoded, because a zero-width space would break the link. */
export function breakMentions(text: string): string {
  return text
    .replace(/https?:\/\/\S+/gi, (url) => url.replace(MENTION_START, '%40'))
    .replace(MENTION_START, `@${ZERO_WIDTH_SPACE}`);
}

/** Percent-encodes the characters that would end a link. */
export function encodeDelimiters(url: string): string {
  return url.replace(
    /[ "()<>\\|]/g,
    (found) => `%${found.charCodeAt(0).toString(16).toUpperCase()}`,
  );
}

function breakTags(text: string): string {
  return text.replace(/<(?=[a-z@!#/])|\](?=\()/gi, `$&${ZERO_WIDTH_SPACE}`);
}
