import { HOUR_MS } from '../../base/duration.ts';
import { promDuration } from '../../base/schema/formats.ts';
import { list, nonEmptyText, object, optional, text, transform } from '../../base/schema/schema.ts';
import type { Schema } from '../../base/schema/schema.ts';
import type { ExtensionSection } from '../../config/extension-section.ts';

/** The `acknowledge` section of the extensions file. */
export interface AcknowledgeConfig {
  /** The default duration. 0 means until the alerts resolve. */
  readonly forMs: number;
  /** The file with the signing keys. If undefined, notifications have no links. */
  readonly linkKeyFile: string | undefined;
  /** The names of the receivers that are told who acknowledged. */
  readonly announceTo: readonly string[];
}

export const DEFAULT_ACKNOWLEDGE: AcknowledgeConfig = {
  forMs: 12 * HOUR_MS,
  linkKeyFile: undefined,
  announceTo: [],
};

export const acknowledgeSection: ExtensionSection<AcknowledgeConfig, AcknowledgeConfig> = {
  key: 'acknowledge',
  schema: acknowledgeSchema,
  check: ({ announceTo }, { main, report }) => {
    for (const [i, name] of announceTo.entries())
      if (!main.receivers.some((receiver) => receiver.name === name))
        report(`undefined receiver ${JSON.stringify(name)} used in announce_to`, {
          code: 'undefined_name',
          path: ['announce_to', i],
        });
  },
  resolve: ({ linkKeyFile, ...rest } = DEFAULT_ACKNOWLEDGE, { join }) => ({
    ...rest,
    linkKeyFile: linkKeyFile && join(linkKeyFile),
  }),
};

function acknowledgeSchema(): Schema<AcknowledgeConfig> {
  return transform(
    object({
      for: optional(promDuration()),
      link_key_file: nonEmptyText(),
      announce_to: list(text()),
    }),
    (given) => ({
      forMs: given?.for ?? DEFAULT_ACKNOWLEDGE.forMs,
      linkKeyFile: given?.link_key_file,
      announceTo: given?.announce_to ?? [],
    }),
  );
}
