// https://prometheus.io/docs/prometheus/latest/querying/api/
import { parse as parseYaml } from 'yaml';
import * as z from 'zod/mini';
import { CodedError } from '../../base/errors.ts';
import type { Labels } from '../../contract/common.ts';
import type { ApiClient } from '../api-client.ts';
import type { Series } from './alert-series.ts';
import type { Period } from './recording.ts';

const labelsSchema = z.record(z.string(), z.string());

const matrixSchema = z.object({
  result: z.array(
    z.object({ metric: labelsSchema, values: z.array(z.tuple([z.number(), z.string()])) }),
  ),
});

const rulesSchema = z.object({
  groups: z.array(
    z.object({ interval: z.number(), rules: z.array(z.object({ name: z.string() })) }),
  ),
});

const relabeling = { alert_relabel_configs: z.optional(z.array(z.unknown())) };
const configSchema = z.object({
  global: z.object({ external_labels: z.optional(labelsSchema) }),
  alerting: z.optional(
    z.object({ ...relabeling, alertmanagers: z.optional(z.array(z.object(relabeling))) }),
  ),
});

interface AlertingConfig {
  readonly externalLabels: Labels;
  readonly hasRelabeling: boolean;
}

/** The queries of a recording. Compatible stores need only `query` and `query_range`. */
export class PrometheusApi {
  /** From all responses so far. */
  readonly warnings = new Set<string>();
  readonly #client: ApiClient;

  constructor(client: ApiClient) {
    this.#client = client;
  }

  /** Undefined if the server does not provide its configuration. */
  async config(): Promise<AlertingConfig | undefined> {
    const data = await this.#getOptional('status/config', z.object({ yaml: z.string() }));
    const config = configSchema.safeParse(parseYaml(data?.yaml ?? '', { schema: 'failsafe' })).data;
    if (config === undefined) return undefined;
    const { global, alerting = {} } = config;
    return {
      externalLabels: global.external_labels ?? {},
      hasRelabeling: [alerting, ...(alerting.alertmanagers ?? [])].some(
        ({ alert_relabel_configs: rules = [] }) => rules.length > 0,
      ),
    };
  }

  /** By alert name. Of rules with the same name, the longest interval counts, so that no firing is split. */
  async ruleIntervalsMs(): Promise<ReadonlyMap<string, number>> {
    const data = await this.#getOptional('rules?type=alert', rulesSchema);
    return new Map(
      data?.groups
        .filter(({ interval }) => interval > 0)
        .sort((a, b) => a.interval - b.interval)
        .flatMap(({ interval, rules }) => rules.map(({ name }) => [name, secondsToMs(interval)])),
    );
  }

  /** Starts a second early, because Prometheus 3 excludes the start of a range. */
  rawSamples(selector: string, { fromMs, toMs }: Period): Promise<Series[]> {
    const seconds = Math.ceil((toMs - fromMs) / 1000) + 1;
    return this.#matrix('query', { query: `${selector}[${seconds}s]`, time: `${toMs / 1000}` });
  }

  queryRange(query: string, { fromMs, toMs }: Period, stepMs: number): Promise<Series[]> {
    const range = { start: `${fromMs / 1000}`, end: `${toMs / 1000}`, step: `${stepMs / 1000}` };
    return this.#matrix('query_range', { query, ...range });
  }

  async #matrix(endpoint: string, params: Record<string, string>): Promise<Series[]> {
    const { result } = await this.#get(
      `${endpoint}?${new URLSearchParams(params).toString()}`,
      matrixSchema,
    );
    return result.map(({ metric, values }) => ({
      labels: metric,
      // VictoriaMetrics returns staleness markers as NaN.
      timesMs: values.filter(([, value]) => value !== 'NaN').map(([time]) => secondsToMs(time)),
    }));
  }

  /** Stores differ in the status code for an endpoint that they lack, so any rejection counts. */
  #getOptional<T>(path: string, schema: z.ZodMiniType<T>): Promise<T | undefined> {
    return this.#get(path, schema).catch((error: unknown) => {
      if (error instanceof CodedError && error.code === 'unreachable') throw error;
      return undefined;
    });
  }

  async #get<T>(path: string, data: z.ZodMiniType<T>): Promise<T> {
    const schema = z.object({
      data,
      warnings: z.nullish(z.array(z.string())),
      // Set by a VictoriaMetrics cluster with an unavailable storage node.
      isPartial: z.optional(z.boolean()),
    });
    const body = schema.safeParse(await this.#client.request('GET', `/api/v1/${path}`)).data;
    if (body === undefined)
      throw new Error(
        'invalid query response: check that --prometheus.url points to the Prometheus HTTP API',
      );
    for (const warning of body.warnings ?? []) this.warnings.add(`query warning: ${warning}`);
    if (body.isPartial === true) this.warnings.add('query warning: partial response');
    return body.data;
  }
}

function secondsToMs(seconds: number): number {
  return Math.round(seconds * 1000);
}
