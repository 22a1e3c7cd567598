import { basename } from 'node:path/posix';
import { AccessControl } from '../access/access-control.ts';
import { CorsPolicy } from '../api/http/cors.ts';
import { RouteTable } from '../api/http/route-table.ts';
import { WebAuth } from '../api/web-auth/web-auth.ts';
import { Rejections } from '../api/web-auth/rejections.ts';
import { Passwords } from '../api/web-auth/passwords.ts';
import { SavedUsers } from '../api/web-auth/saved-users.ts';
import { WebConfigFile } from '../api/web-auth/web-config-file.ts';
import { NodeWebFiles } from '../base/node/web-files.ts';
import { requestToken } from '../alerts/sources/request-token.ts';
import { Sources } from '../alerts/sources/sources.ts';
import { AuthenticatedUsers } from '../api/web-auth/authenticated-users.ts';
import { Clock } from '../base/clock.ts';
import { Logger } from '../base/logger.ts';
import { AckLinks } from '../on-call/acknowledgements/links.ts';
import type { Storage } from '../state/storage.ts';
import type { Application } from './lifecycle.ts';
import type { Options } from './options.ts';
import type { TlsSettings } from '../api/http/secure-server.ts';

/** TLS and authentication, which run before routing. */
export interface WebAccess {
  readonly auth: WebAuth;
  /** Undefined for plain HTTP. */
  readonly tlsSettings: TlsSettings | undefined;
}

/** Reads `--web.config.file`. @throws ConfigError */
export function openWebConfig(
  { webConfigFile }: Options,
  clock: Clock,
  logger: Logger,
): WebConfigFile {
  return new WebConfigFile({
    file: webConfigFile,
    files: new NodeWebFiles(),
    clock,
    logger: logger.with({ component: 'web' }),
  });
}

export function savedUsersIn(storage: Storage, logger: Logger): SavedUsers {
  return new SavedUsers(storage.file('web-users.json'), logger.with({ component: 'web' }));
}

export function webAccess(app: Application, file: WebConfigFile, options: Options): WebAccess {
  const clock = app.get(Clock);
  const links = app.get(AckLinks);
  const sources = app.get(Sources);
  const access = app.get(AccessControl);
  const rejections = app.get(Rejections);
  const { config, tls } = file.current;
  const auth = new WebAuth({
    routePrefix: options.routePrefix,
    settings: () => file.current.config,
    passwords: app.get(Passwords),
    users: app.get(AuthenticatedUsers),
    access,
    sourceOf: (path, { headers, url = '' }) =>
      sources.acceptsToken(path, requestToken(headers.authorization, url))
        ? basename(path)
        : undefined,
    routes: app.get(RouteTable),
    trusted: { own: originOf(options.externalUrl.href), others: new Set(options.webAllowOrigins) },
    cors: new CorsPolicy(options, () => access.policy?.authenticator),
    clock,
    rejections,
    logger: app.get(Logger).with({ component: 'web' }),
  });
  const tlsSettings: TlsSettings | undefined =
    tls === undefined
      ? undefined
      : {
          http2: config.http2,
          material: () => file.current.tls ?? tls,
          allowsUncertified: () => links.areOn,
          onRejected: (socket, problem) => rejections.recordCertificate(socket, problem),
        };
  return { auth, tlsSettings };
}

function originOf(url: string): string | undefined {
  return URL.canParse(url) ? new URL(url).origin : undefined;
}
