import { url } from '../../../base/schema/formats.ts';
import { text } from '../../../base/schema/schema.ts';
import type { HttpConfig } from '../../../go/http-client/config/schema.ts';
import { hasAny, kindSchema, type ResolvedConfig } from '../../kind-schema.ts';

/** `http` holds the bot's token. */
export type WebexConfig = ResolvedConfig<typeof webexSchema>;

export const webexSchema = kindSchema({
  sendResolved: true,
  shape: () => ({ api_url: url(), message: text(), room_id: text() }),
  defaults: { message: '{{ template "webex.default.message" . }}' },
  check: (given, report) => {
    if (!hasAny(given, 'room_id')) report('missing room_id on webex_config');
    const http = given['http_config'] as HttpConfig | undefined;
    if (http?.authorization === undefined) {
      report('missing webex_configs.http_config.authorization');
    }
  },
  inherit: { api_url: 'webex_api_url' },
  required: { api_url: 'no global Webex URL set' },
});
