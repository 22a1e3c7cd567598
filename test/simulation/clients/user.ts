import { escalationIntegrations } from '../configuration.ts';
import { EPOCH_MS } from '../engine/machine-clock.ts';
import { SeededRandom } from '../engine/seeded-random.ts';
import type {
  AcknowledgementRequest,
  ClientRequest,
  Silence,
  SilenceRequest,
} from '../observations.ts';
import { INCIDENT_ALERT_NAME } from '../plan/incidents.ts';
import type { AcknowledgementSpec, Answer, Plan, SilenceSpec } from '../plan/plan.ts';
import type { Testbed } from '../testbed.ts';
import { acknowledge, expireSilence, putSilence, withdraw } from './api.ts';
import { type Handler, LoadBalancer } from './load-balancer.ts';

const EXTENSION_MS = 20_000;

/** The person on call, who acknowledges and silences alerts. Records every request and its response. */
export class User {
  readonly acknowledgements: AcknowledgementRequest[] = [];
  readonly silences: Silence[] = [];
  readonly #plan: Plan;
  readonly #testbed: Testbed;
  readonly #balancer: LoadBalancer;

  constructor(plan: Plan, testbed: Testbed) {
    this.#plan = plan;
    this.#testbed = testbed;
    this.#balancer = new LoadBalancer(testbed);
  }

  start(): void {
    const { schedule } = this.#testbed;
    for (const spec of this.#plan.acknowledgements)
      schedule.at(
        spec.atMs,
        () => void this.#acknowledge(this.#alertsOf(spec), spec.withdrawsAfterMs),
      );
    for (const answer of this.#plan.answers) void this.#answer(answer);
    for (const spec of this.#plan.silences)
      schedule.at(spec.during[0], () => void this.#silence(spec));
  }

  /** Without an ID, the firing alerts of one group's latest notification, as its link selects them. */
  #alertsOf({ id, atMs }: AcknowledgementSpec): readonly string[] {
    if (id !== undefined) return [id];
    const pages = this.#testbed.pager.attempts.filter(
      ({ integration, deliveredMs }) => integration === 'team/0' && deliveredMs !== undefined,
    );
    const latest = new Map(pages.map(({ groupKey, firing }) => [groupKey, firing]));
    const groups = [...latest.values()].filter((firing) => firing.length > 0);
    return groups.length === 0 ? [] : new SeededRandom(atMs).pick(groups);
  }

  /** Acknowledges the alerts that a call lists, as a key press does. */
  async #answer({ cluster, level, delayMs }: Answer): Promise<void> {
    const { pager, schedule } = this.#testbed;
    const call = await pager.next(
      'delivery',
      ({ integration, firing }) =>
        integration === escalationIntegrations(this.#plan)[level] &&
        firing.some((id) => id.startsWith(`${INCIDENT_ALERT_NAME}/${cluster}/`)),
      this.#plan.endMs / 2,
    );
    if (call === undefined) return;
    await schedule.sleep(delayMs);
    await this.#acknowledge(call.firing);
  }

  async #acknowledge(ids: readonly string[], withdrawsAfterMs?: number): Promise<void> {
    if (ids.length === 0) return;
    const forMs = this.#plan.settings.acknowledgeForMs ?? 0;
    const shownAtMs = EPOCH_MS + this.#testbed.schedule.nowMs;
    let request: AcknowledgementRequest | undefined;
    const response = await this.#request(
      `acknowledges [${ids.join(' ')}]`,
      (sent) => {
        this.acknowledgements.push((request = { ...sent, ids }));
        return request;
      },
      (process) => acknowledge(process, { ids, shownAtMs, forMs }),
    );
    if (request === undefined || response === undefined) return;
    const { id, acknowledged } = response.body;
    const accepted = Object.assign(request, { acknowledged });
    if (id === undefined || withdrawsAfterMs === undefined) return;
    await this.#testbed.schedule.sleep(withdrawsAfterMs);
    await this.#request(
      `unacknowledges [${acknowledged.join(' ')}]`,
      (sent) => (accepted.withdrawal = sent),
      (process) => withdraw(process, id),
    );
  }

  async #silence({ group, during: [, endMs], edits = [] }: SilenceSpec): Promise<void> {
    const silence: Silence = { group, requests: [] };
    this.silences.push(silence);
    const send = <T>(kind: SilenceRequest['kind'], endsAtMs: number, handle: Handler<T>) =>
      this.#request(
        `${kind}s a silence of ${group}, ${silence.requests.length + 1}`,
        (sent) => {
          const request = { ...sent, kind, endsAtMs };
          silence.requests.push(request);
          return request;
        },
        handle,
      );
    const created = await send('create', endMs, (process) =>
      putSilence(process, { group, endsAtMs: endMs }),
    );
    if (created === undefined) return;
    const { schedule } = this.#testbed;
    const id = created.body;
    for (const [i, { kind, atMs }] of edits.entries()) {
      const endsAtMs = kind === 'expire' ? atMs : endMs + (i + 1) * EXTENSION_MS;
      const edit: Handler<unknown> = (process) =>
        kind === 'expire'
          ? expireSilence(process, id)
          : putSilence(process, { id, group, endsAtMs });
      schedule.at(atMs, () => void send(kind, endsAtMs, edit));
    }
  }

  /** `record` stores the request before it is sent. */
  async #request<T>(
    action: string,
    record: (sent: ClientRequest) => ClientRequest,
    handle: Handler<T>,
  ): Promise<{ readonly body: T } | undefined> {
    const replica = this.#balancer.pick(action);
    if (replica === undefined) return undefined;
    const response = await this.#balancer.send(
      replica,
      [record(this.#balancer.requestTo(replica))],
      handle,
    );
    const result = response === undefined ? 'no response' : JSON.stringify(response.body);
    this.#testbed.timeline.add('user', action, `at ${replica.name}: ${result}`);
    return response;
  }
}
