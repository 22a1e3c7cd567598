import { ALERTMANAGER_VERSION, BUILD_INFO } from '../../base/build-info.ts';
import type { Clock } from '../../base/clock.ts';
import { nodeResolver } from '../dns/node-resolver.ts';
import { descriptorLimit, processEnvironment } from '../../base/node/runtime.ts';
import { readTextFile } from '../../base/node/text-file.ts';
import type { Random } from '../../base/random.ts';
import { SecureContexts } from '../tls/secure-contexts.ts';
import { CertificateFiles } from './certificate-files.ts';
import type { HttpSenderDeps } from './create-http-sender.ts';
import { IdleConnections } from './transport/idle-connections.ts';

/** The real network, files and environment, for the server and the CLI. `idleHeapBytes` limits the idle connections. */
export function nodeSenderDeps(
  clock: Clock,
  random: Random,
  idleHeapBytes = Infinity,
): HttpSenderDeps {
  const certificates = new CertificateFiles();
  return {
    clock,
    random,
    environment: processEnvironment(),
    readText: readTextFile,
    readTextNow: (path) => certificates.read(path),
    userAgent: `Alertmanager/${ALERTMANAGER_VERSION} (Tocsin/${BUILD_INFO.version})`,
    resolver: nodeResolver(clock),
    secureContexts: new SecureContexts(),
    idleConnections: new IdleConnections(descriptorLimit(), idleHeapBytes),
  };
}
