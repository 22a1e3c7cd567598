import type { Commit, Reloadable } from '../../base/reloadable.ts';
import type { Visit } from './confirm.ts';
import type { Source } from './source.ts';
import type { SourcesMetrics } from './sources.metrics.ts';

interface SourcesConfig {
  readonly sources: readonly Source[];
}

/** The sources of the active configuration. */
export class Sources implements Reloadable<SourcesConfig> {
  readonly metrics: SourcesMetrics;
  /** How subscriptions are confirmed. */
  readonly visit: Visit;
  #byName: ReadonlyMap<string, Source> = new Map();

  constructor(metrics: SourcesMetrics, visit: Visit) {
    this.metrics = metrics;
    this.visit = visit;
  }

  prepare({ sources }: SourcesConfig): Commit {
    return () => {
      this.#byName = new Map(sources.map((source) => [source.config.name, source]));
    };
  }

  get(name: string): Source | undefined {
    return this.#byName.get(name);
  }

  /** Whether a request to `path` (below the route prefix) has the token of the source that it addresses. */
  acceptsToken(path: string, token: string | undefined): boolean {
    const [, name] = /^\/api\/ext\/v1\/sources\/([\w.-]+)\/?$/.exec(path) ?? [];
    return name !== undefined && this.get(name)?.acceptsToken(token) === true;
  }
}
