import { type Fits, type Templating, uniformTexts } from '../templating.ts';

/** Treats relayed text as literal, never as a template. Oversized text is truncated with an ellipsis. */
export const literally: Templating = {
  render: (_notification, build) => build(TEXTS),
  renderOne: (_notification, text) => text,
};

const TEXTS = uniformTexts({
  required: (text) => text,
  message: shortened,
  htmlMessage: shortened,
  detail: (text) => text,
});

/** Longer than any message that WeCom accepts (2,048 bytes), in UTF-16 units; the rest is never looked at. */
const MAX_LENGTH = 4096;

function shortened(text: string, fits: Fits = () => true): string {
  if (fits(text)) return text;
  const characters = Array.from(text.slice(0, MAX_LENGTH));
  const truncated = (length: number): string => `${characters.slice(0, length).join('')}…`;
  let [most, tooMany] = [0, characters.length];
  while (tooMany - most > 1) {
    const middle = Math.floor((most + tooMany) / 2);
    if (fits(truncated(middle))) most = middle;
    else tooMany = middle;
  }
  return truncated(most);
}
