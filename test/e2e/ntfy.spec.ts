import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { httpRequest, postJson } from '../support/http.ts';
import { NTFY, NTFY_TOKEN as TOKEN, PASSWORD_HASH, startNtfy } from '../support/ntfy.ts';
import { describeWithProgram } from '../support/prerequisites.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';
import { eventually } from '../support/eventually.ts';

interface Message {
  readonly title: string;
  readonly message: string;
  readonly priority: number;
  readonly tags?: readonly string[];
  readonly click?: string;
  readonly actions?: readonly { readonly label: string; readonly url: string }[];
}

const TIMEOUT_MS = 60_000;

jest.setTimeout(2 * TIMEOUT_MS);

describeWithProgram('a real ntfy server', 'ntfy', NTFY, () => {
  const cleanup = new AsyncDisposableStack();
  let directory: string;
  let protectedUrl: string;
  let limitedUrl: string;
  let tocsin: Server;

  beforeAll(async () => {
    directory = await mkdtemp(join(tmpdir(), 'tocsin-ntfy-'));
    cleanup.defer(() => rm(directory, { recursive: true, force: true }));
    protectedUrl = await startNtfy(directory, cleanup, {
      'auth-file': join(directory, 'users.db'),
      'auth-default-access': 'read-only',
      'auth-users': [`tocsin:${PASSWORD_HASH}:admin`],
      'auth-tokens': [`tocsin:${TOKEN}`],
      'visitor-request-limit-exempt-hosts': '127.0.0.1',
    });
    limitedUrl = await startNtfy(directory, cleanup, {
      'visitor-request-limit-burst': 3,
      'behind-proxy': true,
    });
    const integrations = {
      token: { url: protectedUrl, topic: '{{ .CommonLabels.topic }}', token: TOKEN },
      password: {
        url: protectedUrl,
        topic: 'password',
        http_config: { basic_auth: { username: 'tocsin', password: 'secret' } },
        message: '{{ range .Alerts }}{{ .Labels.instance }} {{ .Annotations.summary }}\n{{ end }}',
      },
      encoded: {
        url: protectedUrl,
        topic: 'encoded',
        token: TOKEN,
        tags: ['{{ .CommonLabels.alertname }}'],
        click_url: '{{ .CommonAnnotations.runbook_url }}',
      },
      stored: { url: `${protectedUrl}/stored`, topic_file: join(directory, 'topic'), token: TOKEN },
      misplaced: { url: `${protectedUrl}/other`, topic: 'misplaced', token: TOKEN },
      anonymous: { url: protectedUrl, topic: 'anonymous' },
      storm: { url: limitedUrl, topic: 'storm' },
    };
    const names = Object.keys(integrations);
    const extensions = join(directory, 'extensions.yml');
    const receivers = Object.entries(integrations).map(([name, each]) => ({
      name,
      ntfy_configs: [each],
    }));
    await writeFile(join(directory, 'topic'), 'stored\n');
    await writeFile(join(directory, 'link.key'), 'k'.repeat(32));
    await writeFile(
      extensions,
      JSON.stringify({ acknowledge: { link_key_file: 'link.key' }, receivers }),
    );
    tocsin = await startServer({
      program: tocsinProgram(),
      config: JSON.stringify({
        route: {
          receiver: 'token',
          group_by: ['alertname'],
          group_wait: '1s',
          group_interval: '1s',
          routes: names.map((name) => ({ matchers: [`topic="${name}"`], receiver: name })),
        },
        receivers: names.map((name) => ({ name })),
      }),
      flags: [`--config.extensions=${extensions}`],
    });
    cleanup.defer(() => tocsin.stop());
  });

  afterAll(() => cleanup.disposeAsync());

  const post = (alerts: readonly object[]): Promise<unknown> =>
    postJson(`${tocsin.url}/api/v2/alerts`, alerts);

  let polls = 0;
  /** Polls a topic until its messages satisfy `isComplete`. */
  async function messagesOf(
    topicUrl: string,
    isComplete: (messages: readonly Message[]) => boolean = ({ length }) => length > 0,
  ): Promise<readonly Message[]> {
    let messages: readonly Message[] = [];
    const poll = async (): Promise<boolean> => {
      // Each poll counts as another visitor, so that it does not use up Tocsin's rate limit.
      const headers = { 'x-forwarded-for': `10.0.${++polls >> 8}.${polls % 256}` };
      const { status, text } = await httpRequest(`${topicUrl}/json?poll=1`, { headers });
      // ntfy sometimes fails a poll that coincides with a publication.
      if (status === 500) return false;
      messages = text
        .split('\n')
        .filter(Boolean)
        .map((line) => JSON.parse(line) as Message);
      return isComplete(messages);
    };
    await eventually(poll, `messages at ${topicUrl}`, TIMEOUT_MS);
    return messages;
  }

  it('gets a UTF-8 title, the priority and a working acknowledgement button', async () => {
    const alert = {
      labels: { alertname: '磁盘将满', instance: 'db-1', severity: 'critical', topic: 'db' },
      annotations: { summary: 'Zoë: 97% 🔥', runbook_url: 'https://runbooks.example/disk' },
    };
    await post([alert]);
    const [firing] = await messagesOf(`${protectedUrl}/db`);
    expect(firing).toMatchObject({
      title: '[FIRING:1] 磁盘将满 (critical)',
      message: 'Zoë: 97% 🔥\n• instance=db-1, topic=db',
      priority: 5,
      actions: [{ label: 'Acknowledge' }, { label: 'Runbook' }, { label: 'Silence' }],
    });
    const { pathname } = new URL(firing?.actions?.[0]?.url ?? '');
    expect((await httpRequest(tocsin.url + pathname)).text).toContain('1 alert firing');

    await post([{ ...alert, endsAt: new Date().toISOString() }]);
    const [, resolved] = await messagesOf(`${protectedUrl}/db`, ({ length }) => length > 1);
    expect(resolved).toMatchObject({ title: '[RESOLVED:1] 磁盘将满 (critical)', priority: 2 });
    expect(resolved?.actions).toBeUndefined();
  });

  it.each([
    ['Chinese', '磁盘将满'],
    ['escaped', '"\\\u0001'],
  ])('accepts a large group with %s text, sent with a password', async (alertname, text) => {
    await post(
      Array.from({ length: 300 }, (_, i) => ({
        labels: { alertname, instance: `db-${i}`, topic: 'password' },
        annotations: { summary: text.repeat(10) },
      })),
    );
    const isOurs = ({ title }: Message): boolean => title.includes(alertname);
    const messages = await messagesOf(`${protectedUrl}/password`, (all) => all.some(isOurs));
    expect(messages.find(isOurs)?.message).toMatch(/and \d+ more/);
  });

  it('does not decode RFC 2047 words in alert text', async () => {
    const alertname = '=?utf-8?q?Other?=';
    const runbook = 'https://runbooks.example/?q==?utf-8?q?=22?=';
    await post([
      { labels: { alertname, topic: 'encoded' }, annotations: { runbook_url: runbook } },
    ]);
    const [message] = await messagesOf(`${protectedUrl}/encoded`);
    const visible = [message?.title, message?.tags?.[0]].map((text) => text?.replace('\u200b', ''));
    expect(visible).toEqual([`[FIRING:1] ${alertname}`, alertname]);
    const urls = [message?.click, message?.actions?.[1]?.url];
    expect(urls.map((url = '') => decodeURIComponent(url))).toEqual([runbook, runbook]);
  });

  it('gets a message whose topic label contains a space', async () => {
    await post([{ labels: { alertname: 'Space', topic: 'data platform' } }]);
    expect(await messagesOf(`${protectedUrl}/data_platform`)).toHaveLength(1);
  });

  it('gets a proper message if the URL ends with the topic from topic_file', async () => {
    await post([{ labels: { alertname: 'File', severity: 'critical', topic: 'stored' } }]);
    expect(await messagesOf(`${protectedUrl}/stored`)).toMatchObject([{ priority: 5 }]);
  });

  it('publishes to another topic in the URL, which a receiver test reports', async () => {
    const { text } = await postJson(`${tocsin.url}/api/ext/v1/receivers/misplaced/test`, {});
    expect(text).toContain('invalid url');
  });

  it('rejects missing credentials, which a receiver test reports', async () => {
    const { text } = await postJson(`${tocsin.url}/api/ext/v1/receivers/anonymous/test`, {});
    expect(text).toMatch(/403.*forbidden/);
  });

  it('gets every group of a storm despite its rate limit, in digests', async () => {
    const names = Array.from({ length: 60 }, (_, i) => `Storm${i}End`);
    await post(
      names.map((alertname) => ({ labels: { alertname, topic: 'storm', severity: 'warning' } })),
    );
    const messages = await messagesOf(`${limitedUrl}/storm`, (all) => {
      const text = JSON.stringify(all);
      return names.every((name) => text.includes(name));
    });
    expect(messages.find(({ title }) => title.includes('alert groups'))).toMatchObject({
      priority: 4,
      actions: [{ label: 'Acknowledge' }],
    });
  });
});
