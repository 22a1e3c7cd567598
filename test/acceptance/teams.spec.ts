import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { RoutesResponse } from '../../src/contract/routes.ts';
import type { StatusResponse } from '../../src/contract/status.ts';
import { Cluster } from '../support/cluster.ts';
import { eventually } from '../support/eventually.ts';
import { getJson, httpRequest } from '../support/http.ts';
import type { Replica } from '../support/replica.ts';
import { tocsinProgram } from '../support/servers.ts';
import { WebhookSink } from '../support/webhook-sink.ts';

const TIMEOUT_MS = 120_000;

describe("two replicas, of which one starts while a team's file is invalid", () => {
  let sink: WebhookSink;
  let cluster: Cluster;
  let running: Replica;
  let started: Replica;

  const fileOf = (team: string): string => join(cluster.directory, 'teams', `${team}.yml`);
  const writeTeam = (team: string, settings = ''): void =>
    writeFileSync(
      fileOf(team),
      `route: { receiver: ${team} }
receivers: [{ name: ${team}, webhook_configs: [{ url: '${sink.url(`/${team}`)}', ${settings} }] }]`,
    );
  const statusOf = async ({ server }: Replica): Promise<StatusResponse> =>
    (await getJson(`${server.url}/api/ext/v1/status`)) as StatusResponse;
  const reload = async ({ server }: Replica): Promise<number> =>
    (await httpRequest(`${server.url}/-/reload`, { method: 'POST' })).status;
  const metricsOf = async ({ server }: Replica): Promise<string> =>
    (await httpRequest(`${server.url}/metrics`)).text;

  beforeAll(async () => {
    sink = await WebhookSink.start();
    cluster =
      new Cluster(`route: { receiver: default, group_by: [team], group_wait: 0s, group_interval: 1s }
receivers: [{ name: default, webhook_configs: [{ url: '${sink.url('/default')}' }] }]`);
    const extensions = join(cluster.directory, 'extensions.yml');
    cluster.flags = [`--config.extensions=${extensions}`, '--cluster.peer-timeout=1s'];
    writeFileSync(extensions, 'teams: { directory: teams }');
    mkdirSync(join(cluster.directory, 'teams'));
    writeTeam('db');
    running = await cluster.start(tocsinProgram());
    // Valid YAML, which would fail only when the integrations are built.
    writeTeam('db', 'http_config: { tls_config: { ca_file: missing.pem } }');
    writeTeam('web');
    await reload(running);
    started = await cluster.start(tocsinProgram());
    await cluster.together();
  }, 2 * TIMEOUT_MS);

  afterAll(async () => {
    await cluster[Symbol.asyncDispose]();
    await sink.close();
  }, TIMEOUT_MS);

  it(
    'report the file, and which version each runs',
    async () => {
      const invalid = {
        team: 'db',
        file: fileOf('db'),
        error: expect.stringContaining('missing.pem'),
      };
      const [{ config: kept }, { config: omitted }] = [
        await statusOf(running),
        await statusOf(started),
      ];
      expect(kept.invalidTeamFiles).toEqual([{ ...invalid, hasPreviousVersion: true }]);
      expect(omitted.invalidTeamFiles).toEqual([{ ...invalid, hasPreviousVersion: false }]);
      expect([kept.changedFiles, kept.lastReload.error]).toEqual([undefined, undefined]);
      expect(await metricsOf(started)).toContain(
        `{file="${fileOf('db')}",fallback="main_routes"} 1`,
      );
      const { root } = (await getJson(`${running.server.url}/api/ext/v1/routes`)) as RoutesResponse;
      expect(root.routes.map(({ file }) => file)).toEqual([fileOf('db'), fileOf('web')]);
    },
    TIMEOUT_MS,
  );

  it(
    'are one site, so the team is paged for an alert that only the new replica receives',
    async () => {
      await started.post([{ labels: { team: 'db' } }, { labels: { team: 'web' } }]);
      const isNotified = (wanted: string): boolean =>
        sink.deliveries.some(({ path }) => path === wanted);
      await eventually(
        () => ['/db', '/web', '/default'].every(isNotified),
        'all notifications',
        TIMEOUT_MS,
      );
      expect((await statusOf(running)).loadBalancing?.obstacles).not.toContainEqual(
        expect.objectContaining({ reason: 'other-site' }),
      );
    },
    2 * TIMEOUT_MS,
  );

  it(
    'apply the file once it is fixed',
    async () => {
      writeTeam('db');
      const isChanged = async (): Promise<boolean> =>
        (await statusOf(started)).config.changedFiles !== undefined;
      await eventually(isChanged, 'the changed file in the status', TIMEOUT_MS);
      expect(await reload(started)).toBe(200);
      expect((await statusOf(started)).config.invalidTeamFiles).toBeUndefined();
      expect(await metricsOf(started)).not.toMatch(/^tocsin_config_team_file_invalid/m);
    },
    2 * TIMEOUT_MS,
  );
});
