import { goJson } from '../../../base/encoding/go-json.ts';
import { withinBytes } from '../../payload/fits.ts';
import { nonBlank, type Texts } from '../../templating.ts';
import { unlessEmpty } from '../../payload/unless-empty.ts';
import { MARKDOWN, type Markup } from '../../texts/markup.ts';
import type { WebexConfig } from './schema.ts';

/** In bytes. */
const MESSAGE_LIMIT = 7439;
/** Source: "Formatting messages" in Webex's documentation. */
const MARKUP: Markup = {
  ...MARKDOWN,
  lineBreak: '  \n',
  mentions: /<@(?:all|person(?:Email|Id):[^<>\n]{1,200})>/g,
};

export function webexPayload({ message, roomId }: WebexConfig, texts: Texts): string {
  const markdown = nonBlank(texts, (each) =>
    each.message(message, withinBytes(MESSAGE_LIMIT), { markup: MARKUP }),
  );
  return `${goJson({ markdown, roomId: unlessEmpty(texts.required(roomId)) })}\n`;
}
