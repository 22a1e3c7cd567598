import { RECEIVER_DEFAULTS, type ReceiverDefaults } from '../defaults-schema.ts';
import { DEFAULT_HTTP_CONFIG, type HttpConfig } from '../../go/http-client/config/schema.ts';
import type { GivenSettings, KindSchema } from '../kind-schema.ts';

/** Resolves parsed `settings`, keyed as in the YAML file, to a notifier configuration. */
export function configOf<Config>(
  schema: KindSchema<Config>,
  settings: GivenSettings,
  own?: HttpConfig,
  global: Partial<ReceiverDefaults> = {},
): Config {
  const defaults = { ...RECEIVER_DEFAULTS, ...global } as ReceiverDefaults;
  const http = { own, effective: own ?? DEFAULT_HTTP_CONFIG };
  return schema.resolve({ ...schema.defaults, ...settings }, { defaults, http }, (message) => {
    throw new Error(message);
  });
}
