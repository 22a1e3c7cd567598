import type { Notification } from '../../notify/notifier.ts';
import {
  type ContentTexts,
  type Fits,
  isTemplateError,
  type Layout,
  type ReplacementCause,
  type Texts,
} from '../templating.ts';
import { escapeHtml } from './escape-html.ts';
import { groupTitle } from './group-summary.ts';
import { literal, type Markup, PLAIN_TEXT } from './markup.ts';
import { plainMessageThatFits } from './plain-message.ts';
import type { TemplateTexts } from './template-texts.ts';

/** Each completes "Sent as plain text because its template …". A rejection is not quoted: it may echo its cause. */
const PROBLEMS: Readonly<Record<ReplacementCause, string>> = {
  blank: 'produced no text',
  rejected: 'produced a message that the service rejected',
};

/**
 * Replaces each value whose template fails, and no other: receivers route on fields such as a severity or a team.
 * `required` values have no replacement, so that nothing is misrouted.
 */
export class FallbackTexts implements Texts {
  readonly hasFallback = true;
  readonly #notification: Notification;
  readonly #texts: Texts;
  readonly #templates: TemplateTexts;
  readonly #failures = new Map<string, Error>();

  constructor(notification: Notification, texts: Texts, templates: TemplateTexts) {
    this.#notification = notification;
    this.#texts = texts;
    this.#templates = templates;
  }

  /** The error of each template that was replaced. */
  get failures(): readonly Error[] {
    return [...this.#failures.values()];
  }

  get isExpiry(): boolean {
    return this.#texts.isExpiry === true;
  }

  isGenerated(template: string): boolean {
    return this.#failures.has(template) || this.#texts.isGenerated(template);
  }

  required(template: string): string {
    return this.#render(
      template,
      () => this.#texts.required(template),
      (failure) => {
        throw failure;
      },
    );
  }

  message(template: string, fits?: Fits, layout?: Layout): string {
    return this.#content(template, (texts) => texts.message(template, fits, layout));
  }

  htmlMessage(template: string, fits?: Fits, layout?: Layout): string {
    return this.#content(template, (texts) => texts.htmlMessage(template, fits, layout));
  }

  title(template: string, markup = PLAIN_TEXT): string {
    return this.#content(template, (texts) => texts.title(template, markup));
  }

  preview(template: string, markup = PLAIN_TEXT): string {
    return this.#content(template, (texts) => texts.preview(template, markup));
  }

  detail(template: string, plain = ''): string {
    return this.#render(
      template,
      () => this.#texts.detail(template),
      () => plain,
    );
  }

  attribute(template: string, plain = ''): string {
    return this.#render(
      template,
      () => this.#texts.attribute(template),
      () => plain,
    );
  }

  /** The replacement names the group, because such a field can be the only text of a message. */
  mentionText(template: string, markup: Markup): string {
    return this.#render(
      template,
      () => this.#texts.mentionText(template, markup),
      () =>
        [this.#groupTitle(markup), ...this.#templates.mentionsIn(template, markup, false)].join(
          ' ',
        ),
    );
  }

  mentionList(templates: readonly string[]): readonly string[] {
    return templates.map((template) => this.detail(template)).filter((name) => name !== '');
  }

  /** A blank text counts as a failed template. A rejection names no template, so its caller reports it. */
  replacements(cause: ReplacementCause): ContentTexts {
    return this.#plainTexts(PROBLEMS[cause], (template) => {
      if (cause === 'blank') this.#failures.set(template, this.#templates.blankError(template));
    });
  }

  #content(template: string, render: (texts: ContentTexts) => string): string {
    return this.#render(
      template,
      () => render(this.#texts),
      (failure) => render(this.#plainTexts(`failed: ${failure.message}`)),
    );
  }

  #render(template: string, render: () => string, replace: (failure: Error) => string): string {
    try {
      return render();
    } catch (error) {
      if (!isTemplateError(error)) throw error;
      this.#failures.set(template, error);
      return replace(error);
    }
  }

  #plainTexts(problem: string, onReplace?: (template: string) => void): ContentTexts {
    const title = (template: string, markup = PLAIN_TEXT): string => {
      onReplace?.(template);
      return this.#groupTitle(markup);
    };
    const message = (template: string, isHtml: boolean, fits?: Fits, layout?: Layout): string => {
      onReplace?.(template);
      const markup = layout?.markup ?? PLAIN_TEXT;
      const mentions = this.#templates.mentionsIn(template, markup, isHtml);
      const wrap = (text: string): string =>
        isHtml && layout === undefined ? `<pre>${escapeHtml(text)}</pre>` : text;
      const fitsWrapped = fits && ((text: string) => fits(wrap(text)));
      const options = { problem, markup, mentions };
      return wrap(plainMessageThatFits(this.#notification, options, fitsWrapped));
    };
    return {
      title,
      preview: title,
      detail: (template) => title(template),
      message: (template, fits, layout) => message(template, false, fits, layout),
      htmlMessage: (template, fits, layout) => message(template, true, fits, layout),
      mentionText: (template, markup) =>
        this.#templates.mentionsIn(template, markup, false).join(' '),
    };
  }

  #groupTitle(markup: Markup): string {
    return literal(groupTitle(this.#notification), markup);
  }
}
