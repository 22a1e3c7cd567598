import { object, oneOf, optional, text, transform } from '../../base/schema/schema.ts';
import type { Schema } from '../../base/schema/schema.ts';
import { zoneProblem } from '../../go/zones/zones.ts';
import type { ExtensionSection } from '../../config/extension-section.ts';
import { type Language, LANGUAGES } from '../../templates/translations/translations.ts';

/** The `messages` section of the extensions file: the language and time zone of Tocsin's own messages. */
export interface MessageLocale {
  /** Undefined is English. */
  readonly language: Language | undefined;
  /** An IANA time zone, for receivers without a schedule. Undefined is UTC. */
  readonly timeZone: string | undefined;
}

export const messagesSection: ExtensionSection<MessageLocale> = {
  key: 'messages',
  schema: localeSchema,
  resolve: (locale) => locale,
};

/** `Local` is rejected, because replicas must render equal texts, from which idempotency keys derive. */
function localeSchema(): Schema<MessageLocale | undefined> {
  const shape = {
    language: optional(
      oneOf(LANGUAGES, (given) => `invalid language ${JSON.stringify(given)}: expected en or zh`),
    ),
    time_zone: text(),
  };
  return transform(object(shape), (given, report) => {
    if (given === undefined) return undefined;
    const { language, time_zone: zone = '' } = given;
    if (zone === 'Local' || zoneProblem(zone) !== undefined)
      report(
        `invalid time_zone ${JSON.stringify(zone)}: expected an IANA time zone such as Asia/Shanghai or UTC`,
        { path: ['time_zone'] },
      );
    return { language, timeZone: zone === '' ? undefined : zone };
  });
}
