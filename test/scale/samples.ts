// Objects for an operation to act on. Each call creates or selects a new one, so that the order of operations does not matter.
import { randomUUID } from 'node:crypto';
import { DAY_MS } from '../../src/base/duration.ts';
import { after, silenceOf } from './company.ts';
import { EXT, type Installation } from './installation.ts';

const TEAMS_WITH_SCHEDULES = 20;

export class Samples {
  readonly at: Installation;
  #teams = 0;
  #days = 0;

  constructor(installation: Installation) {
    this.at = installation;
  }

  /** The matchers of a critical group that escalates, and that no other sample has acknowledged. */
  incident(): readonly string[] {
    return ['alertname=Alert0', `team=t${++this.#teams % TEAMS_WITH_SCHEDULES}`];
  }

  async fingerprints(matchers = this.incident()): Promise<string[]> {
    const query = new URLSearchParams(matchers.map((each) => ['filter', each]));
    const alerts = await this.at.request<{ fingerprint: string }[]>(
      'GET',
      `/api/v2/alerts?${query.toString()}`,
    );
    return alerts.map(({ fingerprint }) => fingerprint);
  }

  async fingerprint(matchers = ['alertname=Alert0', 'team=t0']): Promise<string> {
    return (await this.fingerprints(matchers))[0] ?? '';
  }

  async groupId(): Promise<string> {
    const path = `${EXT}/history?alertname=Alert0&limit=1`;
    const { flushes } = await this.at.request<{ flushes: { groupId: string }[] }>('GET', path);
    return flushes[0]?.groupId ?? '';
  }

  async silenceId(): Promise<string> {
    const created = await this.at.request<{ silenceID: string }>(
      'POST',
      '/api/v2/silences',
      silenceOf('sample'),
    );
    return created.silenceID;
  }

  async acknowledgement(): Promise<{ readonly id: string; readonly alerts: readonly string[] }> {
    const alerts = await this.fingerprints();
    const body = { alerts, by: 'ada' };
    const { id } = await this.at.request<{ id: string }>('POST', `${EXT}/acknowledgements`, body);
    return { id, alerts };
  }

  /** A day that no other sample changes. */
  period(): { readonly startsAt: string; readonly endsAt: string } {
    const days = (this.#days += 2);
    return { startsAt: after(days * DAY_MS), endsAt: after((days + 1) * DAY_MS) };
  }

  /** Of the schedule `t1`. */
  override(): object {
    return { member: 'p1-3', ...this.period(), createdBy: 'ada' };
  }

  async overrideId(): Promise<string> {
    const id = randomUUID();
    await this.at.request('PUT', `${EXT}/schedules/t1/overrides/${id}`, this.override());
    return id;
  }

  /** The next shifts of two members of a schedule that no other sample changes. */
  async swap(schedule: string): Promise<object> {
    const query = `from=${after(DAY_MS)}&to=${after(5 * DAY_MS)}`;
    const { shifts } = await this.at.request<{
      shifts: { member: string; startsAt: string; endsAt: string }[];
    }>('GET', `${EXT}/schedules/${schedule}/shifts?${query}`);
    const [first, second] = [...new Map(shifts.map((each) => [each.member, each])).values()].map(
      ({ member, startsAt, endsAt }) => ({ member, startsAt, endsAt }),
    );
    return { first, second, createdBy: 'ada' };
  }
}

/** The body of a Grafana webhook. */
export function grafanaMessage(): object {
  const alert = { status: 'firing', labels: { alertname: 'Grafana' }, startsAt: after(0) };
  return { status: 'firing', alerts: [alert] };
}

/** Prepares an operation, and returns the part to measure. */
export type Preparation = (samples: Samples) => Promise<() => Promise<unknown>>;
