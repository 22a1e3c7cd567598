import { dirname } from 'node:path';
import { bool, integer, map, object } from '../../base/schema/schema.ts';
import { optional, readTree, secretText, text, transform } from '../../base/schema/schema.ts';
import type { Fields, Issue, Report, Schema } from '../../base/schema/schema.ts';
import { goDuration } from '../../base/schema/formats.ts';
import { isTreeMap, Scalar } from '../../base/schema/scalar.ts';
import { Secret } from '../../base/secret.ts';
import { ProblemLocator } from '../../config/problem-locator.ts';
import { ConfigError, type ConfigWarning } from '../../config/problem.ts';
import { readYaml } from '../../go/yaml/document.ts';
import { decoyOf, hashProblem } from './bcrypt-hash.ts';
import { resolveServerTls, serverTlsSchema } from './server-tls-schema.ts';
import type { ServerTls } from './server-tls.ts';
import { HTTP2_CIPHERS } from './tls-names.ts';
import { tlsMaterial } from './tls-material.ts';
import type { TlsMaterial } from './tls-material.ts';

/** A token bucket that gains one request per interval. */
export interface RateLimit {
  readonly intervalMs: number;
  readonly burst: number;
}

/** The contents of `--web.config.file`. */
export interface WebConfig {
  /** Undefined for plain HTTP. */
  readonly tls: ServerTls | undefined;
  readonly http2: boolean;
  /** Added to every response. */
  readonly headers: ReadonlyMap<string, string>;
  readonly rateLimit: RateLimit | undefined;
  /** bcrypt hashes by user name. Empty disables authentication. */
  readonly users: ReadonlyMap<string, Secret>;
}

/** A validated web configuration with its certificates. */
export interface LoadedWebConfig {
  readonly config: WebConfig;
  /** Undefined without TLS. */
  readonly tls: TlsMaterial | undefined;
  /** The certificate and key files that it refers to. */
  readonly files: readonly string[];
}

export interface WebConfigSource {
  readonly text: string;
  /** Used in messages, and as the base of relative paths. */
  readonly file: string;
  readonly read: (path: string) => string;
  readonly onWarning?: (warning: ConfigWarning) => void;
}

/** The configurable headers with their allowed values; an empty list allows any. */
const HEADERS: ReadonlyMap<string, readonly string[]> = new Map([
  ['Strict-Transport-Security', []],
  ['X-Content-Type-Options', ['nosniff']],
  ['X-Frame-Options', ['deny', 'sameorigin']],
  ['X-XSS-Protection', []],
  ['Content-Security-Policy', []],
]);

/**
 * Reads `--web.config.file` in the format of Prometheus' exporter-toolkit, and the certificates it names.
 * @throws ConfigError that lists every problem with its line number
 */
export function loadWebConfig({
  text: raw,
  file,
  read,
  onWarning,
}: WebConfigSource): LoadedWebConfig {
  const document = readYaml(raw);
  const locator = new ProblemLocator(file, document);
  locator.checkDocument();
  for (const warning of locator.documentWarnings()) onWarning?.(warning);
  const issues: Issue[] = [];
  const report: Report = (message, { code = 'invalid', path = [], known = [] } = {}) =>
    issues.push({ code, message, path, known });
  let loaded: LoadedWebConfig | undefined;
  if (document.tree !== undefined) {
    const result = readTree(webConfigSchema(), document.tree);
    issues.push(...result.issues);
    if ('value' in result) loaded = resolve(result.value, dirname(file), read, report);
  } else {
    loaded = resolve(undefined, dirname(file), read, report);
  }
  if (loaded === undefined || issues.length > 0) {
    const problems = issues.map((issue) => locator.problem(issue));
    throw new ConfigError(problems.sort((a, b) => a.line - b.line || a.column - b.column));
  }
  return loaded;
}

/**
 * The users that apply while the file is invalid, so that a mistake elsewhere does not keep a removed user or password. A user
 * with an invalid hash or the wrong indentation keeps the previous password, because a typo must not lock out a sender of alerts.
 *
 * An invalid file neither enables authentication, which could lock out every sender, nor disables it, as an empty map would.
 */
