import { secretUrl, url } from '../../base/schema/formats.ts';
import { nonEmptyText, list, object, secret, text, transform } from '../../base/schema/schema.ts';
import type { Fields, Report, Schema } from '../../base/schema/schema.ts';
import { Secret } from '../../base/secret.ts';
import type { ExtensionSection } from '../../config/extension-section.ts';
import { httpConfig, joinHttpPaths } from '../../go/http-client/config/http-config-schema.ts';
import { DEFAULT_HTTP_CONFIG, type HttpConfig } from '../../go/http-client/config/schema.ts';
import { withSlash } from '../../go/http-client/url-parts.ts';

/** A WeCom application that sends messages to users. */
export interface RelayApplication {
  readonly name: string;
  readonly corpId: string;
  readonly agentId: string;
  readonly apiSecret: Secret | undefined;
  readonly apiSecretFile: string | undefined;
}

/** Settings for forwarding messages posted to `/{client}/webhook`. */
export interface RelayConfig {
  readonly http: HttpConfig;
  readonly applications: readonly RelayApplication[];
  /** The WeCom API URL, with a trailing slash. */
  readonly apiUrl: string;
  /** The group robot endpoint; the robot's key is appended. */
  readonly robotUrl: Secret;
}

const API_URL = 'https://qyapi.weixin.qq.com/cgi-bin/';

const application = () => ({
  name: text(),
  corp_id: text(),
  agent_id: text(),
  api_secret: secret(),
  api_secret_file: nonEmptyText(),
});

/** An empty section enables the relay. */
export const relaySection: ExtensionSection<RelayConfig> = {
  key: 'relay',
  schema: relaySchema,
  resolve: (relay, { join }) => relay && { ...relay, http: joinHttpPaths(relay.http, join) },
};

export function relaySchema(): Schema<RelayConfig> {
  const shape = {
    http_config: httpConfig(),
    applications: list(transform(object(application()), applicationOf)),
    api_url: url(),
    robot_url: secretUrl(),
  };
  return transform(object(shape), (section) => {
    const given: Partial<NonNullable<typeof section>> = section ?? {};
    const apiUrl = withSlash(given.api_url ?? API_URL);
    return {
      http: given.http_config ?? DEFAULT_HTTP_CONFIG,
      applications: (given.applications ?? []).filter((each) => each !== undefined),
      apiUrl,
      robotUrl: given.robot_url ?? new Secret(`${apiUrl}webhook/send`),
    };
  });
}

function applicationOf(
  given: Fields<ReturnType<typeof application>> | undefined,
  report: Report,
): RelayApplication | undefined {
  if (given === undefined) return undefined;
  for (const key of ['name', 'corp_id', 'agent_id'] as const)
    if ((given[key] ?? '') === '') report(`missing ${key} in relay application`);
  if ((given.api_secret === undefined) === (given.api_secret_file === undefined))
    report('exactly one of api_secret & api_secret_file must be configured', { code: 'exclusive' });
  return {
    name: given.name ?? '',
    corpId: given.corp_id ?? '',
    agentId: given.agent_id ?? '',
    apiSecret: given.api_secret,
    apiSecretFile: given.api_secret_file,
  };
}
