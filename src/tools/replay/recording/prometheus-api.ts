// https://prometheus.io/docs/prometheus/latest/querying/api/
import { parse as parseYaml } from 'yaml';
import * as z from 'zod/mini';
import { MINUTE_MS } from '../../../base/duration.ts';
import { CodedError } from '../../../base/errors.ts';
import type { Labels } from '../../../contract/common.ts';
import { isClassicLabelName } from '../../../labels/label-name.ts';
import type { ApiClient } from '../../../cli/api-client.ts';
import type { Series } from './alert-series.ts';
import type { Period } from './recording.ts';

/** Prometheus's default. VictoriaMetrics takes it from the step of the query. */
const LOOKBACK_MS = 5 * MINUTE_MS;

const labelsSchema = z.record(z.string(), z.string());

/** Go servers may serialize an empty list as null. */
function list<T>(item: z.ZodMiniType<T>): z.ZodMiniType<T[]> {
  return z.pipe(
    z.nullable(z.array(item)),
    z.transform((items) => items ?? []),
  );
}

const matrixSchema = z.object({
  result: list(z.object({ metric: labelsSchema, values: list(z.tuple([z.number(), z.string()])) })),
});

const rulesSchema = z.object({
  groups: list(
    z.object({ interval: z.nullish(z.number()), rules: list(z.object({ name: z.string() })) }),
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

  /** By alert name. Rules with the same name can have different intervals. */
  async ruleIntervalsMs(): Promise<ReadonlyMap<string, readonly number[]>> {
    const data = await this.#getOptional('rules?type=alert', rulesSchema);
    const intervalsMs = new Map<string, readonly number[]>();
    for (const { interval, rules } of data?.groups ?? []) {
      const intervalMs = secondsToMs(interval ?? 0);
      if (intervalMs <= 0) continue;
      for (const { name } of rules)
        intervalsMs.set(name, [...new Set(intervalsMs.get(name)).add(intervalMs)]);
    }
    return intervalsMs;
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

  /** Unlike a range selector, an evaluation at one time observes staleness markers. False if the query fails. */
  async isStale(labels: Labels, atMs: number): Promise<boolean> {
    const matchers = Object.entries(labels)
      .filter(([name]) => isClassicLabelName(name))
      .map(([name, value]) => `${name}=${JSON.stringify(value)}`);
    const query = `ALERTS{${matchers.join(',')}}`;
    return this.queryRange(query, { fromMs: atMs, toMs: atMs }, LOOKBACK_MS).then(
      (series) => series.every(({ timesMs }) => timesMs.length === 0),
      () => false,
    );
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
      isPartial: z.nullish(z.boolean()),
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
