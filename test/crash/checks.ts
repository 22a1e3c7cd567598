import type { AlertHash } from '../../src/labels/alert-hash.ts';
import { Pairs } from '../../src/labels/pairs.ts';
import { decodeDelivery } from '../../src/notify/log/delivery-note.ts';
import type { LogRecord } from '../../src/state/records/records.ts';
import { getJson } from '../support/http.ts';
import type { Delivery, WebhookPayload } from '../support/webhook-sink.ts';
import type { Model } from './model.ts';

/** The longest wait of a group in the suite's configuration: its `group_interval`. */
export const LONGEST_WAIT_MS = 8000;

/** The `group_wait` of its slow groups. */
export const SLOW_WAIT_MS = 6000;

/** Tolerance for variation in delivery time. */
const PACE_TOLERANCE_MS = 1000;

/**
 * A send that completed this long before a crash must be recorded, and its group's timer persisted. The guarantee is
 * one second; the rest is slack for a busy machine.
 */
const RECORDED_MS = 2500;

/** A due flush is delivered within this time, even on a busy machine. */
const FLUSHED_MS = 2000;

interface SilenceJson {
  readonly id: string;
  readonly comment: string;
  readonly status: { readonly state: 'active' | 'pending' | 'expired' };
}

interface AlertJson {
  readonly labels: Readonly<Record<string, string>>;
  readonly status: { readonly silencedBy: readonly string[] };
}

/** Describes each silence that differs from what the server confirmed. */
export async function silenceFaults(url: string, model: Model): Promise<string[]> {
  const shown = (await getJson(`${url}/api/v2/silences`)) as readonly SilenceJson[];
  const byId = new Map(shown.map((silence) => [silence.id, silence]));
  const faults: string[] = [];
  for (const [id, known] of model.silences) {
    const silence = byId.get(id);
    if (silence === undefined) {
      faults.push(`silence ${id}, acknowledged, is lost`);
      continue;
    }
    const { comment, status } = silence;
    if (known.expiry === 'none' && status.state !== 'active')
      faults.push(`silence ${id} is ${status.state}, nobody expired it`);
    if (known.expiry === 'answered' && status.state !== 'expired')
      faults.push(`silence ${id}, acknowledged to be expired, is ${status.state}`);
    if (comment !== known.comment && comment !== known.doubtfulComment)
      faults.push(`silence ${id} says "${comment}" instead of "${known.comment}"`);
    // An unconfirmed update may or may not have been applied. Record which.
    known.comment = comment;
    known.doubtfulComment = undefined;
    if (known.expiry === 'asked') known.expiry = status.state === 'expired' ? 'answered' : 'none';
  }
  return faults;
}

/** Describes wrong alerts in the API, except those that a crash may legitimately have affected. */
export async function alertFaults(url: string, model: Model): Promise<string[]> {
  const shown = (await getJson(`${url}/api/v2/alerts`)) as readonly AlertJson[];
  const firing = new Set(
    shown.flatMap(({ labels }) => (labels['sender'] === undefined ? [] : nameOf(labels))),
  );
  return Array.from(model.alerts)
    .filter(([, { certain }]) => certain)
    .filter(([name, { last }]) => firing.has(name) !== (last === 'firing'))
    .map(([name, { last }]) => `alert "${name}" was last said to be ${last}, the server disagrees`);
}

/** The last notified state of each alert. A long run has too many deliveries to keep. */
export class Hearsay {
  readonly #notified = new Map<string, string>();

  hear(deliveries: readonly Delivery[]): void {
    for (const { payload } of deliveries)
      for (const { labels, status } of payload.alerts) this.#notified.set(nameOf(labels), status);
  }

  /** The alerts whose last notified state differs from their last posted state. */
  unnotified(model: Model): string[] {
    return Array.from(model.alerts)
      .filter(([, { certain }]) => certain)
      .filter(([name, { last }]) => this.lastOf(name) !== last)
      .map(
        ([name, { last }]) =>
          `"${name}" is ${last}, people were notified ${this.#notified.get(name)}`,
      );
  }

  /** An alert's last notified state. One that was never notified counts as resolved. */
  lastOf(name: string): string {
    return this.#notified.get(name) ?? 'resolved';
  }
}

/**
 * The alerts whose notification is overdue: a previous run accepted them more than a group's wait ago, and the server
 * has since been up long enough to flush. A group whose timer restarted with each process would never notify.
 */
export function overdue(model: Model, hearsay: Hearsay, killedAtMs: number): string[] {
  return Array.from(model.alerts)
    .filter(([, { certain, answeredAtMs }]) => certain && answeredAtMs !== undefined)
    .filter(([, { answeredAtMs = Infinity }]) => {
      const dueAtMs = Math.max(answeredAtMs + LONGEST_WAIT_MS, model.bornAtMs);
      return dueAtMs + FLUSHED_MS < killedAtMs;
    })
    .filter(([name, { last }]) => hearsay.lastOf(name) !== last)
    .map(([name, { last }]) => `"${name}" is ${last}, and people were not notified in time`);
}

/**
 * Checks that slow groups never notify before their `group_wait`, however often the server was killed. A group that
 * lost its timer would notify immediately at startup, because its alerts are old.
 */
