import type { Clock } from '../../base/clock.ts';
import { NodeTemplateFiles } from '../../base/node/template-files.ts';
import { UTC } from '../../go/zones/location.ts';
import { completeConfig, type LoadedConfig } from '../../config/config-source.ts';
import type { Config } from '../../config/config.ts';
import { DEFAULT_TEMPLATES } from '../../receivers/kinds.ts';
import { readTemplateFiles } from '../../templates/template-files.ts';
import { TemplateLibrary } from '../../templates/template-library.ts';
import { EXTERNAL_URL } from './virtual-app.ts';

/** Templates read the time, so each virtual server needs its own library. */
export type ConfigFactory = (clock: Clock) => LoadedConfig;

/** Omits what would open a socket or a secret file: tracing, the event recorder and acknowledgement links. */
export async function offlineConfig(config: Config): Promise<ConfigFactory> {
  const sources = await readTemplateFiles(config.templates, new NodeTemplateFiles());
  return (clock) =>
    completeConfig({
      config: { ...config, tracing: undefined, eventRecorder: undefined },
      library: new TemplateLibrary(DEFAULT_TEMPLATES, sources, {
        clock,
        localZone: () => UTC,
        externalUrl: EXTERNAL_URL,
      }),
      linkKeys: [],
      warnings: [],
      texts: { main: '' },
    });
}
