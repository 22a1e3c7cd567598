import { HOUR_MS } from '../../base/duration.ts';
import { promDuration } from '../../base/schema/formats.ts';
import { list, nonEmptyText, object, optional, text, transform } from '../../base/schema/schema.ts';
import type { Schema } from '../../base/schema/schema.ts';
import type { ExtensionSection, MainNames } from '../../config/extension-section.ts';
import { BUTTON_SERVICES } from '../../contract/buttons.ts';
import { buttonServicesShape, resolveButtonServices } from '../../receivers/buttons/schema.ts';
import type { GivenButtonServices } from '../../receivers/buttons/schema.ts';
import type { ButtonServices } from '../../receivers/buttons/services.ts';
import type { Inheritance } from '../../receivers/schema.ts';

/** The `acknowledge` section of the extensions file. */
export interface AcknowledgeConfig {
  /** The default duration. 0 means until the alerts resolve. */
  readonly forMs: number;
  /** The file with the signing keys. If undefined, notifications have no links. */
  readonly linkKeyFile: string | undefined;
  /** The names of the receivers that are told who acknowledged. */
  readonly announceTo: readonly string[];
  readonly buttons: ButtonServices;
}

export const DEFAULT_ACKNOWLEDGE: AcknowledgeConfig = {
  forMs: 12 * HOUR_MS,
  linkKeyFile: undefined,
  announceTo: [],
  buttons: {},
};

interface GivenAcknowledge extends Omit<AcknowledgeConfig, 'buttons'> {
  readonly buttons: GivenButtonServices | undefined;
}

export const acknowledgeSection: ExtensionSection<
  GivenAcknowledge,
  AcknowledgeConfig,
  MainNames & { readonly global: Omit<Inheritance, 'join'> }
> = {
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
  resolve: (given, { main, join, report }) => {
    if (given === undefined) return DEFAULT_ACKNOWLEDGE;
    const { linkKeyFile, buttons, ...rest } = given;
    return {
      ...rest,
      linkKeyFile: linkKeyFile && join(linkKeyFile),
      buttons: buttons ? resolveButtonServices(buttons, { ...main.global, join }, report) : {},
    };
  },
};

function acknowledgeSchema(): Schema<GivenAcknowledge> {
  return transform(
    object({
      for: optional(promDuration()),
      link_key_file: nonEmptyText(),
      announce_to: list(text()),
      ...buttonServicesShape(),
    }),
    (given, report) => {
      const service = BUTTON_SERVICES.find((each) => given?.[each] !== undefined);
      if (service !== undefined && given?.link_key_file === undefined)
        report('buttons need acknowledge.link_key_file, which signs them', { path: [service] });
      return {
        forMs: given?.for ?? DEFAULT_ACKNOWLEDGE.forMs,
        linkKeyFile: given?.link_key_file,
        announceTo: given?.announce_to ?? [],
        buttons: given,
      };
    },
  );
}
