import { setTimeout as wait } from 'node:timers/promises';
import { postJson } from '../support/http.ts';
import type { Delivery, WebhookAlert } from '../support/webhook-sink.ts';

export const INCIDENT_FIGURES = {
  pages: 'Pages and resolutions that incidents required',
  lostPages: 'Of these, lost',
  extraPages: 'Pages and resolutions beyond these',
  latestPageSeconds: 'Longest time that one was overdue (s)',
} as const;

/** The person of each escalation step. */
const PEOPLE = ['alice', 'bob', 'carol'] as const;
const STEP_MS = 50_000;
/** Ends before the second step would have been due. */
const ACKNOWLEDGED_MS = 30_000;
const GROUP_WAIT_MS = 5000;
const GROUP_INTERVAL_MS = 10_000;
/** A later page counts as lost. Covers a restart, and the last replica's wait of twice `--cluster.peer-timeout`. */
const OVERDUE_LIMIT_MS = 60_000;
const OPEN_EVERY_MS = 2000;
const ATTEMPTS = 30;
const RETRY_MS = 500;

export const INCIDENT_RECEIVER = 'ops';

export const INCIDENT_ROUTE = `{ matchers: [alertname=Incident], receiver: ${INCIDENT_RECEIVER}, group_by: [incident], group_wait: ${GROUP_WAIT_MS}ms, group_interval: ${GROUP_INTERVAL_MS}ms }`;

/** Pages go to `sinkUrl`, followed by the person's name. */
export function incidentExtensions(sinkUrl: string): string {
  const [first, ...others] = PEOPLE;
  const later = others.map((to) => ({ after: `${STEP_MS}ms`, by: 'push', to }));
  return `
people: ${JSON.stringify(PEOPLE.map((name) => ({ name })))}
contact_methods: [{ name: push, webhook_configs: [{ url: '${sinkUrl}\${person.name}' }] }]
schedules:
  - { name: ops, location: UTC, rotations: [{ start: '2026-01-05T09:00', every: 1w, members: [${first}] }] }
receivers:
  - name: ${INCIDENT_RECEIVER}
    escalation: { schedule: ops, steps: ${JSON.stringify([{ by: 'push' }, ...later])} }
`;
}

type Status = WebhookAlert['status'];

/**
 * Opens incidents, and expects every page of their escalation and then their resolutions. Every third incident is
 * acknowledged for a while, and must page again. Each alert is posted once, so that no resend hides lost state.
 */
export class Incidents {
  /** A description of each lost page. */
  readonly lost: string[] = [];
  readonly #url: string;
  readonly #deliveries: Delivery[] = [];
  #required = 0;
  #latestMs = 0;

  constructor(url: string) {
    this.#url = url;
  }

  get figures(): Record<keyof typeof INCIDENT_FIGURES, number> {
    return {
      pages: this.#required,
      lostPages: this.lost.length,
      extraPages: this.#deliveries.length - (this.#required - this.lost.length),
      latestPageSeconds: this.#latestMs / 1000,
    };
  }

  received(delivery: Delivery): void {
    this.#deliveries.push(delivery);
  }

  /** Keeps opening incidents for `durationMs`, and resolves when the last one has ended. */
  async run(durationMs: number): Promise<void> {
    await Promise.all(
      Array.from({ length: durationMs / OPEN_EVERY_MS }, async (_, index) => {
        await wait(index * OPEN_EVERY_MS);
        await this.#play(String(index), index % 3 === 0);
      }),
    );
  }

  async #play(incident: string, isAcknowledged: boolean): Promise<void> {
    const labels = { alertname: 'Incident', incident, service: '结算服务' };
    await this.#post('/api/v2/alerts', [{ labels, endsAt: new Date(Date.now() + 3_600_000) }]);
    let [sinceMs, dueMs] = [0, Date.now() + GROUP_WAIT_MS];
    if (isAcknowledged) {
      const page = await this.#expect(incident, PEOPLE[0], 'firing', sinceMs, dueMs);
      const alerts = page?.payload.alerts.map(({ fingerprint }) => fingerprint);
      sinceMs = Date.now() + ACKNOWLEDGED_MS;
      if (alerts !== undefined)
        await this.#post('/api/ext/v1/acknowledgements', {
          alerts,
          by: PEOPLE[0],
          forMs: ACKNOWLEDGED_MS,
        });
      dueMs = Date.now() + ACKNOWLEDGED_MS;
    }
    for (const person of PEOPLE) {
      const page = await this.#expect(incident, person, 'firing', sinceMs, dueMs);
      dueMs = (page?.atMs ?? dueMs) + STEP_MS;
    }
    sinceMs = Date.now();
    await this.#post('/api/v2/alerts', [{ labels, endsAt: new Date() }]);
    dueMs = Date.now() + GROUP_INTERVAL_MS;
    for (const person of PEOPLE) await this.#expect(incident, person, 'resolved', sinceMs, dueMs);
  }

  /** Waits for a notification that arrives after `sinceMs`. Returns undefined if it is lost. */
  async #expect(
    incident: string,
    person: string,
    status: Status,
    sinceMs: number,
    dueMs: number,
  ): Promise<Delivery | undefined> {
    const isExpected = ({ atMs, path, payload }: Delivery): boolean =>
      atMs >= sinceMs &&
      path === `/${person}` &&
      payload.status === status &&
      payload.groupLabels['incident'] === incident;
    const isOver = (): boolean => Date.now() > dueMs + OVERDUE_LIMIT_MS;
    this.#required++;
    while (!this.#deliveries.some(isExpected) && !isOver()) await wait(RETRY_MS);
    const found = this.#deliveries.find(isExpected);
    if (found === undefined)
      this.lost.push(
        `incident ${incident}: ${status} to ${person}, due at ${new Date(dueMs).toISOString()}`,
      );
    else this.#latestMs = Math.max(this.#latestMs, found.atMs - dueMs);
    return found;
  }

  /** Retries, because the load balancer may choose a replica that is shutting down. */
  async #post(path: string, body: unknown): Promise<void> {
    let failure = '';
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      const { status, text } = await postJson(this.#url + path, body).catch((error: unknown) => ({
        status: 0,
        text: String(error),
      }));
      if (status >= 200 && status < 300) return;
      failure = `${status} ${text}`;
      await wait(RETRY_MS);
    }
    throw new Error(`POST ${path} failed ${ATTEMPTS} times: ${failure}`);
  }
}
