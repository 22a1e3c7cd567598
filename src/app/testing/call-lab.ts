import type { Caller } from '../../api/access/caller.ts';
import { AnswersService } from '../../api/ack/answers.service.ts';
import { parseQueryString } from '../../api/http/query-string.ts';
import { DAY_MS, MINUTE_MS } from '../../base/duration.ts';
import { Secret } from '../../base/secret.ts';
import { stub } from '../../base/testing/stub.ts';
import type { TRANSPORTS } from '../../cluster/link/testing/test-network.ts';
import { ActiveConfig } from '../../config/active-config.ts';
import { ConfigReloader } from '../../config/reloader.ts';
import { Acknowledgements } from '../../on-call/acknowledgements/acknowledgements.ts';
import { AnswerLinks } from '../../on-call/acknowledgements/answer-links.ts';
import { AckLinks } from '../../on-call/acknowledgements/links.ts';
import type { Notifier } from '../../notify/notifier.ts';
import { callDataOf } from '../../receivers/calls/call.ts';
import { MockCall, type PostForm } from '../../receivers/calls/testing/mock-call.ts';
import { type ClusterReplica, TestCluster } from './test-cluster.ts';

const REPLICAS = ['a', 'b', 'c'] as const;
type ReplicaName = (typeof REPLICAS)[number];

const mainOf = ({ groupInterval = '1m' }: CallLabOptions): string => `
route: { receiver: ops, group_by: [alertname], group_wait: 0s, group_interval: ${groupInterval} }
receivers: [{ name: ops, webhook_configs: [{ url: http://ops }] }]
inhibit_rules: [{ source_matchers: [instance=switch], target_matchers: [instance=behind-switch] }]`;

const extensionsOf = ({ language = 'en', notices = '[]' }: CallLabOptions): string => `
acknowledge: { link_key_file: link.key }
page: { language: ${language} }
people: [{ name: alice }, { name: bob }, { name: 小明 }]
contact_methods:
  - name: call
    http_configs:
      - { url: http://phone, send_resolved: false, min_interval: 40s, form: { To: '\${person.name}', Twiml: '{{ .TwiML }}' } }
schedules:
  - name: ops
    location: UTC
    page_labels: { severity: critical }
    rotations: [{ start: '2036-01-07T00:00', every: 1d, members: [alice, bob, 小明] }]
    notices: ${notices}
receivers:
  - name: ops
    escalation: { schedule: ops, steps: [{ by: call }, { after: 3m, by: call, to: backup }] }`;

const PROVIDER = stub<Caller>({ identity: undefined, address: undefined, author: (name) => name });

interface CallLabOptions {
  readonly groupInterval?: string;
  readonly language?: 'en' | 'zh';
  /** In YAML. */
  readonly notices?: string;
}

/** Three replicas that call alice, and her backup bob after 3 minutes. The shift passes to bob after 9 minutes. */
export class CallLab {
  readonly cluster: TestCluster;
  readonly calls: { readonly to: string; readonly twiml: string }[] = [];
  /** The provider places calls, but its responses do not arrive. */
  losesResponses = false;
  readonly #replicas = new Map<ReplicaName, ClusterReplica>();

  /** Each reload reads them again. */
  readonly #files: { main: string };

  private constructor(cluster: TestCluster, files: { main: string }) {
    this.cluster = cluster;
    this.#files = files;
  }

  static async start(
    transport: (typeof TRANSPORTS)[number],
    options: CallLabOptions = {},
  ): Promise<CallLab> {
    const files = { main: mainOf(options), extensions: extensionsOf(options) };
    const cluster = new TestCluster(transport, files);
    cluster.skip(Date.parse('2036-01-07T23:50:00Z') - cluster.nowMs);
    const lab = new CallLab(cluster, files);
    for (const name of REPLICAS) {
      const notifierOf = (receiver: string): Notifier => lab.#notifier(name, receiver);
      lab.#replicas.set(name, await cluster.start(name, { notifierOf }));
    }
    lab.useKeys('first');
    await cluster.advance(MINUTE_MS);
    return lab;
  }

  replica(name: ReplicaName): ClusterReplica {
    const replica = this.#replicas.get(name);
    if (replica === undefined) throw new Error(`replica ${name} has not started`);
    return replica;
  }

  async reload(editMain: (text: string) => string): Promise<void> {
    this.#files.main = editMain(this.#files.main);
    const reloads = this.#replicas
      .values()
      .map(({ parts }) => parts.app.get(ConfigReloader).reload());
    await this.cluster.network.clock.complete(Promise.all(reloads));
    this.useKeys('first');
  }

  useKeys(...keys: readonly string[]): void {
    for (const { parts } of this.#replicas.values())
      parts.app.get(AckLinks).replace(keys.map((key) => new Secret(key)));
  }

  /** Posts alerts such as `DiskFull/db-1` to all replicas, and advances 5 seconds. A lifetime of 0 resolves them. */
  async post(alerts: readonly string[], lifetimeMs = DAY_MS): Promise<void> {
    const { nowMs } = this.cluster;
    for (const replica of this.#replicas.values())
      for (const [alertname = '', instance = ''] of alerts.map((each) => each.split('/'))) {
        const labels = { alertname, instance, severity: 'critical' };
        replica.post({ labels, annotations: {}, startsAtMs: nowMs, endsAtMs: nowMs + lifetimeMs });
      }
    await this.cluster.advance(5000);
  }

  /** Picks up a call. Doing so again replays its URL. */
  answer(index = 0): MockCall {
    return new MockCall(this.calls.at(index)?.twiml ?? '');
  }

  /** Replica `a` places the calls, so requests go to another one by default. Each advances 3 seconds. */
  via(name: ReplicaName = 'c'): PostForm {
    return async (url, body) => {
      const { pathname, search } = new URL(url);
      const press = {
        token: pathname.slice('/ack/'.length),
        query: parseQueryString(search.slice(1)),
        body,
      };
      const reply = this.replica(name).parts.app.get(AnswersService).reply(press, PROVIDER);
      await this.cluster.advance(3000);
      return reply;
    };
  }

  pressOne(index = 0, replica?: ReplicaName): Promise<string> {
    return this.answer(index).press('1', this.via(replica));
  }

  /** The owner of each acknowledged alert by its instance, on a replica that neither called nor received the press. */
  get owners(): Readonly<Record<string, string>> {
    const { firing, parts } = this.replica('b');
    const entries = firing.flatMap((alert) => {
      const by = parts.app.get(Acknowledgements).of(alert, this.cluster.nowMs)?.by;
      return by === undefined ? [] : [[alert.labels.get('instance'), by] as const];
    });
    return Object.fromEntries(entries);
  }

  #notifier(replica: ReplicaName, to: string): Notifier {
    return {
      destinationOf: () => ({
        key: to,
        readBy: 'people',
        rateLimit: { burst: 1, everyMs: 40_000 },
      }),
      notify: (notification) => {
        const { app } = this.replica(replica).parts;
        const language = app.get(ActiveConfig).current.extensions?.page?.language ?? 'en';
        const options = { maxLength: 300, acceptsKeyPress: true };
        const data = callDataOf(notification, options, { language, links: app.get(AnswerLinks) });
        this.calls.push({ to, twiml: data.TwiML });
        return Promise.resolve(
          this.losesResponses
            ? {
                kind: 'failed',
                retry: true,
                reason: 'other',
                message: 'timeout',
                isOutcomeUnknown: true,
              }
            : { kind: 'sent' },
        );
      },
    };
  }
}
