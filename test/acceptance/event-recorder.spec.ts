import { afterAll, beforeAll, expect, jest } from '@jest/globals';
import { existsSync, readFileSync, renameSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { eventually } from '../support/eventually.ts';
import { httpRequest, postJson } from '../support/http.ts';
import { freePort } from '../support/ports.ts';
import { type Server, startServer, subjectProgram } from '../support/servers.ts';
import { WebhookSink } from '../support/webhook-sink.ts';
import { rootRoute } from './configs.ts';
import { testSince034 } from './since.ts';

jest.setTimeout(60_000);

interface RecordedEvent {
  readonly '@timestamp': string;
  readonly data: Readonly<Record<string, unknown>>;
}

let directory: string;
let sink: WebhookSink;
let server: Server;
const cleanup = new AsyncDisposableStack();

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'tocsin-events-'));
  cleanup.defer(() => rm(directory, { recursive: true, force: true }));
  sink = await WebhookSink.start();
  cleanup.defer(() => sink.close());
  server = await startServer({
    program: subjectProgram(),
    config: [
      rootRoute({ group_wait: '100ms', group_interval: '500ms' }),
      'receivers:',
      '  - name: default',
      `    webhook_configs: [{url: '${sink.url('/alerts')}'}]`,
      'event_recorder:',
      `  file_outputs: [{name: audit log, path: '${fileOf('events')}'}]`,
      '  webhook_outputs:',
      `    - {name: sink, url: '${sink.url('/events?key=secret')}', batch: true, batch_flush_interval: 200ms}`,
      `    - {name: down, url: 'http://127.0.0.1:${await freePort()}/nobody'}`,
      '',
    ].join('\n'),
    flags: ['--enable-feature=event-recorder'],
  });
  cleanup.defer(() => server.stop());
});

afterAll(() => cleanup.disposeAsync());

function fileOf(name: string): string {
  return join(directory, `${name}.jsonl`);
}

function eventsIn(name: string): readonly RecordedEvent[] {
  if (!existsSync(fileOf(name))) return [];
  const lines = readFileSync(fileOf(name), 'utf8').split('\n').slice(0, -1);
  return lines.map((line) => JSON.parse(line) as RecordedEvent);
}

function kindsOf(events: readonly RecordedEvent[]): readonly string[] {
  return events.flatMap(({ data }) => Object.keys(data));
}

async function kindsWith(name: string, last: string): Promise<readonly string[]> {
  const deadline = Date.now() + 10_000;
  for (;;) {
    const kinds = kindsOf(eventsIn(name));
    if (kinds.includes(last) || Date.now() > deadline) return kinds;
    await wait(50);
  }
}

testSince034('the life of an alert is in the file and comes to the webhook', async () => {
  const alert = { labels: { alertname: 'A' }, startsAt: new Date().toISOString() };
  await postJson(`${server.url}/api/v2/alerts`, [alert]);
  const begin = ['alertmanagerStartupEvent', 'alertCreated', 'alertGrouped', 'notification'];
  expect(await kindsWith('events', 'notification')).toEqual(begin);

  const endsAt = new Date().toISOString();
  await postJson(`${server.url}/api/v2/alerts`, [{ ...alert, endsAt }]);
  const all = [...begin, 'alertGrouped', 'notification', 'alertResolved'];
  expect(await kindsWith('events', 'alertResolved')).toEqual(all);

  const posted = (): readonly RecordedEvent[] =>
    sink.deliveries
      .filter(({ path }) => path.startsWith('/events'))
      .flatMap(({ text }) => JSON.parse(text) as RecordedEvent[]);
  await sink.waitUntil(() => kindsOf(posted()).includes('alertResolved'), 10_000);
  expect(kindsOf(posted()).toSorted()).toEqual(all.toSorted());

  const { text: metrics } = await httpRequest(`${server.url}/metrics`);
  expect(metrics).toContain(
    'alertmanager_events_recorded_total{event_type="notification",output="file:audit log",result="success"} 2',
  );
  expect(metrics).toContain('output="webhook:sink"');
});

testSince034('a file that is moved away is begun anew', async () => {
  renameSync(fileOf('events'), fileOf('events-1'));
  // Alertmanager opens the new file when it receives the file system event. Tocsin opens it for each write.
  if (subjectProgram().name !== 'tocsin')
    await eventually(() => existsSync(fileOf('events')), 'the new file');
  await postJson(`${server.url}/api/v2/silences`, {
    matchers: [{ name: 'a', value: 'b', isRegex: false }],
    startsAt: new Date().toISOString(),
    endsAt: new Date(Date.now() + 60_000).toISOString(),
    createdBy: 'me',
    comment: 'c',
  });
  expect(await kindsWith('events', 'silenceCreated')).toEqual(['silenceCreated']);
});

testSince034('the end of the process is the last event, whoever does not take it', async () => {
  const { code } = await server.program.stop();
  expect(code).toBe(0);
  expect(kindsOf(eventsIn('events')).at(-1)).toBe('alertmanagerShutdownEvent');
});
