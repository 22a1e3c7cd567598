import { Injectable } from '@nestjs/common';
import type { Commit, Reloadable } from '../../base/reloadable.ts';
import { HttpClients } from '../../go/http-client/http-clients.ts';
import { DEFAULT_HTTP_CONFIG } from '../../go/http-client/config/schema.ts';
import type { Visit } from './confirm.ts';
import type { Source } from './source.ts';
import { SourcesMetrics } from './sources.metrics.ts';

/** How long a service may take to confirm a subscription. */
const CONFIRM_TIMEOUT_MS = 5000;

interface SourcesConfig {
  readonly sources: readonly Source[];
}

/** The sources of the active configuration. */
@Injectable()
export class Sources implements Reloadable<SourcesConfig> {
  /** How subscriptions are confirmed. */
  readonly visit: Visit;
  #byName: ReadonlyMap<string, Source> = new Map();

  constructor(
    readonly metrics: SourcesMetrics,
    http: HttpClients,
  ) {
    this.visit = (url) => fetchStatus(url, http);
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

async function fetchStatus(url: string, http: HttpClients): Promise<number> {
  const sender = http.create({ ...DEFAULT_HTTP_CONFIG, followRedirects: false });
  const signal = AbortSignal.timeout(CONFIRM_TIMEOUT_MS);
  try {
    return (await sender.send({ method: 'GET', url, headers: {}, body: '', signal })).status;
  } finally {
    await sender.close();
  }
}
