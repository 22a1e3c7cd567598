import { CodedError } from '../base/errors.ts';
import type { Notification } from '../notify/notifier.ts';
import type { Markup } from './texts/markup.ts';

/** Renders a receiver's templates for a notification. */
export interface Templating {
  /**
   * Calls `build` with the notification's texts. If a template fails, the error is logged and counted, and the fallback
   * replaces that value, so that a typo cannot lose a page. If the fallback is disabled or a `required` text fails,
   * throws a non-retryable CodedError `template` with the template's name and location.
   */
  render<T>(notification: Notification, build: (texts: Texts) => T, profile?: TextProfile): T;
  /** Renders one template to identify a destination. Never throws: on error it returns the unrendered template. */
  renderOne(notification: Notification, template: string): string;
}

/** An integration's part in choosing its texts. Without one, every template counts as custom. */
export interface TextProfile {
  /** Whether compact texts replace the default templates. */
  readonly isCompact: boolean;
  /** The strings in the integration's settings. Any other template is a default. */
  readonly configured: ReadonlySet<string>;
}

/** How a service displays a message body. */
export interface Layout {
  readonly markup: Markup;
  /** The template of a title that is displayed above the body, so that a generated body does not repeat it. */
  readonly title?: string;
  /** The runbook, acknowledgement and silence links are buttons, so a compact body omits them. */
  readonly hasLinkButtons?: true;
}

/** Whether a text is within the service's size limit. */
export type Fits = (text: string) => boolean;

/**
 * Renders the texts of one notification. Strings without template actions are returned unchanged.
 *
 * An oversized message is rendered again with as many alerts as fit, most urgent first, and a last line with the number
 * omitted and a link. If a single alert is too large, its longest label and annotation values are truncated. If that is
 * not enough, the message falls back to plain text.
 */
export interface Texts {
  /** For values that have no safe fallback: addresses, keys, IDs and request URLs. */
  required(template: string): string;
  /**
   * The message body. The fallback lists the error and the alerts. Without `fits` there is no size limit. Without
   * `layout`, generated text is not escaped and the message is never compact. Render mentions first: they can limit the
   * groups of a digest.
   */
  message(template: string, fits?: Fits, layout?: Layout): string;
  /** Like `message`, but rendered as HTML. */
  htmlMessage(template: string, fits?: Fits, layout?: Layout): string;
  /** A one-line title. `markup` escapes a generated one. */
  title(template: string, markup?: Markup): string;
  /** Like `title`, for the text of a push notification. */
  preview(template: string, markup?: Markup): string;
  /** Links and other secondary fields, always rendered with all alerts. `plain` replaces a failed template, and any in a digest. */
  detail(template: string, plain?: string): string;
  /** Colors, priorities, sounds and the sender's appearance. A digest uses its most urgent group; `plain` replaces a failed template. */
  attribute(template: string, plain?: string): string;
  /** A secondary field that may contain mentions. A digest keeps only those. */
  mentionText(template: string, markup: Markup): string;
  /** User IDs or phone numbers, without empty ones. A digest has those of all its groups. */
  mentionList(templates: readonly string[]): readonly string[];
  /** Whether Tocsin generates the title or message instead of rendering this template. Call it after rendering. */
  isGenerated(template: string): boolean;
  /** Set in digests and announcements, which skip most templates. */
  readonly isPlain?: true;
  /** Set if values whose templates fail are replaced or omitted. */
  readonly hasFallback?: true;
  /** Set if a compact message or a digest reports expired alerts and no firing ones. It must not be green. */
  readonly isExpiry?: boolean;
  /** Set in announcements, and in the last request after rejections. */
  readonly omitsMentions?: true;
  /** Set after the service has rejected the message. The request must omit every part that a page can do without. */
  readonly isEssential?: true;
  /** Generates texts instead of rendering the templates, and a title for a `detail`. Absent without the fallback. */
  replacements?(cause: ReplacementCause): ContentTexts;
}

/** The texts that describe the alerts. */
export type ContentTexts = Pick<
  Texts,
  'message' | 'htmlMessage' | 'title' | 'preview' | 'detail' | 'mentionText'
>;

export type ReplacementCause = 'blank' | 'rejected';

/**
 * Renders a text that the service requires, with the plain-text fallback if it is blank. Pass `isMissing` if markup
 * does not count, or another field can take its place.
 */
export function nonBlank(
  texts: Texts,
  render: (texts: ContentTexts) => string,
  isMissing: (text: string) => boolean = isBlank,
): string {
  const text = render(texts);
  const replacements = isMissing(text) ? texts.replacements?.('blank') : undefined;
  return replacements === undefined ? text : render(replacements);
}

export function isBlank(text: string): boolean {
  return !/\S/.test(text);
}

/** Completes texts that render every secondary field with `detail`. */
export function uniformTexts(
  texts: Pick<Texts, 'required' | 'message' | 'htmlMessage' | 'detail' | 'isPlain'>,
): Texts {
  const detail = (template: string): string => texts.detail(template);
  return {
    ...texts,
    title: detail,
    preview: detail,
    attribute: (template, plain) => texts.detail(template, plain),
    mentionText: detail,
    mentionList: (templates) => templates.map(detail).filter((name) => name !== ''),
    isGenerated: () => false,
  };
}

/**
 * For optional values built from required texts. With the fallback and in plain texts, returns undefined if one of them
 * fails, because omitting the value cannot misroute the notification.
 */
export function unlessItFails<T>(texts: Texts, make: () => T): T | undefined {
  return (texts.hasFallback ?? texts.isPlain) ? unlessTemplateFails(make) : make();
}

export function unlessTemplateFails<T>(render: () => T): T | undefined {
  try {
    return render();
  } catch (error) {
    if (isTemplateError(error)) return undefined;
    throw error;
  }
}

export function isTemplateError(error: unknown): error is CodedError {
  return error instanceof CodedError && error.code === 'template';
}
