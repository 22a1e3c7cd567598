import { promDuration } from '../base/schema/formats.ts';
import { object, transform } from '../base/schema/schema.ts';
import type { Schema } from '../base/schema/schema.ts';
import {
  checkReceiverDefaults,
  RECEIVER_DEFAULTS,
  receiverDefaultsShape,
} from '../receivers/defaults-schema.ts';
import type { ReceiverDefaults } from '../receivers/defaults-schema.ts';
import { httpConfig } from '../go/http-client/config/http-config-schema.ts';
import { DEFAULT_HTTP_CONFIG } from '../go/http-client/config/schema.ts';
import type { HttpConfig } from '../go/http-client/config/schema.ts';

/** The `global` section. */
export interface GlobalConfig {
  /** How long an alert without an end time stays firing after it was last received. */
  readonly resolveTimeoutMs: number;
  /** Used by integrations that have no `http_config`. */
  readonly http: HttpConfig;
  /** The remaining keys, named as in YAML and in print order. */
  readonly defaults: ReceiverDefaults;
}

const RESOLVE_TIMEOUT_MS = 5 * 60 * 1000;

/** An absent or null section yields the defaults. */
export function globalSchema(): Schema<GlobalConfig> {
  const defaultsShape = receiverDefaultsShape();
  const fields = object({
    resolve_timeout: promDuration(),
    http_config: httpConfig(),
    ...defaultsShape,
  });
  return transform(fields, (given, report) => {
    // An explicit null is present in `given` as undefined, so it clears the default.
    const all = { resolve_timeout: RESOLVE_TIMEOUT_MS, ...RECEIVER_DEFAULTS, ...given };
    const { resolve_timeout: resolveTimeoutMs, http_config: http, ...rest } = all;
    // The key order of the shape is the print order.
    const defaults = Object.fromEntries(
      Object.keys(defaultsShape).map((key) => [key, rest[key as keyof typeof rest]]),
    ) as unknown as ReceiverDefaults;
    checkReceiverDefaults(defaults, report);
    return {
      resolveTimeoutMs: resolveTimeoutMs ?? RESOLVE_TIMEOUT_MS,
      http: http ?? DEFAULT_HTTP_CONFIG,
      defaults,
    };
  });
}

/** Applies if the file has no `global` section. */
export const DEFAULT_GLOBAL: GlobalConfig = {
  resolveTimeoutMs: RESOLVE_TIMEOUT_MS,
  http: DEFAULT_HTTP_CONFIG,
  defaults: RECEIVER_DEFAULTS as unknown as ReceiverDefaults,
};
