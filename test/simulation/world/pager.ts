import { TokenBucket } from '../../../src/receivers/testing/service.ts';
import type { Clock } from '../../../src/base/clock.ts';
import type { Notification, ReceiverData, SendResult } from '../../../src/notify/notifier.ts';
import type { LabelSet } from '../../../src/labels/label-set.ts';
import { editsMessages, isEmail } from '../configuration.ts';
import type { MachineClock } from '../engine/machine-clock.ts';
import type { Schedule } from '../engine/schedule.ts';
import type { SeededRandom } from '../engine/seeded-random.ts';
import type { ErrorStatus } from '../observations.ts';
import type { Settings } from '../plan/plan.ts';
import type { Timeline } from '../timeline.ts';
import { chatMessageOf } from './chat.ts';
import { affects, affectsIntegration, type Fault } from './faults.ts';

export interface Sender {
  readonly replica: number;
  readonly name: string;
  readonly clock: MachineClock;
}

/** The integration that a request is for. See `ReceiverRequest` for the fields. */
export interface Target {
  /** Receiver and index: `team/0`. */
  readonly integration: string;
  readonly position: string;
  readonly isPhone: boolean;
  readonly queuedMs?: number;
}

/** One group's part of a request to a receiver, and its outcome. */
export interface Attempt extends Target {
  readonly number: number;
  readonly sender: Sender;
  readonly groupKey: string;
  readonly reason: string;
  readonly idempotencyKey: string | undefined;
  readonly beganMs: number;
  /** Alert IDs. */
  readonly firing: readonly string[];
  readonly resolved: readonly string[];
  /** The `value` annotation of each alert that has one. */
  readonly values: Readonly<Record<string, number>>;
  readonly isEdit: boolean;
  /** The status of an error response. */
  errorStatus?: ErrorStatus;
  /** When the receiver accepted it, if ever. */
  deliveredMs: number | undefined;
  /** When the sender got a successful response. */
  respondedMs: number | undefined;
  /** When the request ended, with or without a response. Undefined if its sender crashed. */
  closedMs: number | undefined;
}

/** The sender writes the request, the receiver accepts it, and the sender reads a successful response. */
type Stage = 'request' | 'delivery' | 'response';

/** Burst size of a rate-limited integration. */
const BURST = 3;
const DEFAULT_MAX_RESPONSE_MS = 60;

const REJECTED: SendResult = {
  kind: 'failed',
  retry: false,
  reason: 'clientError',
  message: 'status 400',
};

/** The request has certainly not arrived, so the oracle treats it like status 503. */
const UNREACHABLE: SendResult = {
  kind: 'failed',
  retry: true,
  reason: 'other',
  message: 'network is unreachable',
};

/** A digest has one attempt per group. */
interface Request {
  readonly attempts: readonly Attempt[];
  readonly kinds: ReadonlySet<Fault['kind']>;
  readonly isUnreachable: boolean;
  /** Set on arrival. 0 if the request is accepted. */
  retryAfterMs: number;
  readonly callId: string | undefined;
  readonly receiverData: ReceiverData | undefined;
}

/** Simulates all receivers. A healthy one responds within `maxResponseMs`. */
export class Pager {
  readonly attempts: Attempt[] = [];
  /** Called when the provider accepts a call. */
  onCall: (integration: string, callId: string, hasRung: boolean) => void = () => undefined;
  readonly #listeners = new Set<(stage: Stage, attempt: Attempt) => void>();
  readonly #buckets = new Map<string, TokenBucket>();
  readonly #faults: ReadonlySet<Fault>;
  readonly #schedule: Schedule;
  readonly #random: SeededRandom;
  readonly #timeline: Timeline;
  readonly #settings: Settings;

  constructor(
    schedule: Schedule,
    random: SeededRandom,
    timeline: Timeline,
    faults: ReadonlySet<Fault>,
    settings: Settings,
  ) {
    this.#settings = settings;
    this.#faults = faults;
    this.#schedule = schedule;
    this.#random = random;
    this.#timeline = timeline;
  }

