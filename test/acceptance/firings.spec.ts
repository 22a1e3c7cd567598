import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from '@jest/globals';
import { MINUTE_MS } from '../../src/base/duration.ts';
import type { FiringsResponse } from '../../src/contract/firings.ts';
import { eventually } from '../support/eventually.ts';
import { getJson, postJson } from '../support/http.ts';
import { startServer, tocsinProgram } from '../support/servers.ts';
import { WebhookSink } from '../support/webhook-sink.ts';

const EXTENSIONS = `
schedules: [{ name: db, location: UTC, rotations: [{ start: '2020-01-06T09:00', members: [alice] }] }]
receivers: [{ name: db, on_call: { schedule: db } }]
`;

it("the first page of a person's firings skips the pages of others", async () => {
  await using cleanup = new AsyncDisposableStack();
  const file = join(
    cleanup.use(mkdtempDisposableSync(join(tmpdir(), 'tocsin-'))).path,
    'extensions.yml',
  );
  writeFileSync(file, EXTENSIONS);
  const sink = cleanup.adopt(await WebhookSink.start(), (each) => each.close());
  const hook = `webhook_configs: [{ url: '${sink.url('/')}' }]`;
  const config = `
route: { receiver: chat, group_wait: 0s, routes: [{ receiver: db, matchers: [alertname=DiskFull] }] }
receivers: [{ name: chat, ${hook} }, { name: db, ${hook} }, { name: alice, ${hook} }]`;
  const { url } = cleanup.adopt(
    await startServer({ program: tocsinProgram(), config, flags: [`--config.extensions=${file}`] }),
    (each) => each.stop(),
  );
  const firingsOf = async (query: string): Promise<FiringsResponse['firings']> =>
    ((await getJson(`${url}/api/ext/v1/history/firings?${query}`)) as FiringsResponse).firings;

  const alerts = ['A', 'B', 'C', 'DiskFull'].map((alertname, i) => ({
    labels: { alertname },
    startsAt: new Date(Date.now() - i * MINUTE_MS).toISOString(),
  }));
  await postJson(`${url}/api/v2/alerts`, alerts);
  const isRecorded = async (): Promise<boolean> =>
    (await firingsOf('')).length === 4 && (await firingsOf('person=alice')).length === 1;
  await eventually(isRecorded, 'four firings in the history', 60_000);
  expect(await firingsOf('person=alice&limit=1')).toMatchObject([
    { labels: { alertname: 'DiskFull' } },
  ]);
}, 120_000);