export class Pace {
  readonly #last = new Map<string, Delivery>();
  /** When each process was killed, by its port. The sink can read a process's last request after that. */
  readonly #killsMs = new Map<string, number>();

  killed(url: string, atMs: number): void {
    this.#killsMs.set(new URL(url).port, atMs);
  }

  /** Describes the deliveries that followed the previous one too soon. */
  tooSoon(deliveries: readonly Delivery[]): string[] {
    const faults: string[] = [];
    for (const delivery of deliveries) {
      const { groupKey } = delivery.payload;
      if (!groupKey.includes('speed="slow"')) continue;
      const last = this.#last.get(groupKey);
      this.#last.set(groupKey, delivery);
      if (last === undefined || this.#mayRepeat(last, delivery)) continue;
      const distanceMs = delivery.atMs - last.atMs;
      if (distanceMs < SLOW_WAIT_MS - PACE_TOLERANCE_MS)
        faults.push(`${groupKey} was notified too soon, after ${distanceMs} ms`);
    }
    return faults;
  }

  /** A crash right after a flush loses its completion, so the next process flushes the group immediately. */
  #mayRepeat(last: Delivery, next: Delivery): boolean {
    const killMs = this.#killsMs.get(portOf(last)) ?? Infinity;
    return portOf(next) !== portOf(last) && killMs < last.atMs + RECORDED_MS;
  }
}

function portOf({ payload }: Delivery): string {
  return new URL(payload.externalURL).port;
}

/** Deliveries of alerts that were silenced before they were posted. */
export function brokenSilences(deliveries: readonly Delivery[], model: Model): string[] {
  return deliveries.flatMap(({ payload }) =>
    payload.alerts
      .filter(({ labels }) => model.silences.get(labels['id'] ?? '')?.expiry === 'none')
      .map(({ labels }) => `a silenced alert was notified: ${JSON.stringify(labels)}`),
  );
}

/** A group's last notification, according to the stored log or the received deliveries. */
export interface Notified {
  readonly firing: ReadonlySet<string>;
  readonly resolved: ReadonlySet<string>;
}

/**
 * The stored notification log, by group key. Omits an alert that an attempt during the crash listed with the other status:
 * the receiver may show that status, so the alert must be sent again.
 */
export function notifiedByLog(log: readonly LogRecord[]): ReadonlyMap<string, Notified> {
  const texts = (hashes: BigUint64Array): ReadonlySet<string> =>
    new Set(Array.from(hashes, String));
  return new Map(
    log.map((record) => {
      // Reads the stored marks directly: `showsFiring` is among the code under test.
      const { marks, groupResolvedUntil } = decodeDelivery(record, record.timestampNs);
      const firing = record.firing.filter(
        (hash) => groupResolvedUntil === 0 && (marks.get(hash)?.resolvedUntil ?? 0) === 0,
      );
      const resolved = record.resolved.filter((hash) => (marks.get(hash)?.firingUntil ?? 0) === 0);
      return [record.groupKey, { firing: texts(firing), resolved: texts(resolved) }];
    }),
  );
}

/** The last delivery by group key, if it arrived long enough before the crash. */
export function notifiedByArrivals(
  deliveries: readonly Delivery[],
  killedAtMs: number,
  hash: AlertHash,
): ReadonlyMap<string, Notified> {
  const last = new Map(deliveries.map((delivery) => [delivery.payload.groupKey, delivery]));
  return new Map(
    Array.from(last)
      .filter(([, { atMs }]) => atMs < killedAtMs - RECORDED_MS)
      .map(([groupKey, { payload }]) => [groupKey, notifiedBy(payload, hash)]),
  );
}

/** Finds duplicates in each group's first delivery after a restart. */
export function notifiedTwice(
  deliveries: readonly Delivery[],
  notified: ReadonlyMap<string, Notified>,
  hash: AlertHash,
): string[] {
  const seen = new Set<string>();
  const faults: string[] = [];
  for (const { payload } of deliveries) {
    if (seen.has(payload.groupKey)) continue;
    seen.add(payload.groupKey);
    const before = notified.get(payload.groupKey);
    if (before === undefined) continue;
    const { firing, resolved } = notifiedBy(payload, hash);
    const isNew =
      !isSubset(firing, before.firing) ||
      !isSubset(resolved, before.resolved) ||
      (firing.size === 0 && before.firing.size > 0);
    if (!isNew) faults.push(`notified again: ${JSON.stringify(payload)}`);
  }
  return faults;
}

function notifiedBy({ alerts }: WebhookPayload, hash: AlertHash): Notified {
  const hashes = (wanted: string): ReadonlySet<string> =>
    new Set(
      alerts
        .filter(({ status }) => status === wanted)
        .map(({ labels }) => String(hash(Pairs.of(labels)))),
    );
  return { firing: hashes('firing'), resolved: hashes('resolved') };
}

function isSubset(some: ReadonlySet<string>, all: ReadonlySet<string>): boolean {
  return [...some].every((each) => all.has(each));
}

function nameOf({ sender, alertname, instance }: Readonly<Record<string, string>>): string {
  return `s${sender} ${alertname} ${instance}`;
}
