import { chownSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from '@jest/globals';
import { HOUR_MS } from '../../src/base/duration.ts';
import { fixture } from '../../src/receivers/testing/certificates.ts';
import { httpRequest, getJson, postJson } from '../support/http.ts';
import { freePort } from '../support/ports.ts';
import { ChildProgram, type ProcessSpec, untilReady } from '../support/process.ts';
import { WebhookSink } from '../support/webhook-sink.ts';

/** An emulated processor on a busy machine takes this long to start. */
const LIMIT_MS = 120_000;

/** A Tocsin installation under test. It must trust the `ca` fixture. */
export interface Installation {
  /** Returns the command that starts it with these arguments. */
  readonly start: (args: readonly string[]) => Pick<ProcessSpec, 'command' | 'args'>;
  /** A directory for configuration and state, and its path as seen by the program. */
  readonly directory: string;
  readonly innerDirectory: string;
  /** The user that it runs as. */
  readonly uid: number;
  /** Further checks of the running server. */
  readonly check?: (url: string) => void;
}

/** The smoke test: an alert triggers an HTTPS webhook, the web UI is served, and the state survives a restart. */
export async function doMainJob(installation: Installation): Promise<void> {
  const { directory, innerDirectory, uid, start } = installation;
  const tls = { cert: fixture('server'), key: fixture('server-key') };
  const sink = await WebhookSink.start(0, '127.0.0.1', tls);
  const webhook = sink.url().replace('127.0.0.1', 'localhost');
  mkdirSync(join(directory, 'data'), { recursive: true });
  chownSync(join(directory, 'data'), uid, uid);
  writeFileSync(join(directory, 'tocsin.yml'), configuration(webhook));
  const port = await freePort();
  const url = `http://127.0.0.1:${port}`;
  const run = async (use: () => Promise<void>): Promise<void> => {
    const program = new ChildProgram({
      name: 'tocsin',
      // Inherited values would replace the system's CA store.
      env: { SSL_CERT_FILE: '', SSL_CERT_DIR: '' },
      ...start([
        `--config.file=${join(innerDirectory, 'tocsin.yml')}`,
        `--storage.path=${join(innerDirectory, 'data')}`,
        `--web.listen-address=127.0.0.1:${port}`,
        '--cluster.listen-address=',
      ]),
    });
    try {
      await untilReady(program, `${url}/-/ready`, LIMIT_MS);
      await use();
      // A signal to the started process must reach the program.
      expect(await program.stop()).toEqual({ code: 0, signal: null });
    } finally {
      await program.stop();
    }
  };
  try {
    await run(async () => {
      await fire(url, 'First');
      await sink.waitUntil(({ length }) => length === 1, LIMIT_MS);
      await silence(url);
      await expectPage(url);
      installation.check?.(url);
    });
    await run(async () => {
      expect(await namesOf(url)).toEqual(['First']);
      expect(await getJson(`${url}/api/v2/silences`)).toMatchObject([{ comment: 'kept' }]);
      await fire(url, 'Second');
      await sink.waitUntil((sent) => sent.some((each) => nameOf(each) === 'Second'), LIMIT_MS);
      expect(sink.deliveries.map(nameOf)).toEqual(['First', 'Second']);
    });
  } finally {
    await sink.close();
  }
}

function configuration(webhook: string): string {
  return `
route: {receiver: people, group_by: [alertname], group_wait: 0s, group_interval: 1s, repeat_interval: 12h}
receivers:
  - name: people
    webhook_configs: [{url: '${webhook}'}]
`;
}

function nameOf({ payload }: WebhookSink['deliveries'][number]): string | undefined {
  return payload.groupLabels['alertname'];
}

async function fire(url: string, alertname: string): Promise<void> {
  const endsAt = new Date(Date.now() + HOUR_MS).toISOString();
  const response = await postJson(`${url}/api/v2/alerts`, [{ labels: { alertname }, endsAt }]);
  expect(response.status).toBe(200);
}

async function silence(url: string): Promise<void> {
  const response = await postJson(`${url}/api/v2/silences`, {
    matchers: [{ name: 'alertname', value: 'Other', isRegex: false, isEqual: true }],
    startsAt: new Date().toISOString(),
    endsAt: new Date(Date.now() + HOUR_MS).toISOString(),
    createdBy: 'test',
    comment: 'kept',
  });
  expect(response.status).toBe(200);
}

async function namesOf(url: string): Promise<readonly (string | undefined)[]> {
  const alerts = (await getJson(`${url}/api/v2/alerts`)) as readonly {
    readonly labels: Readonly<Record<string, string>>;
  }[];
  return alerts.map(({ labels }) => labels['alertname']);
}

/** Checks the web UI and its entry script. */
async function expectPage(url: string): Promise<void> {
  const page = await httpRequest(`${url}/`);
  expect(page.status).toBe(200);
  const [, script = 'no script'] = /src="\.\/([^"]+\.js)"/.exec(page.text) ?? [];
  expect((await httpRequest(`${url}/${script}`)).status).toBe(200);
}
