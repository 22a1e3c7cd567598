import { Injectable } from '@nestjs/common';
import { Clock } from '../base/clock.ts';
import type { Commit, Reloadable } from '../base/reloadable.ts';
import type { Secret } from '../base/secret.ts';
import { DEFAULT_ACKNOWLEDGE } from '../on-call/acknowledgements/schema.ts';
import type { LoadedConfig } from './config-source.ts';
import type { ConfigExtensions } from './config.ts';
import type { ConfigWarning } from './problem.ts';

export interface Settings {
  readonly resolveTimeoutMs: number;
  /** Names, in the order of the configuration. */
  readonly timeIntervals: readonly string[];
  /** Undefined without an extensions file. */
  readonly extensions: ConfigExtensions | undefined;
  /** The default duration of an acknowledgement; 0 means until its alerts resolve. */
  readonly acknowledgeForMs: number;
  /** The first key signs; all keys verify. */
  readonly linkKeys: readonly Secret[];
  /** The configuration as YAML, without secrets. */
  readonly configText: string;
  readonly warnings: readonly ConfigWarning[];
  readonly loadedAtMs: number;
}

/** The settings of the configuration in effect that the API reads. See also `ActiveRoutes` and `ActiveReceivers`. */
@Injectable()
export class ActiveConfig implements Reloadable<LoadedConfig> {
  #settings: Settings | undefined;

  constructor(private readonly clock: Clock) {}

  /** @throws Error before the first configuration is loaded */
  get current(): Settings {
    if (this.#settings === undefined) throw new Error('no configuration is loaded yet');
    return this.#settings;
  }

  /** Empty before the first configuration is loaded, when health probes are already served. */
  get people(): ConfigExtensions['people'] {
    return this.#settings?.extensions?.people ?? [];
  }

  prepare({ config, warnings, linkKeys }: LoadedConfig): Commit {
    return () => {
      this.#settings = {
        resolveTimeoutMs: config.global.resolveTimeoutMs,
        timeIntervals: [...config.timeIntervals.keys()],
        extensions: config.extensions,
        acknowledgeForMs: (config.extensions?.acknowledge ?? DEFAULT_ACKNOWLEDGE).forMs,
        linkKeys,
        configText: config.marshalled,
        warnings,
        loadedAtMs: this.clock.now(),
      };
    };
  }
}
