import { formatGoDuration, MINUTE_MS } from '../../../base/duration.ts';
import { goDurationText } from '../../../base/schema/formats.ts';
import { bool, nonEmptyText, secret, text } from '../../../base/schema/schema.ts';
import { atMostOne } from '../../../go/http-client/config/rules.ts';
import { hasAny, kindSchema, type ResolvedConfig } from '../../kind-schema.ts';

export type PushoverConfig = ResolvedConfig<typeof pushoverSchema>;

export const pushoverSchema = kindSchema({
  sendResolved: true,
  shape: () => ({
    user_key: secret(),
    user_key_file: nonEmptyText(),
    token: secret(),
    token_file: nonEmptyText(),
    title: text(),
    message: text(),
    url: text(),
    url_title: text(),
    device: text(),
    sound: text(),
    priority: text(),
    retry: goDurationText(),
    expire: goDurationText(),
    ttl: goDurationText(),
    html: bool(),
    monospace: bool(),
  }),
  defaults: {
    title: '{{ template "pushover.default.title" . }}',
    message: '{{ template "pushover.default.message" . }}',
    url: '{{ template "pushover.default.url" . }}',
    priority: '{{ if eq .Status "firing" }}2{{ else }}0{{ end }}',
    retry: MINUTE_MS,
    expire: 60 * MINUTE_MS,
  },
  check: (given, report) => {
    for (const key of ['user_key', 'token']) {
      if (!hasAny(given, key, `${key}_file`)) {
        report(`one of ${key} or ${key}_file must be configured`);
      }
      atMostOne(given, [key, `${key}_file`], '', report);
    }
    if (given.html === true && given.monospace === true) {
      report('at most one of monospace & html must be configured', { code: 'exclusive' });
    }
  },
  print: (settings) => ({
    retry: durationText(settings.retry),
    expire: durationText(settings.expire),
    ttl: durationText(settings.ttl ?? 0),
  }),
});

function durationText(ms: number): string {
  return ms === 0 ? '' : formatGoDuration(ms);
}
