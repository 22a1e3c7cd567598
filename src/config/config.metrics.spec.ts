import { describe, expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import { stub } from '../base/testing/stub.ts';
import { ClusterConnection } from '../cluster/cluster-connection.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { ConfigMetrics, registerBuildInfo } from './config.metrics.ts';

const BUILD = { version: '1.2.3', revision: 'abc', branch: 'main', buildDate: '' };
const RUNTIME = { version: 'node26.1.0', os: 'linux', arch: 'amd64' };

/** The samples without their comments. */
async function samplesOf(registry: Registry): Promise<string[]> {
  const lines = (await registry.metrics()).split('\n');
  return lines.filter((line) => line !== '' && !line.startsWith('#'));
}

describe('configuration metrics', () => {
  it('include the build information', async () => {
    const registry = new Registry();
    registerBuildInfo(registry, BUILD, RUNTIME);
    expect(await samplesOf(registry)).toEqual([
      'alertmanager_build_info{branch="main",goarch="amd64",goos="linux",goversion="node26.1.0",revision="abc",tags="",version="0.35.1"} 1',
      'tocsin_build_info{branch="main",revision="abc",version="1.2.3"} 1',
    ]);
  });

  it('start at 0, except for the build information', async () => {
    const registry = new Registry();
    new ConfigMetrics(registry, new ClusterConnection());
    expect(await samplesOf(registry)).toEqual([
      expect.stringMatching(/^alertmanager_build_info\{.+\} 1$/),
      expect.stringMatching(/^tocsin_build_info\{.+\} 1$/),
      'alertmanager_config_hash 0',
      'tocsin_config_extensions_hash 0',
      'alertmanager_config_last_reload_successful 0',
      'alertmanager_config_last_reload_success_timestamp_seconds 0',
      'alertmanager_receivers 0',
      'alertmanager_integrations 0',
      'alertmanager_inhibition_rules 0',
      'tocsin_config_skipped_references 0',
      'alertmanager_cluster_enabled 0',
    ]);
  });

  it('describe the active configuration, even after a failed reload', async () => {
    const registry = new Registry();
    const metrics = new ConfigMetrics(registry, new ClusterConnection(stub<Cluster>({})));
    const hashes = { main: 2 ** 48 - 1, extensions: 7 };
    const invalidTeams = [
      { team: 'db', file: 'teams/db.yml', error: '', hasPreviousVersion: true },
    ];
    metrics.reloadSucceeded(
      {
        hashes,
        receivers: 2,
        integrations: 3,
        inhibitionRules: 1,
        skippedReferences: 4,
        invalidTeams,
      },
      1500,
    );
    metrics.reloadFailed();
    expect((await samplesOf(registry)).slice(2)).toEqual([
      'alertmanager_config_hash 281474976710655',
      'tocsin_config_extensions_hash 7',
      'alertmanager_config_last_reload_successful 0',
      'alertmanager_config_last_reload_success_timestamp_seconds 1.5',
      'alertmanager_receivers 2',
      'alertmanager_integrations 3',
      'alertmanager_inhibition_rules 1',
      'tocsin_config_skipped_references 4',
      'tocsin_config_team_file_invalid{file="teams/db.yml",fallback="previous_version"} 1',
      'alertmanager_cluster_enabled 1',
    ]);
  });
});