  /** Resolves with the next matching attempt that reaches `stage`, or with undefined at `untilMs`. */
  next(
    stage: Stage,
    matches: (attempt: Attempt) => boolean,
    untilMs: number,
  ): Promise<Attempt | undefined> {
    return new Promise((resolve) => {
      const end = (attempt?: Attempt): void => {
        this.#listeners.delete(listener);
        resolve(attempt);
      };
      const listener = (reached: Stage, attempt: Attempt): void => {
        if (reached === stage && matches(attempt)) end(attempt);
      };
      this.#listeners.add(listener);
      this.#schedule.at(untilMs, end);
    });
  }

  /** The request arrives even if its sender crashes. */
  attempt(
    sender: Sender,
    target: Target,
    notification: Notification,
    signal: AbortSignal,
  ): Promise<SendResult> {
    const groups = notification.digest ?? [notification];
    const { integration, isPhone } = target;
    const settings = this.#settings;
    const isChat = editsMessages({ settings }, integration);
    const { isEdit = false, receiverData } = isChat ? chatMessageOf(notification) : {};
    const attempts = groups.map((group) =>
      this.#createAttempt(sender, { ...target, isEdit }, group),
    );
    const faults = [...this.#faults].filter(
      (each) => affects(each, sender.replica) && affectsIntegration(each, integration),
    );
    const kinds = new Set(faults.map(({ kind }) => kind));
    const random = this.#random.streamOf(`${integration} ${notification.groupKey}`);
    const slowMs = kinds.has('receiver is slow') ? random.between(1000, 25_000) : 0;
    const callId = isPhone
      ? Buffer.from(this.#random.bytes(12)).toString('hex').slice(1)
      : undefined;
    // Half of the calls during an outage are accepted, and then do not ring.
    const isDown = kinds.has('receiver fails');
    if (isDown && isPhone && random.chance(0.5)) kinds.delete('receiver fails');
    const isUnreachable = faults.some((each) => 'isUnreachable' in each && each.isUnreachable);
    const request: Request = {
      attempts,
      kinds,
      isUnreachable,
      retryAfterMs: 0,
      callId,
      receiverData,
    };
    const requestMs = random.between(2, 60);
    const server = isEmail({ settings }, integration) ? settings.mailServer : settings;
    const maxResponseMs = server?.maxResponseMs ?? DEFAULT_MAX_RESPONSE_MS;
    const responseMs = random.between(2, maxResponseMs) + slowMs;
    this.#emit('request', attempts);
    if (kinds.has('receiver hangs')) return this.#respond(request, sender, Infinity, signal);
    this.#schedule.after(requestMs, () => {
      if (kinds.has('receiver fails') || kinds.has('receiver rejects')) return;
      request.retryAfterMs = this.#takeToken(integration);
      if (request.retryAfterMs > 0) return;
      if (callId !== undefined) this.onCall(integration, callId, !isDown);
      if (!isDown) attempts.forEach((each) => this.#deliver(each));
    });
    return this.#respond(request, sender, requestMs + responseMs, signal);
  }

  #emit(stage: Stage, attempts: readonly Attempt[]): void {
    for (const attempt of attempts)
      for (const listener of this.#listeners) listener(stage, attempt);
  }

