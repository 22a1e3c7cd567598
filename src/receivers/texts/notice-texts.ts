import type { ShiftNotice } from '../shift-notice.ts';
import type { Fits, Layout, Texts } from '../templating.ts';
import { generatedTexts } from './announcement-texts.ts';
import { formatMessage } from './generated-message.ts';
import { longestPrefix } from './most-that-fit.ts';
import { hasActions } from './template-texts.ts';

/** The texts of a shift notice. A short message keeps the link of a check, and otherwise the title. */
export function noticeTexts(
  { notice, language }: ShiftNotice,
  destination: Pick<Texts, 'required'>,
  externalUrl: string,
): Texts {
  const { isCheck, title, lines, link } = notice;
  const message = ({ markup, title: above = '' }: Layout, fits: Fits = () => true): string => {
    const render = (heading: string, body: readonly string[], hasLink: boolean): string =>
      formatMessage(
        {
          language,
          heading,
          tone: 'info',
          sections: body.map((line) => [line]),
          links: hasLink ? [link] : [],
        },
        markup,
        externalUrl,
      );
    const whole = render(above === '' ? title : '', lines, true);
    if (fits(whole)) return whole;
    const shortened = (heading: string): string => render(heading, [], isCheck);
    return shortened(longestPrefix(title, (heading) => fits(shortened(heading))));
  };
  return {
    ...generatedTexts(title, message, destination),
    // A check tests a fixed sound and priority too.
    attribute: (template) => (isCheck && !hasActions(template) ? template : ''),
  };
}
