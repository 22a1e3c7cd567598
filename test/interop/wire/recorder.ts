import { startSmtpServer } from '../../../src/receivers/testing/smtp-server.ts';
import { startProxy } from '../../../src/receivers/testing/test-proxy.ts';
import {
  type Responder,
  startServer as startHttpServer,
} from '../../../src/receivers/testing/test-server.ts';
import { eventually } from '../../support/eventually.ts';
import { httpRequest, postJson } from '../../support/http.ts';
import { type Server, type ServerProgram, startServer } from '../../support/servers.ts';
import { WAIT_MS } from '../replica.ts';
import { EMAIL_DEFAULTS, type EmailCase, type WebhookCase, type WireCase } from './cases.ts';
import {
  connectTranscript,
  httpTranscript,
  smtpTranscript,
  type Transcript,
} from './transcript.ts';

/** Only one, because a flush between two alerts of a batch would split the notification. */
const ALERT = {
  labels: { alertname: 'DiskFull', instance: 'db-1:9100' },
  annotations: {
    summary: '磁盘空间不足 🔥 <b>"90%" & more</b>',
    description: `Größe \n.\n${'word '.repeat(40)}`,
  },
  startsAt: '2026-01-02T03:04:05.678Z',
  generatorURL: 'http://prometheus.test/graph?g0.expr=up+%3D%3D+0&g0.tab=1',
};
const ENDS_AT = '2026-01-02T04:00:00Z';

/** The loopback servers of one case. Both programs use the same ones, so that their configurations are equal. */
export interface Endpoint extends AsyncDisposable {
  /** The receiver's keys, except its name. */
  readonly receiver: object;
  isIdle(): boolean;
  /** Everything received since the last call. */
  take(): readonly Transcript[];
}

export function startEndpoint(each: WireCase): Promise<Endpoint> {
  return each.kind === 'email' ? startMailbox(each) : startWebhook(each);
}

async function startMailbox({ config, server: options }: EmailCase): Promise<Endpoint> {
  const announces = ['PIPELINING', 'SIZE 10240000', '8BITMIME', 'SMTPUTF8'];
  const server = await startSmtpServer({ announces, ...options });
  const smarthost = `localhost:${server.port}`;
  const unread = unreadOf(server.conversations);
  return {
    receiver: { email_configs: [{ ...EMAIL_DEFAULTS, smarthost, send_resolved: true, ...config }] },
    isIdle: () => server.conversations.every(({ socket }) => socket.closed),
    take: () => unread().map(smtpTranscript),
    [Symbol.asyncDispose]: () => server.close(),
  };
}

async function startWebhook({ config, protocol = 'HTTP/2' }: WebhookCase): Promise<Endpoint> {
  const server = await startHttpServer({ protocol, respond });
  const proxy = await startProxy();
  const [requests, tunnels] = [unreadOf(server.received), unreadOf(proxy.requests)];
  return {
    receiver: { webhook_configs: [config(server.origin, `http://127.0.0.1:${proxy.port}`)] },
    isIdle: () => true,
    // A client may open a second connection if the first is slow.
    take: () => [
      ...tunnels().slice(0, 1).map(connectTranscript),
      ...requests().map(httpTranscript),
    ],
    [Symbol.asyncDispose]: async () => {
      await Promise.all([server.close(), proxy.close()]);
    },
  };
}

const respond: Responder = ({ url }, response) => {
  const [, status, path] = /^\/redirect\/(\d+)(.*)/.exec(url) ?? [];
  if (path === undefined) {
    response.writeHead(200, { 'content-type': 'application/json' }).end('{"access_token":"token"}');
    return;
  }
  // Unescaped UTF-8, as nginx sends it.
  const location = Buffer.from(decodeURI(path)).toString('latin1');
  response.writeHead(Number(status), { location }).end();
};

function unreadOf<T>(growing: readonly T[]): () => readonly T[] {
  let read = 0;
  return () => growing.slice(read, (read = growing.length));
}

/** Sends one firing and one resolved notification to each endpoint, and returns the transcripts by endpoint. */
export async function record(
  program: ServerProgram,
  endpoints: readonly Endpoint[],
): Promise<readonly (readonly Transcript[])[]> {
  const receivers = endpoints.map(({ receiver }, i) => ({ name: `case-${i}`, ...receiver }));
  const routes = receivers.map(({ name }) => ({ receiver: name, continue: true }));
  const timing = { group_wait: '1s', group_interval: '1s' };
  const route = { receiver: 'case-0', group_by: ['alertname'], ...timing, routes };
  const server = await startServer({
    program,
    config: JSON.stringify({ route, receivers }),
    flags: ['--web.external-url=https://alerts.example.org'],
    env: { TZ: 'America/St_Johns' },
  });
  try {
    for (const [round, endsAt] of [undefined, ENDS_AT].entries()) {
      await postJson(`${server.url}/api/v2/alerts`, [{ ...ALERT, endsAt }]);
      const isDone = async (): Promise<boolean> =>
        (await attemptsOf(server)) >= (round + 1) * endpoints.length &&
        endpoints.every((each) => each.isIdle());
      await eventually(isDone, `the notifications of ${program.name}`, WAIT_MS);
    }
    return endpoints.map((each) => each.take());
  } finally {
    await server.stop();
  }
}

async function attemptsOf({ url }: Server): Promise<number> {
  const { text } = await httpRequest(`${url}/metrics`);
  const samples = text.matchAll(/^alertmanager_notification_requests_total\S* (\d+)/gm);
  return [...samples].reduce((sum, [, count]) => sum + Number(count), 0);
}
