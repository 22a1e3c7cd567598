import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from '@jest/globals';
import { startServer } from '../../src/receivers/testing/test-server.ts';
import { eventually } from '../support/eventually.ts';
import { getJson, postJson } from '../support/http.ts';
import type { Replica } from '../support/replica.ts';
import { InteropCluster } from './cluster.ts';
import { WAIT_MS } from './replica.ts';

interface SlackRequest {
  readonly thread_ts?: string;
  readonly attachments: readonly [{ readonly title: string; readonly footer: string }];
}

const config = (slackUrl: string): string => `
route: { receiver: slack, group_by: [alertname], group_wait: 1s, group_interval: 2s }
receivers:
  - name: slack
    slack_configs:
      - app_token: xoxb-test
        app_url: ${slackUrl}/chat.postMessage
        channel: '#alerts'
        title: '{{ .Status }} {{ len .Alerts.Firing }}'
        footer: '{{ .ExternalURL }}'
        send_resolved: true
        post_updates_to_thread: true
`;

async function fingerprints({ server }: Replica): Promise<readonly string[]> {
  const alerts = await getJson(`${server.url}/api/v2/alerts`);
  return (alerts as readonly { fingerprint: string }[]).map(({ fingerprint }) => fingerprint);
}

it('keeps a Slack thread, and a manually resolved alert, through a failover and a restart of all replicas', async () => {
  let posted = 0;
  const slack = await startServer({
    respond: (_request, response) => {
      const body = JSON.stringify({ ok: true, channel: 'C1', ts: `${++posted}.0` });
      response.writeHead(200, { 'content-type': 'application/json' }).end(body);
    },
  });
  await using cleanup = new AsyncDisposableStack();
  cleanup.defer(() => slack.close());
  const requests = (): SlackRequest[] =>
    slack.received.map(({ body }) => JSON.parse(body) as SlackRequest);
  const untilPosted = (title: string): Promise<void> =>
    eventually(
      () => Promise.resolve(requests().at(-1)?.attachments[0].title === title),
      `Slack has "${title}"`,
      WAIT_MS,
    );

  await InteropCluster.with(async (cluster) => {
    const extensions = join(cluster.directory, 'extensions.yml');
    await writeFile(extensions, 'sources: [{ name: grafana, kind: grafana }]');
    const names = new Map<Replica, string>();
    const start = async (name: string): Promise<void> => {
      const replica = await cluster.start('tocsin', {
        config: config(slack.origin),
        storage: cluster.storage(name),
        flags: [
          ...cluster.flags,
          `--config.extensions=${extensions}`,
          `--web.external-url=http://${name}.example`,
        ],
      });
      names.set(replica, name);
    };
    const url = (path: string): string => `${cluster.replicas[0]?.server.url}/api/ext/v1/${path}`;
    const fire = (instance: string): Promise<unknown> =>
      postJson(url('sources/grafana'), { alerts: [{ labels: { alertname: 'Down', instance } }] });
    const untilFiring = async (count: number): Promise<void> => {
      for (const replica of cluster.replicas)
        await eventually(
          async () => (await fingerprints(replica)).length === count,
          `${count} alerts fire`,
          WAIT_MS,
        );
    };
    const resolveOne = async (): Promise<void> => {
      const [fingerprint] = await fingerprints(cluster.replicas[0] as Replica);
      expect((await postJson(url(`alerts/${fingerprint}/resolve`), {})).status).toBe(204);
    };

    for (const name of ['a', 'b', 'c']) await start(name);
    await cluster.together();
    await fire('db-1');
    await untilPosted('firing 1');

    // The replica that started the thread is down while one of two alerts resolves.
    const footer = requests()[0]?.attachments[0].footer;
    const [starter] = [...names].find(([, name]) => footer === `http://${name}.example`) ?? [];
    await fire('db-2');
    await untilPosted('firing 2');
    await cluster.stop(starter as Replica);
    await resolveOne();
    await untilFiring(1);
    await untilPosted('firing 1');

    // The outdated replica starts first, with both alerts on its disk.
    for (const replica of [...cluster.replicas]) await cluster.stop(replica);
    const outdated = names.get(starter as Replica) ?? '';
    for (const name of new Set([outdated, 'a', 'b', 'c'])) await start(name);
    await cluster.together();
    await untilFiring(1);
    await resolveOne();
    await untilFiring(0);
    await untilPosted('resolved 0');
  });

  const messages = requests().map(
    ({ attachments, thread_ts = 'channel' }) => `${thread_ts}: ${attachments[0].title}`,
  );
  // Stopping a replica just after it has sent a reply may duplicate that reply.
  expect(messages.filter((each, i) => !each.startsWith('1.0') || each !== messages[i - 1])).toEqual(
    ['channel: firing 1', '1.0: firing 2', '1.0: firing 1', '1.0: resolved 0'],
  );
}, 180_000);
