import type { KeyDocs, KeysDocs, SectionDocs } from '../base/schema/key-docs.ts';
import { httpConfigDocs } from '../go/http-client/config/schema.docs.ts';
import { DEFAULT_HTTP_CONFIG } from '../go/http-client/config/schema.ts';
import type { ReceiverDefaults } from './defaults-schema.ts';
import type { KindSchema } from './kind-schema.ts';

/** The keys that all HTTP integrations have. */
export const commonKeys = {
  send_resolved:
    'Also notify when alerts resolve. Unless it is set to `false`, an alert that resolves before it could be delivered is sent once.',
  http_config: {
    text: 'HTTP client settings. Replaces the global settings entirely.',
    defaultText: '`global.http_config`',
    section: httpConfigDocs,
  },
} satisfies KeysDocs;

/** Adds the common keys, and the defaults that the schema declares. */
export function integrationDocs(
  schema: KindSchema<unknown>,
  intro: string,
  keys: KeysDocs,
): SectionDocs {
  const { send_resolved } = commonKeys;
  return {
    intro,
    defaults: { ...schema.defaults, send_resolved: schema.sendResolved },
    keys: { ...keys, ...(schema.hasHttpConfig === false ? { send_resolved } : commonKeys) },
  };
}

/** Describes a key that falls back to a key of `global`. */
export function inherited(globalKey: keyof ReceiverDefaults, text: string): KeyDocs {
  return { text, defaultText: `\`global.${globalKey}\`` };
}

/** Resolves an empty entry, to obtain the defaults that only `resolve` applies. */
export function resolveEmptyEntry<Config>(schema: KindSchema<Config>): Config {
  const http = { own: undefined, effective: DEFAULT_HTTP_CONFIG };
  return schema.resolve(
    schema.defaults,
    { defaults: {} as ReceiverDefaults, http },
    () => undefined,
  );
}
