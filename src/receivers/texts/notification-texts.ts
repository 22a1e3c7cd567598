import type { Counter } from '@prometheus-io/client';
import type { Logger } from '../../base/logger.ts';
import type { Notification } from '../../notify/notifier.ts';
import { formatWarnings } from '../../notify/warnings.ts';
import { isAnnouncement } from '../announcement.ts';
import { isShiftNotice } from '../shift-notice.ts';
import { isTemplateError, type Templating, type TextProfile, type Texts } from '../templating.ts';
import { announcementTexts } from './announcement-texts.ts';
import { compactTexts } from './compact-texts.ts';
import { DigestTexts } from './digest-texts.ts';
import { FallbackTexts } from './fallback-texts.ts';
import { noticeTexts } from './notice-texts.ts';
import { type TemplateContext, TemplateTexts } from './template-texts.ts';

/** Maximum characters per label or annotation value in titles and other details that exceed the size limit. */
const DETAIL_VALUE_LENGTH = 256;

const FAILURE_MESSAGES = {
  plain: 'Template failed; its value is replaced or omitted',
  unsent: 'Template failed; notification not sent',
};

export interface NotificationTextsOptions extends TemplateContext {
  readonly logger: Logger;
  /** Counts notifications with a template error, by `receiver` and `outcome` (`plain` or `unsent`). */
  readonly failures: Pick<Counter<string>, 'inc'>;
  /** Counts alerts omitted because of a size limit, by `receiver`. */
  readonly omittedAlerts: Pick<Counter<string>, 'inc'>;
  /** Whether to fall back to plain text on template errors (`--templates.fallback`). */
  readonly fallback: boolean;
}

/** Renders a configuration's templates, with size limits, digests, compact messages and the plain-text fallback. */
export class NotificationTexts implements Templating {
  readonly #options: NotificationTextsOptions;

  constructor(options: NotificationTextsOptions) {
    this.#options = options;
  }

  render<T>(notification: Notification, build: (texts: Texts) => T, profile?: TextProfile): T {
    const { externalUrl } = this.#options;
    const { digest } = notification;
    const templatesOf = (group: Notification): TemplateTexts =>
      new TemplateTexts(group, this.#options, profile);
    // All groups in a digest share one destination, so the first group's texts determine it.
    const templates = templatesOf(digest?.[0] ?? notification);
    // No fallback, which would look like a page.
    if (isAnnouncement(notification))
      return build(announcementTexts(notification, templates, externalUrl));
    if (isShiftNotice(notification))
      return build(noticeTexts(notification, templates, externalUrl));
    let texts: Texts = templates;
    if (digest !== undefined) texts = new DigestTexts(notification, templatesOf, externalUrl);
    else if (profile?.isCompact) texts = compactTexts(notification, templates, externalUrl);
    // A digest skips the templates that fail by itself.
    const hasFallback = this.#options.fallback && digest === undefined;
    const fallback = hasFallback ? new FallbackTexts(notification, texts, templates) : undefined;
    try {
      let result = build(fallback ?? texts);
      if (templates.areDetailsTooLarge) {
        templates.truncateDetails(DETAIL_VALUE_LENGTH);
        result = build(fallback ?? texts);
      }
      this.#reportFailures(notification, fallback?.failures ?? [], 'plain');
      if (templates.isTruncated) this.#reportTruncation(notification);
      if (templates.omitted > 0) this.#reportOmitted(notification, templates.omitted);
      return result;
    } catch (error) {
      if (isTemplateError(error)) this.#reportFailures(notification, [error], 'unsent');
      throw error;
    }
  }

  renderOne(notification: Notification, template: string): string {
    try {
      return new TemplateTexts(notification, this.#options).detail(template);
    } catch {
      return template;
    }
  }

  /** The history lists every error. The log and the metric have one per notification. */
  #reportFailures(
    { receiver, groupKey, addWarning }: Notification,
    errors: readonly Error[],
    outcome: keyof typeof FAILURE_MESSAGES,
  ): void {
    const [error] = errors;
    if (error === undefined) return;
    for (const { message } of errors) addWarning?.({ code: 'template_failed', detail: message });
    const { logger, failures } = this.#options;
    failures.inc({ receiver, outcome });
    logger.error(FAILURE_MESSAGES[outcome], {
      component: 'templates',
      receiver,
      aggrGroup: groupKey,
      err: error,
    });
  }

  #reportTruncation({ receiver, groupKey, addWarning }: Notification): void {
    const warning = { code: 'values_truncated', detail: '' } as const;
    addWarning?.(warning);
    const message = formatWarnings([warning]);
    this.#options.logger.info(message, { component: 'templates', receiver, aggrGroup: groupKey });
  }

  #reportOmitted({ receiver, groupKey, addWarning }: Notification, alerts: number): void {
    const message = 'Message exceeds the size limit; alerts omitted';
    addWarning?.({ code: 'alerts_omitted', detail: String(alerts) });
    const { logger, omittedAlerts } = this.#options;
    omittedAlerts.inc({ receiver }, alerts);
    const fields = { component: 'templates', receiver, aggrGroup: groupKey, num_left_out: alerts };
    logger.info(message, fields);
  }
}
