import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { expect } from '@jest/globals';
import type { OnCallReport } from '../../src/contract/on-call-report.ts';
import { Cluster } from './cluster.ts';
import { eventually } from './eventually.ts';
import { httpRequest } from './http.ts';
import type { Replica } from './replica.ts';
import { tocsinProgram } from './servers.ts';
import { WebhookSink } from './webhook-sink.ts';

const TIMEOUT_MS = 60_000;

const extensionsOf = (member: string): string => `
schedules: [{ name: db, location: UTC, rotations: [{ start: '2020-01-06T09:00', members: [${member}] }] }]
receivers: [{ name: db, on_call: { schedule: db } }]
`;

/** Undefined until the replica has loaded the shared state. */
async function reportOf({ server }: Replica, query = ''): Promise<OnCallReport | undefined> {
  const { status, text } = await httpRequest(`${server.url}/api/ext/v1/on-call-report?${query}`);
  return status === 200 ? (JSON.parse(text) as OnCallReport) : undefined;
}

/** Starts two replicas with `flags`. The second has an empty disk and another rotation, so it cannot compute the report. */
export async function expectReportOnNewReplica(flags: readonly string[]): Promise<void> {
  const sink = await WebhookSink.start();
  await using cleanup = new AsyncDisposableStack();
  cleanup.defer(() => sink.close());
  const receivers = ['db', 'alice', 'bob'].map(
    (name) => `{ name: ${name}, webhook_configs: [{ url: '${sink.url(`/${name}`)}' }] }`,
  );
  await using cluster = new Cluster(
    `route: { receiver: db, group_wait: 0s }\nreceivers: [${receivers.join()}]`,
  );
  const start = (member: string): Promise<Replica> => {
    const file = join(cluster.directory, `${member}.yml`);
    writeFileSync(file, extensionsOf(member));
    return cluster.start(tocsinProgram(), { flags: [`--config.extensions=${file}`, ...flags] });
  };

  const first = await start('alice');
  await eventually(async () => (await reportOf(first)) !== undefined, 'a report', TIMEOUT_MS);
  await first.post([{ labels: { alertname: 'DiskFull' } }]);
  let report: OnCallReport | undefined;
  const hasPage = async (): Promise<boolean> =>
    (report = await reportOf(first))?.rows[0]?.pages === 1;
  await eventually(hasPage, 'the page in the report', TIMEOUT_MS);
  expect(report?.totals).toMatchObject([{ person: 'alice', computedMs: 0 }]);

  const second = await start('bob');
  // Only Alice's row, because the second replica may page Bob in the same hour.
  const isSame = async (): Promise<boolean> =>
    isDeepStrictEqual((await reportOf(second, `to=${report?.to}`))?.rows[0], report?.rows[0]);
  await eventually(isSame, 'the same report on the new replica', TIMEOUT_MS);
  await cluster.kill(first);
  await eventually(isSame, 'the same report without the first replica', TIMEOUT_MS);
}
