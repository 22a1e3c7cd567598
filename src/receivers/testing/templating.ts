import { CodedError } from '../../base/errors.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { UTC } from '../../go/zones/location.ts';
import type { Notification } from '../../notify/notifier.ts';
import { TemplateLibrary } from '../../templates/template-library.ts';
import { DEFAULT_TEMPLATES } from '../kinds.ts';
import { statusOf } from '../payload/status.ts';
import { type Fits, type Templating, type Texts, uniformTexts } from '../templating.ts';
import { mostThatFit } from '../texts/most-that-fit.ts';
import { NotificationTexts } from '../texts/notification-texts.ts';

const CALL = /\{\{-? *template "([^"]*)" [.$] *-?\}\}/g;

const CHOICE = /\{\{ if eq \.Status "firing" \}\}(.*?)\{\{ else \}\}(.*?)\{\{ end \}\}/g;

/**
 * Stub texts that reveal which template was used: `{{ template "x" . }}` becomes `x (firing)`, and the status
 * conditionals of the defaults are evaluated. Everything else is unchanged. Oversized messages are truncated.
 */
export function plainTexts(notification: Notification): Texts {
  const status = statusOf(notification);
  const text = (template: string): string =>
    template
      .replace(CALL, (_call, name: string) => `${name} (${status})`)
      .replace(CHOICE, status === 'firing' ? '$1' : '$2');
  const message = (template: string, fits: Fits = () => true): string => {
    const whole = text(template);
    if (fits(whole)) return whole;
    return mostThatFit(whole.length, (length) => `${whole.slice(0, length)}…`, fits)?.value ?? '…';
  };
  return uniformTexts({ required: text, message, htmlMessage: message, detail: text });
}

/** Renders with `plainTexts`. */
export const plainTemplating: Templating = {
  render: (notification, build) => build(plainTexts(notification)),
  renderOne: (notification, template) => plainTexts(notification).detail(template),
};

/** Fails for every template. */
export const failingTemplating: Templating = {
  render: (_notification, build) => {
    const fail = (): never => {
      throw new CodedError('template', 'template: x:1:2: it failed');
    };
    return build(uniformTexts({ required: fail, message: fail, htmlMessage: fail, detail: fail }));
  },
  renderOne: (_notification, template) => template,
};

/** The real engine with the default templates, and optionally the content of a template file. */
export function realTemplating(file?: string): Templating {
  const externalUrl = 'http://tocsin.example';
  const sources = file === undefined ? [] : [{ path: 'own.tmpl', name: 'own.tmpl', text: file }];
  const options = { clock: new ManualClock(0), localZone: () => UTC, externalUrl };
  const uncounted = { inc: () => undefined };
  return new NotificationTexts({
    library: new TemplateLibrary(DEFAULT_TEMPLATES, sources, options),
    externalUrl,
    locateTemplate: () => '',
    logger: new MemoryLogger(),
    failures: uncounted,
    omittedAlerts: uncounted,
    fallback: true,
  });
}
