import { dirname, isAbsolute, join as joinPath } from 'node:path';
import {
  clientCertificateOptions,
  certificateProblem,
} from '../api/web-auth/client-certificate.ts';
import { resolveServerTls, serverTlsSchema } from '../api/web-auth/server-tls-schema.ts';
import type { ServerTls } from '../api/web-auth/server-tls.ts';
import { tlsMaterial, type TlsMaterial } from '../api/web-auth/tls-material.ts';
import { CodedError } from '../base/errors.ts';
import { object, readTree } from '../base/schema/schema.ts';
import type { Fields, Issue, Report, Schema } from '../base/schema/schema.ts';
import { SecureContexts } from '../go/tls/secure-contexts.ts';
import type { ClusterTls } from '../go/memberlist/transport/tls/cluster-tls.ts';
import { ProblemLocator } from '../config/problem-locator.ts';
import { ConfigError, type ConfigWarning } from '../config/problem.ts';
import { readYaml } from '../go/yaml/document.ts';
import type { TlsConfig } from '../go/http-client/config/schema.ts';
import { readTlsNow, tlsOptions } from '../go/http-client/transport/tls-material.ts';
import { joinTlsPaths, tlsConfig } from '../go/http-client/config/tls-schema.ts';

/** The file of `--cluster.tls-config`, with a synchronous reader for the files that it names. */
export interface ClusterTlsSource {
  readonly text: string;
  /** Appears in errors, and is the base of relative paths. */
  readonly file: string;
  readonly read: (path: string) => string;
  readonly onWarning?: (warning: ConfigWarning) => void;
}

interface ClusterTlsConfig {
  readonly server: ServerTls;
  readonly client: TlsConfig;
}

/**
 * Loads the TLS settings for gossip and validates their certificates. Certificates are read again for
 * each handshake, so they can be rotated.
 * @throws ConfigError with every problem found in the file, CodedError for a certificate that cannot be used
 */
export function loadClusterTls(source: ClusterTlsSource): ClusterTls {
  const { read } = source;
  const { server, client } = readConfig(source);
  const serverFiles = [server.certFile, server.keyFile, server.clientCaFile];
  const clientFiles = [client.certFile, client.keyFile, client.caFile];
  const materials = new ByContent(serverFiles, read, () => serverMaterial(server, read));
  const contexts = new SecureContexts();
  const options = new ByContent(clientFiles, read, () =>
    tlsOptions(client, readTlsNow(client, read), contexts),
  );
  return {
    clientAuth: clientCertificateOptions(materials.current()),
    rejectionReason: (socket) => certificateProblem(materials.last, socket),
    server: async () => materials.current().context,
    client: async (host) => options.current()(host),
  };
}

/** Whether peers need a certificate that the operator chose to trust, and not just one from any public CA. */
export function verifiesClients(source: Pick<ClusterTlsSource, 'text' | 'file'>): boolean {
  const { clientAuth, clientCa, clientCaFile, clientAllowedSans } = readConfig(source).server;
  if (clientAuth !== 'RequireAndVerifyClientCert') return false;
  return (clientCaFile ?? clientCa ?? clientAllowedSans) !== undefined;
}

/** A value derived from files, and rebuilt only when their content changes. */
class ByContent<T> {
  readonly #files: readonly (string | undefined)[];
  readonly #read: (path: string) => string;
  readonly #make: () => T;
  #content: string;
  #value: T;

  constructor(
    files: readonly (string | undefined)[],
    read: (path: string) => string,
    make: () => T,
  ) {
    this.#files = files;
    this.#read = read;
    this.#make = make;
    this.#value = make();
    this.#content = this.#readFiles();
  }

  /** The latest result of `current`, without reading the files. */
  get last(): T {
    return this.#value;
  }

  /** @throws if a file cannot be read or used */
  current(): T {
    const content = this.#readFiles();
    if (content !== this.#content) {
      this.#value = this.#make();
      this.#content = content;
    }
    return this.#value;
  }

  #readFiles(): string {
    return this.#files.map((file) => (file === undefined ? '' : this.#read(file))).join('\n');
  }
}

const clusterTlsShape = () => ({
  tls_server_config: serverTlsSchema(),
  tls_client_config: tlsConfig(),
});

export function clusterTlsSchema(): Schema<Fields<ReturnType<typeof clusterTlsShape>> | undefined> {
  return object(clusterTlsShape());
}

function readConfig({ text, file, onWarning }: Omit<ClusterTlsSource, 'read'>): ClusterTlsConfig {
  const document = readYaml(text);
  const locator = new ProblemLocator(file, document);
  locator.checkDocument();
  for (const warning of locator.documentWarnings()) onWarning?.(warning);
  const issues: Issue[] = [];
  const report: Report = (message, { code = 'invalid', path = [], known = [] } = {}) =>
    issues.push({ code, message, path, known });
  const result = readTree(clusterTlsSchema(), document.tree);
  issues.push(...result.issues);
  const given = 'value' in result ? result.value : undefined;
  const directory = dirname(file);
  const server =
    given?.tls_server_config && resolveServerTls(given.tls_server_config, directory, report);
  if (server === undefined && issues.length === 0)
    report('tls_server_config: TLS config is not present', { code: 'missing' });
  if (server === undefined || issues.length > 0) {
    const problems = issues.map((issue) => locator.problem(issue));
    throw new ConfigError(problems.sort((a, b) => a.line - b.line || a.column - b.column));
  }
  const join = (path: string): string => (isAbsolute(path) ? path : joinPath(directory, path));
  const client = joinTlsPaths(given?.tls_client_config ?? { insecureSkipVerify: false }, join);
  return { server, client };
}

/** @throws CodedError when the certificate cannot be read or used */
function serverMaterial(server: ServerTls, read: (path: string) => string): TlsMaterial {
  const problems: string[] = [];
  const material = tlsMaterial(server, read, (message) => problems.push(message));
  if (material !== undefined) return material;
  throw new CodedError('cluster_tls', `tls_server_config: ${problems.join('; ')}`);
}
