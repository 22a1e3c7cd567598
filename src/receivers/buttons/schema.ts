import { secretUrl, url } from '../../base/schema/formats.ts';
import { nonEmptyText, object, reportUnder, secret } from '../../base/schema/schema.ts';
import type { Fields, Report, Schema, Shape } from '../../base/schema/schema.ts';
import type { Secret } from '../../base/secret.ts';
import { httpConfig, joinHttpPaths } from '../../go/http-client/config/http-config-schema.ts';
import { atMostOne, countGiven } from '../../go/http-client/config/rules.ts';
import { DEFAULT_HTTP_CONFIG, type HttpConfig } from '../../go/http-client/config/schema.ts';
import type { SecretSource } from '../../go/http-client/config/secret-source.ts';
import { withToken } from '../kinds/ntfy/schema.ts';
import { INVALID_TOPIC, isValidTopic, TOPIC_IN_URL, withoutTopic } from '../kinds/ntfy/topic.ts';
import type { Inheritance } from '../schema.ts';
import type { ButtonServices, NtfyButtons } from './services.ts';

export const SLACK_API_URL = 'https://slack.com/api/';

const ntfyShape = () => ({
  url: secretUrl(),
  public_url: url(),
  topic: nonEmptyText(),
  token: secret(),
  token_file: nonEmptyText(),
  http_config: httpConfig(),
});

const slackShape = () => ({
  socket_token: secret(),
  socket_token_file: nonEmptyText(),
  api_url: url(),
  http_config: httpConfig(),
});

const telegramShape = () => ({
  bot_token: secret(),
  bot_token_file: nonEmptyText(),
  api_url: url(),
  http_config: httpConfig(),
});

type Section<Of extends () => Shape> = Schema<Fields<ReturnType<Of>> | undefined>;

/** The keys of the services in the `acknowledge` section. */
export function buttonServicesShape(): {
  ntfy: Section<typeof ntfyShape>;
  slack: Section<typeof slackShape>;
  telegram: Section<typeof telegramShape>;
} {
  return {
    ntfy: object(ntfyShape()),
    slack: object(slackShape()),
    telegram: object(telegramShape()),
  };
}

export type GivenButtonServices = Fields<ReturnType<typeof buttonServicesShape>>;

export function resolveButtonServices(
  { ntfy, slack, telegram }: GivenButtonServices,
  { defaults, http, join }: Inheritance,
  report: Report,
): ButtonServices {
  const httpOf = (own: HttpConfig | undefined): HttpConfig =>
    own === undefined ? http : joinHttpPaths(own, join);
  const sourceOf = (value: Secret | undefined, file: string | undefined): SecretSource => ({
    value,
    file: file && join(file),
  });
  if (slack) requireSecret(slack, 'socket_token', reportUnder(['slack'], report));
  if (telegram) requireSecret(telegram, 'bot_token', reportUnder(['telegram'], report));
  return {
    ntfy:
      ntfy &&
      resolveNtfy(
        ntfy,
        httpOf(ntfy.http_config),
        sourceOf(ntfy.token, ntfy.token_file),
        reportUnder(['ntfy'], report),
      ),
    slack: slack && {
      http: onlyConnectionSettings(httpOf(slack.http_config)),
      apiUrl: slack.api_url ?? SLACK_API_URL,
      token: sourceOf(slack.socket_token, slack.socket_token_file),
    },
    telegram: telegram && {
      http: httpOf(telegram.http_config),
      apiUrl: telegram.api_url ?? defaults.telegram_api_url ?? 'https://api.telegram.org',
      token: sourceOf(telegram.bot_token, telegram.bot_token_file),
    },
  };
}

function resolveNtfy(
  given: Fields<ReturnType<typeof ntfyShape>>,
  http: HttpConfig,
  token: SecretSource,
  report: Report,
): NtfyButtons | undefined {
  const { url: server, topic = '' } = given;
  atMostOne(given, ['token', 'token_file'], '', report);
  if (topic === '') report('missing topic: expected the topic that receives the button presses');
  else if (!isValidTopic(topic)) report(INVALID_TOPIC, { path: ['topic'] });
  const publicUrl = URL.parse(given.public_url ?? server?.reveal() ?? '');
  if (server === undefined || publicUrl === null) {
    report('missing url: expected the address of an ntfy server');
    return undefined;
  }
  if (withoutTopic(server.reveal(), topic) !== undefined) report(TOPIC_IN_URL, { path: ['url'] });
  const answerUrl = `${serverAddress(publicUrl)}/${topic}`;
  return { http: withToken(http, token, report), url: server, topic, answerUrl };
}

/** Without credentials, query and trailing slash. */
export function serverAddress({ origin, pathname }: URL): string {
  return origin + pathname.replace(/\/+$/, '');
}

function requireSecret(
  given: Readonly<Record<string, unknown>>,
  key: string,
  report: Report,
): void {
  const keys = [key, `${key}_file`];
  if (countGiven(given, keys) === 0) report(`one of ${keys.join(' or ')} must be configured`);
  atMostOne(given, keys, '', report);
}

/** Slack chooses the URLs of the WebSocket and of replies, so they get no configured credentials or headers. */
function onlyConnectionSettings({ tls, proxy }: HttpConfig): HttpConfig {
  return { ...DEFAULT_HTTP_CONFIG, tls, proxy };
}
