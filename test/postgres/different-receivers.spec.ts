import { expect, it, jest } from '@jest/globals';
import type { StatusResponse } from '../../src/contract/status.ts';
import { eventually } from '../support/eventually.ts';
import { getJson, postJson } from '../support/http.ts';
import { Postgres } from '../support/postgres.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';
import { withPostgres } from '../support/with-postgres.ts';

jest.setTimeout(240_000);

withPostgres(() => {
  it('names a replica with other receivers in Status, and still shares its alerts', async () => {
    await using cleanup = new AsyncDisposableStack();
    const postgres = cleanup.adopt(await Postgres.start(), (it) => it.stop());
    const start = async (team: string): Promise<Server> => {
      const config = `
route: { receiver: team, group_wait: 1h }
receivers: [{ name: team, webhook_configs: [{ url: 'http://127.0.0.1:9/${team}' }] }]`;
      const flags = [`--storage.url=${postgres.url()}`];
      const server = await startServer({ program: tocsinProgram(), config, flags });
      return cleanup.adopt(server, (it) => it.stop());
    };
    const [east, west] = [await start('east'), await start('west')];
    const statusOf = async ({ url }: Server): Promise<StatusResponse> =>
      (await getJson(`${url}/api/ext/v1/status`)) as StatusResponse;

    for (const server of [east, west]) {
      // A peer that responds slowly degrades the cluster too, possibly before the comparison.
      const hasCompared = async (): Promise<boolean> => {
        const { members = [] } = (await statusOf(server)).clusterHealth ?? {};
        return members.some(({ differentConfig }) => differentConfig === 'receivers');
      };
      await eventually(hasCompared, 'the comparison of the receivers');
      const { cluster, clusterHealth } = await statusOf(server);
      expect(clusterHealth?.state).toBe('degraded');
      const peers = clusterHealth?.members.filter(({ name }) => name !== cluster.name);
      expect(peers).toMatchObject([{ differentConfig: 'receivers' }]);
    }

    await postJson(`${east.url}/api/v2/alerts`, [{ labels: { alertname: 'DiskFull' } }]);
    const isShared = async (): Promise<boolean> =>
      ((await getJson(`${west.url}/api/v2/alerts`)) as unknown[]).length === 1;
    await eventually(isShared, 'the shared alert');
  });
});
