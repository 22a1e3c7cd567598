import { readFileSync } from 'node:fs';
import type { Caller } from '../../api/access/caller.ts';
import { AnswersService } from '../../api/ack/answers.service.ts';
import { parseQueryString } from '../../api/http/query-string.ts';
import type { Clock } from '../../base/clock.ts';
import { DAY_MS, MINUTE_MS } from '../../base/duration.ts';
import { Secret } from '../../base/secret.ts';
import { stub } from '../../base/testing/stub.ts';
import { TRANSPORTS } from '../../cluster/link/testing/test-network.ts';
import { ConfigReloader } from '../../config/reloader.ts';
import { TimelineService } from '../../explain/timeline/timeline.service.ts';
import type { Timeline } from '../../contract/timeline.ts';
import { memoryHistory } from '../../history/memory-history.ts';
import { AckLinks } from '../../on-call/acknowledgements/links.ts';
import type { PostForm } from '../../receivers/calls/testing/mock-call.ts';
import type { MemoryDisk } from '../../state/testing/memory-store.ts';
import type { Files } from './engine.ts';
import { MockTwilio } from './mock-twilio.ts';
import { type ClusterReplica, TestCluster } from './test-cluster.ts';

export const ALICE = '+15555550101';
export const BOB = '+15555550102';

const PROVIDER = stub<Caller>({ identity: undefined, address: undefined, author: (name) => name });
const exampleFile = (name: string): string => readFileSync(`config/on-call/${name}`, 'utf8');

interface TeamOptions {
  readonly transport?: (typeof TRANSPORTS)[number];
  readonly replicas?: readonly string[];
  /** Applies the example's `keep_firing`. By default, alerts resolve when a spec resolves them. */
  readonly keepsFiring?: boolean;
  /** Changes the text of the extensions file. */
  readonly edit?: (extensions: string) => string;
  readonly editMain?: (main: string) => string;
}

/** The configuration of config/on-call, with the real call recipe and a mock of Twilio. alice is on call, and bob is her backup. */
export class ExampleTeam {
  readonly cluster: TestCluster;
  readonly twilio: MockTwilio;
  readonly replicas = new Map<string, ClusterReplica>();
  /** Each reload reads them again. */
  readonly #files: Files;
  #requests = 0;

  private constructor(cluster: TestCluster, files: Files) {
    this.cluster = cluster;
    this.#files = files;
    const after: Clock['after'] = (delayMs, run) => cluster.network.clock.after(delayMs, run);
    this.twilio = new MockTwilio({ now: () => cluster.nowMs, after }, this.post);
  }

  static async start({
    transport = TRANSPORTS[0],
    replicas = ['a', 'b', 'c'],
    keepsFiring = false,
    edit = (text) => text,
    editMain = (text) => text,
  }: TeamOptions = {}): Promise<ExampleTeam> {
    const main = editMain(exampleFile('alertmanager.yml'));
    const example = exampleFile('extensions.yml');
    const extensions = edit(keepsFiring ? example : example.replace(/^keep_firing:.*\n/m, ''));
    const files = { main, extensions };
    const team = new ExampleTeam(new TestCluster(transport, files), files);
    // 520 weeks after the start of the rotation.
    team.cluster.skip(Date.parse('2035-12-25T12:00:00Z') - team.cluster.nowMs);
    for (const name of replicas) await team.startReplica(name);
    await team.cluster.advance(MINUTE_MS);
    return team;
  }

  async startReplica(name: string, disk?: MemoryDisk): Promise<void> {
    const clock = { now: () => this.cluster.nowMs, monotonic: () => this.cluster.nowMs };
    const options = { httpSender: this.twilio, history: memoryHistory(clock) };
    const replica = await this.cluster.start(name, { ...options, ...(disk && { disk }) });
    replica.parts.app.get(AckLinks).replace([new Secret('key')]);
    this.replicas.set(name, replica);
  }

  /** Like a load balancer, sends each request to another replica. */
  post: PostForm = (url, body) => {
    const { pathname, search } = new URL(url);
    const token = pathname.slice('/ack/'.length);
    const request = { token, query: parseQueryString(search.slice(1)), body };
    return this.replica(++this.#requests).parts.app.get(AnswersService).reply(request, PROVIDER);
  };

  replica(index: number): ClusterReplica {
    const replica = [...this.replicas.values()].at(index % this.replicas.size);
    if (replica === undefined) throw new Error('no replica is running');
    return replica;
  }

  /** Applies `edit` to both files, and reloads every replica. */
  async reload(edit: (text: string) => string): Promise<void> {
    const { main, extensions } = this.#files;
    Object.assign(this.#files, { main: edit(main), extensions: edit(extensions) });
    for (const { parts } of this.replicas.values()) {
      await this.cluster.network.clock.complete(parts.app.get(ConfigReloader).reload());
      parts.app.get(AckLinks).replace([new Secret('key')]);
    }
  }

  async kill(name: string): Promise<void> {
    await Promise.all([this.replicas.get(name)?.kill(), this.cluster.advance(0)]);
    this.replicas.delete(name);
  }

  /** Starts an incident, which is paged after the example's `group_wait` of 30 seconds. */
  fire(alertname: string, team = 'platform'): void {
    const { nowMs } = this.cluster;
    const labels = { alertname, team, severity: 'critical' };
    for (const replica of this.replicas.values())
      replica.post({ labels, annotations: {}, startsAtMs: nowMs, endsAtMs: nowMs + DAY_MS });
  }

  /** Advances until the provider has accepted this many calls in total. */
  async untilCall(count: number): Promise<void> {
    for (let seconds = 0; this.twilio.calls.length < count; seconds++) {
      if (seconds === 900) throw new Error(`expected ${count} calls, got ${this.calls.join()}`);
      await this.cluster.advance(1000);
    }
  }

  /** Such as `45s bob completed`, timed from the first call. */
  get calls(): readonly string[] {
    const { calls } = this.twilio;
    return calls.map(({ to, atMs, status }) => {
      const name = { [ALICE]: 'alice', [BOB]: 'bob' }[to] ?? to;
      return `${Math.round((atMs - (calls[0]?.atMs ?? 0)) / 1000)}s ${name} ${status}`;
    });
  }

  /** From the last replica, which places no calls. */
  async timeline(alertname: string): Promise<Timeline | undefined> {
    const { firing, parts } = this.replica(-1);
    const alert = firing.find(({ labels }) => labels.get('alertname') === alertname);
    return alert && this.settle(parts.app.get(TimelineService).timeline(alert.labels));
  }

  async settle<T>(work: Promise<T>): Promise<T> {
    await this.cluster.advance(1000);
    return work;
  }
}
