import { type Localized, translationOf } from '../../templates/translations/translations.ts';
import {
  EMAIL_COLORS,
  emailButton,
  emailHeadline,
  emailLayout,
  emailLink,
} from './email-layout.ts';
import { escapeHtml } from './escape-html.ts';
import {
  EMAIL_HTML,
  encodeDelimiters,
  formatLinks,
  joinLines,
  type Link,
  literal,
  type Markup,
} from './markup.ts';

/** An announcement, a shift notice or a digest email, as plain text. */
export interface GeneratedMessage extends Localized {
  /** Empty if the service displays a title above the message. */
  readonly heading: string;
  readonly tone: keyof typeof EMAIL_COLORS;
  /** The lines about each subject. The first line names it. Empty lines are omitted. */
  readonly sections: readonly (readonly string[])[];
  /** In an email, the first link that has a URL is a button. */
  readonly links: readonly Link[];
}

export function formatMessage(
  message: GeneratedMessage,
  markup: Markup,
  externalUrl: string,
): string {
  if (markup === EMAIL_HTML) return formatEmail(message, externalUrl);
  const { heading, sections, links } = message;
  return joinLines(
    [
      heading === '' ? '' : markup.bold(literal(heading, markup)),
      ...sections.flat().map((line) => literal(line, markup)),
      formatLinks(links, markup),
    ],
    markup,
  );
}

function formatEmail(
  { heading, tone, sections, links, language = 'en' }: GeneratedMessage,
  externalUrl: string,
): string {
  const text = (line: string): string => literal(line, EMAIL_HTML);
  const href = (url: string): string => escapeHtml(encodeDelimiters(url));
  const rows = sections
    .map((lines) => lines.map(text).filter((line) => line !== ''))
    .filter((lines) => lines.length > 0)
    .map(([first = '', ...others], index) => {
      const cell = index === 0 ? 'style="padding: 8px 12px;"' : 'class="rule"';
      const lead = others.length === 0 ? first : `<strong>${first}</strong>`;
      const lines = [lead, ...others].map((line) => `<div>${line}</div>`).join('\n');
      return `\n<tr><td ${cell}>${lines}</td></tr>`;
    });
  const actions = links
    .flatMap((link) => (link.url === undefined ? [] : [{ ...link, url: link.url }]))
    .map((link, index) => (index === 0 ? emailButton : emailLink)(text(link.text), href(link.url)));
  return emailLayout({
    language,
    title: text(heading),
    color: EMAIL_COLORS[tone],
    heading: emailHeadline(text(heading)),
    actions: actions.join('\n'),
    rows: rows.join(''),
    sentBy: translationOf({ language }).captions.sentBy,
    externalUrl: href(externalUrl),
  });
}
