// Runs one scenario of dns.spec.ts inside its namespaces, and reports what happened. The argument is a `Scenario` as JSON.
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startSmtpServer } from '../../src/receivers/testing/smtp-server.ts';
import {
  startDeadNameserver,
  startDnsmasq,
  startNonRecursiveNameserver,
} from '../support/dnsmasq.ts';
import { eventually } from '../support/eventually.ts';
import { postJson } from '../support/http.ts';
import { mountResolverFiles, reportResult } from '../support/namespaces.ts';
import { ChildProgram, type ProcessExit, untilReady } from '../support/process.ts';
import { subjectProgram } from '../support/servers.ts';
import { WebhookSink } from '../support/webhook-sink.ts';

/** dnsmasq listens on 127.0.0.53. The nameserver on 127.0.0.54 never responds, and that on 127.0.0.55 does not recurse. */
export interface Scenario {
  readonly resolvConf: string;
  readonly hosts?: string;
  readonly dnsmasq?: readonly string[];
  /** Each entry is a receiver, named `webhook:HOST` or `email:HOST`. */
  readonly receivers?: readonly string[];
  /** Additional top-level keys of the configuration file. */
  readonly config?: string;
  readonly flags?: readonly string[];
  readonly steps: readonly Step[];
}

export type Step =
  | { readonly kind: 'fire'; readonly receivers: readonly string[] }
  | { readonly kind: 'awaitDeliveries'; readonly count: number }
  /** Waits until the dead nameserver has a query for a name with this label. */
  | { readonly kind: 'awaitQuery'; readonly label: string }
  | { readonly kind: 'awaitLog'; readonly text: string }
  /** Sends SIGTERM, and waits for the exit. */
  | { readonly kind: 'terminate' };

export interface Outcome {
  /** The receiver of each notification, sorted. */
  readonly delivered: readonly string[];
  readonly log: string;
  readonly dnsmasqLog: string;
  readonly deadQueries: number;
  readonly exit: ProcessExit;
}

/** Half the longest timeout of resolv.conf, so that no step can succeed by waiting for that timeout. */
const STEP_LIMIT_MS = 15_000;
/** The documented time for a shutdown, of which notifications in flight may take 20 seconds. */
const SHUTDOWN_LIMIT_MS = 30_000;
const STARTUP_LIMIT_MS = 45_000;
const ADDRESS = '127.0.0.1:9093';

function configuration(scenario: Scenario, webhookPort: string, smtpPort: number): string {
  const { receivers = [], config = '' } = scenario;
  const definition = (name: string): object => {
    const [channel, host] = name.split(':');
    const email = { smarthost: `${host}:${smtpPort}`, headers: { Subject: name } };
    return channel === 'email'
      ? { name, email_configs: [{ ...email, to: 'oncall@example.test' }] }
      : { name, webhook_configs: [{ url: `http://${host}:${webhookPort}/${name}` }] };
  };
  const routes = receivers.map((name) => ({ receiver: name, matchers: [`alertname="${name}"`] }));
  return `
global: { smtp_from: alerts@example.test, smtp_require_tls: false }
route: { receiver: none, group_wait: 0s, routes: ${JSON.stringify(routes)} }
receivers: ${JSON.stringify([{ name: 'none' }, ...receivers.map(definition)])}
${config}
`;
}

await reportResult(async (): Promise<Outcome> => {
  const scenario = JSON.parse(process.argv[2] ?? '') as Scenario;
  const { flags = ['--cluster.listen-address='] } = scenario;
  mountResolverFiles(scenario.resolvConf, scenario.hosts);
  const dnsmasq = await startDnsmasq('127.0.0.53', scenario.dnsmasq ?? []);
  const deadNameserver = await startDeadNameserver('127.0.0.54');
  await startNonRecursiveNameserver('127.0.0.55');
  const sink = await WebhookSink.start();
  const smtp = await startSmtpServer({ tls: 'none' });
  const delivered = (): string[] => [
    ...sink.deliveries.map(({ path }) => path.slice(1)),
    ...smtp.mails.map(({ data }) => /^Subject: (\S+)/m.exec(data)?.[1] ?? data),
  ];

  using directory = mkdtempDisposableSync(join(tmpdir(), 'tocsin-dns-'));
  const config = configuration(scenario, new URL(sink.url()).port, smtp.port);
  writeFileSync(join(directory.path, 'alertmanager.yml'), config);
  const program = subjectProgram();
  const server = new ChildProgram({
    ...program,
    args: [...program.args, '--storage.path=data', `--web.listen-address=${ADDRESS}`, ...flags],
    cwd: directory.path,
  });

  async function perform(step: Step): Promise<unknown> {
    const until = (check: () => boolean): Promise<void> =>
      eventually(check, JSON.stringify(step), STEP_LIMIT_MS);
    switch (step.kind) {
      case 'fire': {
        await untilReady(server, `http://${ADDRESS}/-/ready`, STARTUP_LIMIT_MS);
        const alerts = step.receivers.map((alertname) => ({ labels: { alertname } }));
        return postJson(`http://${ADDRESS}/api/v2/alerts`, alerts);
      }
      case 'awaitDeliveries':
        return until(() => delivered().length >= step.count);
      case 'awaitQuery':
        return until(() => deadNameserver.queries(step.label) > 0);
      case 'awaitLog':
        return until(() => server.output.includes(step.text));
      case 'terminate':
        server.signal('SIGTERM');
        return eventually(() => !server.running, 'the exit after SIGTERM', SHUTDOWN_LIMIT_MS);
    }
  }

  try {
    await eventually(() => server.output !== '', 'the first log line', STARTUP_LIMIT_MS);
    for (const step of scenario.steps) await perform(step);
  } catch (cause) {
    throw new Error(`${delivered().length} notifications arrived\n${server.output}`, { cause });
  } finally {
    server.signal('SIGKILL');
    await server.exited;
  }
  return {
    exit: await server.exited,
    delivered: delivered().sort(),
    log: server.output,
    dnsmasqLog: dnsmasq.output,
    deadQueries: deadNameserver.queries(),
  };
});