  #takeToken(integration: string): number {
    const limit = [...this.#faults].find((each) => each.kind === 'receiver is rate limited');
    if (limit === undefined) return 0;
    const bucket =
      this.#buckets.get(integration) ??
      new TokenBucket(BURST, limit.everyMs, () => this.#schedule.nowMs);
    this.#buckets.set(integration, bucket);
    return bucket.take();
  }

  #respond(
    request: Request,
    { clock, name }: Sender,
    afterMs: number,
    signal: AbortSignal,
  ): Promise<SendResult> {
    const { attempts, kinds, callId, receiverData } = request;
    return new Promise((resolve) => {
      const end = (result: SendResult, errorStatus?: ErrorStatus): void => {
        signal.removeEventListener('abort', onAbort);
        timer.cancel();
        for (const each of attempts)
          Object.assign(each, { closedMs: this.#schedule.nowMs, errorStatus });
        const what = result.kind === 'sent' ? 'send ok' : 'send failed';
        this.#timeline.add(name, what, attempts.map(({ number }) => `#${number}`).join(' '));
        resolve(result);
      };
      const onAbort = (): void => end(failure('contextDeadlineExceeded', 'aborted'));
      const timer = (clock as Clock).after(afterMs, () => {
        const outage = request.isUnreachable ? UNREACHABLE : failure('serverError', 'status 503');
        if (kinds.has('receiver fails')) end(outage, 503);
        else if (kinds.has('receiver rejects')) end(REJECTED, 400);
        else if (kinds.has('receiver responses are lost')) end(failure('other', 'reset by peer'));
        else if (request.retryAfterMs > 0) end(rateLimited(request.retryAfterMs), 429);
        else {
          for (const each of attempts) each.respondedMs = this.#schedule.nowMs;
          end({
            kind: 'sent',
            ...(callId !== undefined && { callId }),
            ...(receiverData && { receiverData }),
          });
          this.#emit('response', attempts);
        }
      });
      signal.addEventListener('abort', onAbort);
    });
  }

  #deliver(attempt: Attempt): void {
    attempt.deliveredMs = this.#schedule.nowMs;
    this.#timeline.add('', 'DELIVERED', `#${attempt.number} to ${attempt.integration}`);
    this.#emit('delivery', [attempt]);
  }

  #createAttempt(
    sender: Sender,
    target: Target & Pick<Attempt, 'isEdit'>,
    notification: Notification,
  ): Attempt {
    const { integration, isEdit } = target;
    const { groupKey, reason, alerts, idempotencyKey } = notification;
    const named = (wanted: 'firing' | 'resolved'): string[] =>
      alerts.filter(({ status }) => status === wanted).map(({ alert }) => alertId(alert.labels));
    const attempt: Attempt = {
      number: this.attempts.length,
      sender,
      ...target,
      groupKey,
      reason,
      idempotencyKey,
      beganMs: this.#schedule.nowMs,
      firing: named('firing'),
      resolved: named('resolved'),
      values: Object.fromEntries(
        alerts.flatMap(({ alert }) => {
          const value = alert.annotations.get('value');
          return value ? [[alertId(alert.labels), Number(value)]] : [];
        }),
      ),
      deliveredMs: undefined,
      respondedMs: undefined,
      closedMs: undefined,
    };
    this.attempts.push(attempt);
    const { firing, resolved } = attempt;
    this.#timeline.add(
      sender.name,
      isEdit ? 'edit' : 'send',
      `#${attempt.number} to ${integration} ${groupKey}: ${reason}; firing [${firing.join(' ')}] resolved [${resolved.join(' ')}]`,
    );
    return attempt;
  }
}

/** `Retry-After` has whole seconds. */
function rateLimited(forMs: number): SendResult {
  const pauseMs = Math.ceil(forMs / 1000) * 1000;
  return { kind: 'failed', retry: true, reason: 'rateLimited', message: 'status 429', pauseMs };
}

function failure(
  reason: 'serverError' | 'other' | 'contextDeadlineExceeded',
  message: string,
): SendResult {
  const hasResponse = reason === 'serverError';
  return {
    kind: 'failed',
    retry: true,
    reason,
    message,
    ...(!hasResponse && { isOutcomeUnknown: true }),
  };
}

/** For example `A0/c1/i2`. */
export function alertId(labels: LabelSet): string {
  return `${labels.get('alertname')}/${labels.get('cluster')}/${labels.get('instance')}`;
}
