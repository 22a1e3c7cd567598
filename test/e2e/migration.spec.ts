import { spawnSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { HOUR_MS } from '../../src/base/duration.ts';
import { eventually } from '../support/eventually.ts';
import { httpRequest, getJson, postJson } from '../support/http.ts';
import { freePort } from '../support/ports.ts';
import { ChildProgram, untilReady } from '../support/process.ts';
import { alertmanagerProgram, type ServerProgram, tocsinProgram } from '../support/servers.ts';
import { WebhookSink } from '../support/webhook-sink.ts';
import { reportMissingProgram } from '../support/prerequisites.ts';

jest.setTimeout(120_000);

const LIMIT_MS = 60_000;

interface SilenceJson {
  readonly id: string;
  readonly comment: string;
  readonly status: { readonly state: string };
}

/** The user-visible fields of silences, in either program. */
type Shown = Readonly<Record<string, readonly [state: string, comment: string]>>;

const config = (sink: WebhookSink): string => `
route: {receiver: people, group_by: [alertname], group_wait: 0s, group_interval: 1s, repeat_interval: 12h}
receivers:
  - name: people
    webhook_configs: [{url: '${sink.url()}'}]
`;

const original = alertmanagerProgram();
if (original === undefined) {
  reportMissingProgram('migration from and to Alertmanager', 'prometheus-alertmanager');
} else {
  describe('migration from Alertmanager to Tocsin, and rollback', () => {
    const cleanup = new AsyncDisposableStack();
    let sink: WebhookSink;
    let directory: string;
    let shownBefore: Shown;

    beforeAll(async () => {
      sink = await WebhookSink.start();
      cleanup.defer(() => sink.close());
      directory = await mkdtemp(join(tmpdir(), 'tocsin-migration-'));
      cleanup.defer(() => rm(directory, { recursive: true, force: true }));
      await writeFile(join(directory, 'config.yml'), config(sink));
      await serving(original, 'theirs', async (url) => {
        await silence(url, 'muted', 'stays');
        const id = await silence(url, 'gone', 'ends');
        await httpRequest(`${url}/api/v2/silence/${id}`, { method: 'DELETE' });
        await fire(url, 'muted');
        await fire(url, 'told');
        await sink.waitUntil(({ length }) => length === 1, LIMIT_MS);
        shownBefore = await silencesOf(url);
      });
    });
    afterAll(() => cleanup.disposeAsync());

    /** Runs a program on the test's data directory, then shuts it down cleanly. */
    async function serving(
      program: ServerProgram,
      data: string,
      use: (url: string) => Promise<void>,
    ): Promise<void> {
      const port = await freePort();
      const url = `http://127.0.0.1:${port}`;
      const child = new ChildProgram({
        name: program.name,
        command: program.command,
        args: [
          ...program.args,
          `--config.file=${join(directory, 'config.yml')}`,
          `--storage.path=${join(directory, data)}`,
          `--web.listen-address=127.0.0.1:${port}`,
          '--cluster.listen-address=',
        ],
      });
      try {
        await untilReady(child, `${url}/-/ready`);
        await use(url);
        // Alertmanager cancels a request at shutdown, and then logs no notification.
        await eventually(() => hasReadResponse(url), 'the response of the webhook', LIMIT_MS);
      } finally {
        await child.stop();
      }
    }

    /** Checks that notified and silenced alerts do not notify again, but a new alert does. */
    async function expectNothingRepeated(url: string, news: string): Promise<void> {
      const before = sink.deliveries.length;
      await fire(url, 'told');
      await fire(url, 'muted');
      await fire(url, news);
      const deliveries = await sink.waitUntil(({ length }) => length > before, LIMIT_MS);
      const received = deliveries
        .slice(before)
        .map(({ payload }) => payload.groupLabels['alertname']);
      expect(received).toEqual([news]);
    }

    it('imports silences and the notification log', async () => {
      cpSync(join(directory, 'theirs'), join(directory, 'ours'), { recursive: true });
      await serving(tocsinProgram(), 'ours', async (url) => {
        expect(await silencesOf(url)).toEqual(shownBefore);
        await expectNothingRepeated(url, 'first news');
        await silence(url, 'made by us', 'made here');
      });
    });

    it('exports them for a rollback, including later changes', async () => {
      const { command, args } = tocsinProgram();
      const [from, to] = [join(directory, 'ours'), join(directory, 'back')];
      const flags = ['export', `--storage.path=${from}`, `--output=${to}`];
      const run = spawnSync(command, [...args, ...flags], { encoding: 'utf8' });
      expect([run.status, run.stderr]).toEqual([0, '']);
      await serving(original, 'back', async (url) => {
        const shown = await silencesOf(url);
        expect(shown).toMatchObject(shownBefore);
        expect(Object.values(shown).map(([, comment]) => comment)).toContain('made here');
        await expectNothingRepeated(url, 'second news');
        await silence(url, 'made by them', 'made there');
      });
    });

    it('imports the changes made after the rollback', async () => {
      for (const file of ['silences', 'nflog'])
        cpSync(join(directory, 'back', file), join(directory, 'ours', file), { force: true });
      await serving(tocsinProgram(), 'ours', async (url) => {
        const comments = Object.values(await silencesOf(url)).map(([, comment]) => comment);
        expect(comments).toEqual(expect.arrayContaining(['made here', 'made there']));
        await expectNothingRepeated(url, 'third news');
      });
    });

    it('keeps the state in a rollback without a manual export', async () => {
      let shown: Shown | undefined;
      const change = async (url: string): Promise<void> => {
        await silence(url, 'muted at last', 'made at last');
        const [id] =
          Object.entries(await silencesOf(url)).find(
            ([, [, comment]]) => comment === 'made there',
          ) ?? [];
        await httpRequest(`${url}/api/v2/silence/${id}`, { method: 'DELETE' });
        await expectNothingRepeated(url, 'fourth news');
        shown = await silencesOf(url);
      };
      const check = async (url: string): Promise<void> => {
        expect(await silencesOf(url)).toEqual(shown);
        await fire(url, 'fourth news');
        await expectNothingRepeated(url, 'fifth news');
      };
      await serving(tocsinProgram(), 'ours', change);
      await serving(original, 'ours', check);
    });
  });
}

async function hasReadResponse(url: string): Promise<boolean> {
  const { text } = await httpRequest(`${url}/metrics`);
  return /^alertmanager_notification_requests_total\{integration="webhook"\} [1-9]/m.test(text);
}

async function silencesOf(url: string): Promise<Shown> {
  const silences = (await getJson(`${url}/api/v2/silences`)) as readonly SilenceJson[];
  return Object.fromEntries(
    silences.map(({ id, status, comment }) => [id, [status.state, comment]]),
  );
}

async function silence(url: string, alertname: string, comment: string): Promise<string> {
  const now = Date.now();
  const { status, text } = await postJson(`${url}/api/v2/silences`, {
    matchers: [{ name: 'alertname', value: alertname, isRegex: false, isEqual: true }],
    startsAt: new Date(now).toISOString(),
    endsAt: new Date(now + HOUR_MS).toISOString(),
    createdBy: 'e2e',
    comment,
  });
  expect([status, text]).toEqual([200, expect.stringContaining('silenceID')]);
  return (JSON.parse(text) as { silenceID: string }).silenceID;
}

async function fire(url: string, alertname: string): Promise<void> {
  const endsAt = new Date(Date.now() + HOUR_MS).toISOString();
  const { status } = await postJson(`${url}/api/v2/alerts`, [{ labels: { alertname }, endsAt }]);
  expect(status).toBe(200);
}
