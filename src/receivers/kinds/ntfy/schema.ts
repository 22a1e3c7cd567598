import { secretUrl } from '../../../base/schema/formats.ts';
import { list, nonEmptyText, type Report, secret, text } from '../../../base/schema/schema.ts';
import { atMostOne, countGiven } from '../../../go/http-client/config/rules.ts';
import type { HttpConfig } from '../../../go/http-client/config/schema.ts';
import type { SecretSource } from '../../../go/http-client/config/secret-source.ts';
import { kindSchema, type ResolvedConfig } from '../../kind-schema.ts';
import { parsePriority } from './priority.ts';
import { INVALID_TOPIC, isValidTopic, TOPIC_IN_URL, withoutTopic } from './topic.ts';

export type NtfyConfig = ResolvedConfig<typeof ntfySchema>;

export const ntfySchema = kindSchema({
  sendResolved: true,
  shape: () => ({
    url: secretUrl(),
    // Knowing the name is enough to subscribe to an unprotected topic.
    topic: secret(),
    topic_file: nonEmptyText(),
    token: secret(),
    token_file: nonEmptyText(),
    title: text(),
    message: text(),
    priority: text(),
    tags: list(text()),
    click_url: text(),
  }),
  defaults: {
    title: '{{ template "ntfy.default.title" . }}',
    message: '{{ template "ntfy.default.message" . }}',
  },
  check: (given, report) => {
    const { url, topic, priority = '' } = given;
    if (url === undefined) report('missing url: expected the address of an ntfy server');
    if (countGiven(given, ['topic', 'topic_file']) === 0)
      report('one of topic or topic_file must be configured');
    atMostOne(given, ['topic', 'topic_file'], '', report);
    atMostOne(given, ['token', 'token_file'], '', report);
    if (topic !== undefined) checkTopic(topic.reveal(), url?.reveal() ?? '', report);
    if (priority !== '' && !priority.includes('{{') && parsePriority(priority) === undefined) {
      const message = `invalid priority ${JSON.stringify(priority)}: expected 1 to 5, min, low, default, high, max or urgent`;
      report(message, { path: ['priority'] });
    }
  },
  resolve: ({ http, url, topic, topicFile, token, tokenFile, ...rest }, { own, report }) => ({
    http: withToken(http, { value: token, file: tokenFile }, report),
    url,
    topic: { value: topic, file: topicFile },
    ...rest,
    /** Undefined derives a tag from the severity. */
    tags: own.tags,
  }),
});

function checkTopic(topic: string, url: string, report: Report): void {
  if (!topic.includes('{{') && !isValidTopic(topic)) report(INVALID_TOPIC, { path: ['topic'] });
  if (withoutTopic(url, topic) !== undefined) report(TOPIC_IN_URL, { path: ['url'] });
}

export function withToken(
  http: HttpConfig,
  { value, file }: SecretSource,
  report: Report,
): HttpConfig {
  if (value === undefined && file === undefined) return http;
  if ((http.authorization ?? http.basicAuth ?? http.oauth2) !== undefined)
    report(
      'at most one of token, token_file and the credentials in http_config must be configured',
    );
  const authorization = {
    type: 'Bearer',
    ...(value !== undefined && { credentials: value }),
    ...(file !== undefined && { credentialsFile: file }),
  };
  return { ...http, authorization };
}
