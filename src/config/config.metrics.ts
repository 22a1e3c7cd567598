import { Injectable } from '@nestjs/common';
import { Gauge, Registry } from '@prometheus-io/client';
import { ALERTMANAGER_VERSION, type BuildInfo, BUILD_INFO } from '../base/build-info.ts';
import { type Runtime, nodeRuntime } from '../base/node/runtime.ts';
import { ClusterConnection } from '../cluster/cluster-connection.ts';
import type { InvalidTeamFile } from '../contract/status.ts';
import type { ConfigHashes } from './config-hashes.ts';

export interface ConfigStats {
  readonly hashes: ConfigHashes;
  /** Counts only receivers that a route uses; so does `integrations`. */
  readonly receivers: number;
  readonly integrations: number;
  readonly inhibitionRules: number;
  readonly skippedReferences: number;
  readonly invalidTeams: readonly InvalidTeamFile[];
}

/** Configuration and build metrics, named as in Alertmanager. */
@Injectable()
export class ConfigMetrics {
  readonly #hash: Gauge;
  readonly #extensionsHash: Gauge;
  readonly #successful: Gauge;
  readonly #successTime: Gauge;
  readonly #receivers: Gauge;
  readonly #integrations: Gauge;
  readonly #inhibitionRules: Gauge;
  readonly #skippedReferences: Gauge;
  readonly #invalidTeams: Gauge<'file' | 'fallback'>;

  constructor(registry: Registry, { cluster }: ClusterConnection) {
    const gauge = (name: string, help: string): Gauge =>
      new Gauge({ name: `alertmanager_${name}`, help, registers: [registry] });
    registerBuildInfo(registry, BUILD_INFO, nodeRuntime());
    this.#hash = gauge(
      'config_hash',
      'Hash of the currently loaded alertmanager configuration. Note that this is not a cryptographically strong hash.',
    );
    this.#extensionsHash = new Gauge({
      name: 'tocsin_config_extensions_hash',
      help: 'Hash of the currently loaded extensions file, or 0 if there is none.',
      registers: [registry],
    });
    this.#successful = gauge(
      'config_last_reload_successful',
      'Whether the last configuration reload attempt was successful.',
    );
    this.#successTime = gauge(
      'config_last_reload_success_timestamp_seconds',
      'Timestamp of the last successful configuration reload.',
    );
    this.#receivers = gauge('receivers', 'Number of configured receivers.');
    this.#integrations = gauge('integrations', 'Number of configured integrations.');
    this.#inhibitionRules = gauge('inhibition_rules', 'Number of configured inhibition rules.');
    this.#skippedReferences = new Gauge({
      name: 'tocsin_config_skipped_references',
      help: 'Number of references in the extensions file that are skipped because the main file does not define the receiver or time interval.',
      registers: [registry],
    });
    this.#invalidTeams = new Gauge({
      name: 'tocsin_config_team_file_invalid',
      help: "1 for each team whose file was rejected at the last load. The fallback is its previous_version, or the main file's routes (main_routes).",
      // Not `team`, by which the resulting alert would be routed as the broken team's own.
      labelNames: ['file', 'fallback'],
      registers: [registry],
    });
    gauge('cluster_enabled', 'Indicates whether the clustering is enabled or not.').set(
      cluster === undefined ? 0 : 1,
    );
  }

  /** `nowMs` is wall-clock time. */
  reloadSucceeded(config: ConfigStats, nowMs: number): void {
    this.#hash.set(config.hashes.main);
    this.#extensionsHash.set(config.hashes.extensions);
    this.#receivers.set(config.receivers);
    this.#integrations.set(config.integrations);
    this.#inhibitionRules.set(config.inhibitionRules);
    this.#skippedReferences.set(config.skippedReferences);
    this.#invalidTeams.reset();
    for (const { file, hasPreviousVersion } of config.invalidTeams)
      this.#invalidTeams.set(
        { file, fallback: hasPreviousVersion ? 'previous_version' : 'main_routes' },
        1,
      );
    this.#successful.set(1);
    this.#successTime.set(nowMs / 1000);
  }

  /** The other gauges keep describing the previous configuration, which stays active. */
  reloadFailed(): void {
    this.#successful.set(0);
  }
}

export function registerBuildInfo(registry: Registry, build: BuildInfo, runtime: Runtime): void {
  const alertmanager = {
    branch: build.branch,
    goarch: runtime.arch,
    goos: runtime.os,
    goversion: runtime.version,
    revision: build.revision,
    tags: '',
    version: ALERTMANAGER_VERSION,
  };
  const gauge = (name: string, help: string, labels: Record<string, string>): void =>
    new Gauge({ name, help, labelNames: Object.keys(labels), registers: [registry] }).set(
      labels,
      1,
    );
  gauge(
    'alertmanager_build_info',
    "A metric with a constant '1' value labeled by version, revision, branch, goversion from which alertmanager was built, and the goos and goarch for the build.",
    alertmanager,
  );
  gauge(
    'tocsin_build_info',
    "A metric with a constant '1' value labeled by the version, revision and branch of Tocsin.",
    { branch: build.branch, revision: build.revision, version: build.version },
  );
}
