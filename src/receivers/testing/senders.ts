import { isIP } from 'node:net';
import { NodeRandom } from '../../base/node/node-random.ts';
import { readTextFile, readTextFileSync } from '../../base/node/text-file.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { SecureContexts } from '../../go/tls/secure-contexts.ts';
import { createHttpSender, type HttpSenderDeps } from '../../go/http-client/create-http-sender.ts';
import type { HttpRequest, HttpSender } from '../../go/http-client/http-sender.ts';
import { IdleConnections } from '../../go/http-client/transport/idle-connections.ts';
import { DEFAULT_HTTP_CONFIG, type HttpConfig } from '../../go/http-client/config/schema.ts';
import { fixture } from './certificates.ts';

/** Every host name is on loopback, and the system trusts only the intermediate CA of the test servers. */
export function testNetwork(): Pick<
  HttpSenderDeps,
  'resolver' | 'secureContexts' | 'idleConnections'
> {
  return {
    resolver: { addresses: (host) => Promise.resolve([isIP(host) === 0 ? '127.0.0.1' : host]) },
    secureContexts: new SecureContexts(() => fixture('issuing-ca')),
    idleConnections: new IdleConnections(Infinity),
  };
}

export function senderDeps(changes: Partial<HttpSenderDeps> = {}): HttpSenderDeps {
  return {
    clock: new ManualClock(),
    random: new NodeRandom(),
    readText: readTextFile,
    readTextNow: readTextFileSync,
    environment: {},
    userAgent: 'Alertmanager/test',
    ...testNetwork(),
    ...changes,
  };
}

/** A sender with default settings, overridden by `changes`. */
export function aSender(
  changes: Partial<HttpConfig> = {},
  deps: Partial<HttpSenderDeps> = {},
): HttpSender {
  return createHttpSender({ ...DEFAULT_HTTP_CONFIG, ...changes }, senderDeps(deps));
}

const JSON_HEADERS = { 'content-type': 'application/json' };

/** A POST of `{}`. */
export function post(url: string, changes: Partial<HttpRequest> = {}): HttpRequest {
  const { signal } = new AbortController();
  return { method: 'POST', url, headers: JSON_HEADERS, body: '{}', signal, ...changes };
}
