import { ALERTMANAGER_VERSION, BUILD_INFO } from '../../base/build-info.ts';
import type { Logger } from '../../base/logger.ts';
import { loadLazyModule } from '../../base/node/lazy-module.ts';
import { nodeRuntime } from '../../base/node/runtime.ts';
import { readTextFileSync } from '../../base/node/text-file.ts';
import type { HttpSenderDeps } from '../../go/http-client/create-http-sender.ts';
import type { HttpHeader } from '../../go/http-client/config/schema.ts';
import { collectorOf } from './collector.ts';
import type * as Sdk from './sdk.ts';
import { type OpenTracing, Tracing } from './tracing.ts';

export function createTracing(processLogger: Logger, deps: HttpSenderDeps): Tracing {
  const logger = processLogger.with({ component: 'tracing' });
  const open: OpenTracing = async (config) => {
    const { openSdk } = await loadSdk();
    const { version, os, arch } = nodeRuntime();
    const tracer = openSdk(config, {
      resource: {
        'service.name': 'alertmanager',
        'service.version': ALERTMANAGER_VERSION,
        'process.runtime.description': `tocsin ${BUILD_INFO.version} ${version} ${os}/${arch}`,
      },
      collector: collectorOf(config, deps),
      headers: headersOf(config.headers ?? {}),
      clock: deps.clock,
      failed: (err) => logger.error('failed to export spans', { err }),
    });
    logger.info('Tracing enabled', { endpoint: config.endpoint });
    return tracer;
  };
  return new Tracing(open, logger);
}

function loadSdk(): Promise<typeof Sdk> {
  return loadLazyModule({ from: import.meta.url, source: './sdk.ts', bundle: './tracing-sdk.cjs' });
}

/** Uses only the first value of each header, as in Alertmanager. */
function headersOf(headers: Readonly<Record<string, HttpHeader>>): Record<string, string> {
  const first = ({ values, secrets, files: [file] }: HttpHeader): string =>
    values[0] ?? secrets[0]?.reveal() ?? (file === undefined ? '' : readTextFileSync(file).trim());
  return Object.fromEntries(
    Object.entries(headers).map(([name, header]) => [name.toLowerCase(), first(header)]),
  );
}
