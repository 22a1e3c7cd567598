import { expect, it } from '@jest/globals';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { postJson } from '../support/http.ts';
import { describeWithProgram } from '../support/prerequisites.ts';
import { alertmanagerProgram, startServer, tocsinProgram } from '../support/servers.ts';
import { WebhookSink } from '../support/webhook-sink.ts';

describeWithProgram('the relay', 'prometheus-alertmanager', alertmanagerProgram()?.command, () => {
  it('the relay forwards an Alertmanager webhook to a WeCom robot', async () => {
    const program = alertmanagerProgram();
    if (program === undefined) throw new Error('needs prometheus-alertmanager');
    await using cleanup = new AsyncDisposableStack();
    const robot = await WebhookSink.start();
    cleanup.defer(() => robot.close());
    const directory = await mkdtemp(join(tmpdir(), 'tocsin-test-'));
    cleanup.defer(() => rm(directory, { recursive: true, force: true }));
    const extensions = join(directory, 'more.yml');
    await writeFile(extensions, `relay: { robot_url: "${robot.url('/send')}" }\n`);
    const relay = await startServer({
      program: tocsinProgram(),
      config: 'route: { receiver: none }\nreceivers: [{ name: none }]\n',
      flags: [`--config.extensions=${extensions}`],
    });
    cleanup.defer(() => relay.stop());
    const url = `${relay.url}/alertmanager/webhook?sender_type=rtx_group&sender=KEY`;
    const alertmanager = await startServer({
      program,
      config: [
        'route: { receiver: chat, group_wait: 100ms }',
        `receivers: [{ name: chat, webhook_configs: [{ url: "${url}" }] }]`,
        '',
      ].join('\n'),
    });
    cleanup.defer(() => alertmanager.stop());

    await postJson(`${alertmanager.url}/api/v2/alerts`, [{ labels: { alertname: 'DiskFull' } }]);

    const [message] = await robot.waitUntil((got) => got.length > 0, 60_000);
    expect(message?.path).toBe('/send?key=KEY');
    const { text } = JSON.parse(message?.text ?? '') as {
      readonly text: { readonly content: string };
    };
    expect(text.content).toContain('"alertname": "DiskFull"');
  });
});