export function usersOfInvalidFile(raw: string, previous: WebConfig['users']): WebConfig['users'] {
  if (previous.size === 0) return previous;
  const { tree, problems } = readYaml(raw);
  const listed = problems.length === 0 && isTreeMap(tree) ? tree['basic_auth_users'] : undefined;
  const entries = Object.entries(isTreeMap(listed) ? listed : {}).map(([name, node]) => {
    const isValid = node instanceof Scalar && hashProblem(node.text) === undefined;
    const hash = isValid ? new Secret(node.text) : previous.get(name);
    return [name, hash ?? new Secret(decoyOf([]))] as const;
  });
  const misindented = [...previous].filter(
    ([name]) => isTreeMap(tree) && Object.hasOwn(tree, name),
  );
  return entries.length > 0 ? new Map([...misindented, ...entries]) : previous;
}

function fileShape() {
  return {
    tls_server_config: serverTlsSchema(),
    http_server_config: object({ http2: optional(bool()), headers: headers() }),
    rate_limit: object({ interval: goDuration(), burst: integer({ kind: 'int' }) }),
    basic_auth_users: users(),
  };
}

type RawWebConfig = Fields<ReturnType<typeof fileShape>>;

export function webConfigSchema(): Schema<RawWebConfig | undefined> {
  return object(fileShape());
}

function headers(): Schema<Readonly<Record<string, string>> | undefined> {
  return transform(map(text()), (raw, report) => {
    for (const [name, value] of Object.entries(raw ?? {})) {
      const values = HEADERS.get(name);
      if (values === undefined) {
        const message = `HTTP header ${JSON.stringify(name)} can not be configured`;
        report(message, { path: [name] });
      } else if (values.length > 0 && !values.includes(value)) {
        const expected = values.map((each) => JSON.stringify(each)).join(' ');
        const message = `invalid value for ${name}. Expected one of: [${expected}], but got: ${JSON.stringify(value)}`;
        report(message, { path: [name] });
      } else if (/[^\t\x20-\x7e\x80-\xff]/.test(value)) {
        report(`invalid value for ${name}: expected printable Latin-1 characters`, {
          path: [name],
        });
      }
    }
    return raw;
  });
}

function users(): Schema<Readonly<Record<string, Secret>> | undefined> {
  return transform(map(secretText()), (raw, report) => {
    for (const [name, hash] of Object.entries(raw ?? {})) {
      const problem = hashProblem(hash.reveal());
      if (problem !== undefined) report(problem, { code: 'bad_hash', path: [name] });
    }
    return raw;
  });
}

function resolve(
  raw: RawWebConfig | undefined,
  directory: string,
  read: (path: string) => string,
  report: Report,
): LoadedWebConfig | undefined {
  const http2 = raw?.http_server_config?.http2 ?? true;
  const tls = raw?.tls_server_config && resolveServerTls(raw.tls_server_config, directory, report);
  const { interval = 0, burst = 0 } = raw?.rate_limit ?? {};
  const config: WebConfig = {
    tls,
    http2,
    headers: new Map(
      Object.entries(raw?.http_server_config?.headers ?? {}).filter(([, value]) => value !== ''),
    ),
    // As in Go, a negative interval also disables the limit.
    rateLimit: interval > 0 ? { intervalMs: interval, burst } : undefined,
    users: new Map(Object.entries(raw?.basic_auth_users ?? {})),
  };
  if (tls === undefined) return { config, tls: undefined, files: [] };
  if (http2) checkHttp2Ciphers(tls, report);
  const files = [tls.certFile, tls.keyFile, tls.clientCaFile];
  return {
    config,
    tls: tlsMaterial(tls, read, (message, key) =>
      report(message, { path: ['tls_server_config', ...(key === undefined ? [] : [key])] }),
    ),
    files: files.filter((file) => file !== undefined),
  };
}

function checkHttp2Ciphers({ cipherSuites, minVersion }: ServerTls, report: Report): void {
  if (cipherSuites.length === 0 || minVersion === 'TLS13') return;
  if (HTTP2_CIPHERS.some((each) => cipherSuites.includes(each))) return;
  const message = `http2: TLSConfig.CipherSuites is missing an HTTP/2-required AES_128_GCM_SHA256 cipher (need at least one of ${HTTP2_CIPHERS.join(' or ')})`;
  report(message, { path: ['tls_server_config', 'cipher_suites'] });
}
