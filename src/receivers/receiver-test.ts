import type { NotificationWarning } from '../contract/history.ts';
import { type Clock, sleep } from '../base/clock.ts';
import { CodedError, summarizeError } from '../base/errors.ts';
import type { Logger } from '../base/logger.ts';
import { LabelSet } from '../labels/label-set.ts';
import { Pairs } from '../labels/pairs.ts';
import { parseIntegrationName } from '../notify/notifier.ts';
import type { Integration, Notification, SendResult } from '../notify/notifier.ts';
import { formatWarnings } from '../notify/warnings.ts';

export const TEST_TIMEOUT_MS = 15_000;
/** Extra time for an integration that ignores the timeout. */
const GRACE_MS = 1000;
/** Maximum concurrent tests. */
export const MAX_TESTS = 4;
/** The duration of the test alert. */
const FIRING_MS = 300_000;

/** Narrows a test. Without any of these, it covers a receiver's own integrations, or all methods of a person. */
export interface TestSelection {
  /** A contact method. The tested name is then a person, even if a receiver has the same name. */
  readonly method?: string | undefined;
  /** Never tests a receiver of the same name. */
  readonly isPerson?: boolean;
  /** One integration, such as `email[0]`, or `bob/http[0]` for a member of an on-call receiver. */
  readonly integration?: string | undefined;
}

export type TestedIntegration = Integration & Pick<IntegrationTest, 'method'>;

/** The test result of one integration. */
export interface IntegrationTest {
  /** Set in the test of a person. */
  readonly method?: string;
  readonly kind: string;
  readonly index: number;
  readonly status: 'sent' | 'failed';
  /** Rounded to an integer. */
  readonly latencyMs: number;
  /** The error, or a warning such as a template failure. Contains no secrets or full URLs. */
  readonly message: string;
  /** The start of the service's response, redacted; empty if unknown. */
  readonly response: string;
  /** Set for a call whose outcome the provider will report. */
  readonly callId?: string;
}

/** The test results, in configuration order. */
export interface ReceiverTestReport {
  readonly receiver: string;
  readonly integrations: readonly IntegrationTest[];
}

/**
 * Runs a callback with a receiver's integrations, which stay open until it finishes. `signal` aborts if it must stop
 * early.
 */
export interface ReceiverSource {
  /**
   * Undefined for an unknown receiver.
   * @throws CodedError if an integration cannot be built
   */
  use<T>(
    receiver: string,
    run: (integrations: readonly Integration[], signal: AbortSignal) => Promise<T>,
    selection?: TestSelection,
  ): Promise<T> | undefined;
}

export interface ReceiverTesterOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  /** The receivers of the current configuration. */
  readonly source: () => ReceiverSource;
}

/**
 * Sends a test notification once, with the real integrations and templates. It bypasses grouping, the notification log
 * and the notification metrics.
 */
export class ReceiverTester {
  readonly #options: ReceiverTesterOptions;
  readonly #logger: Logger;
  #running = 0;

  constructor(options: ReceiverTesterOptions) {
    this.#options = options;
    this.#logger = options.logger.with({ component: 'receiver-test' });
  }

  /** @throws CodedError `not_found`, `too_many`, or the error from building the receiver */
  async test(receiver: string, selection: TestSelection = {}): Promise<ReceiverTestReport> {
    if (this.#running >= MAX_TESTS) {
      throw new CodedError(
        'too_many',
        `too many concurrent tests (limit ${MAX_TESTS}); try again later`,
      );
    }
    this.#running++;
    try {
      const wanted = selection.integration && parseIntegrationName(selection.integration).type;
      const isWanted = ({ name, index }: Integration): boolean =>
        wanted === undefined || wanted === `${name}[${index}]`;
      const integrations = await this.#options
        .source()
        .use(
          receiver,
          (all, signal) => this.#testAll(receiver, all.filter(isWanted), signal),
          selection,
        );
      if (integrations === undefined || (wanted !== undefined && integrations.length === 0))
        throw new CodedError('not_found', notFoundMessage(receiver, selection));
      return { receiver, integrations };
    } finally {
      this.#running--;
    }
  }

  async #testAll(
    receiver: string,
    integrations: readonly Integration[],
    ended: AbortSignal,
  ): Promise<readonly IntegrationTest[]> {
    const { clock } = this.#options;
    const limit = new AbortController();
    const end = (): void => limit.abort(new Error('context canceled'));
    const timer = clock.after(TEST_TIMEOUT_MS, () =>
      limit.abort(
        new DOMException(`no response within ${TEST_TIMEOUT_MS / 1000} s`, 'TimeoutError'),
      ),
    );
    ended.addEventListener('abort', end);
    if (ended.aborted) end();
    try {
      return await Promise.all(
        integrations.map((integration) => this.#testOne(receiver, integration, limit.signal)),
      );
    } finally {
      timer.cancel();
      ended.removeEventListener('abort', end);
    }
  }

  async #testOne(
    receiver: string,
    { name: kind, index, notifier, method }: TestedIntegration,
    signal: AbortSignal,
  ): Promise<IntegrationTest> {
    const { clock } = this.#options;
    const warnings: NotificationWarning[] = [];
    const addWarning = (warning: NotificationWarning): void => void warnings.push(warning);
    const notification = { ...testNotification(receiver, clock.now()), addWarning };
    const begin = clock.monotonic();
    const sent = notifier.notify(notification, signal).catch(failure);
    const result = await withinGrace(sent, signal, clock);
    const latencyMs = Math.round(clock.monotonic() - begin);
    const [message, response] =
      result.kind === 'sent'
        ? [
            formatWarnings([...warnings, ...(result.warnings ?? [])], '\n'),
            result.response?.() ?? '',
          ]
        : [result.message, ''];
    const { callId } = result.kind === 'sent' ? result : {};
    const call = callId !== undefined && { callId };
    const outcome = { kind, index, status: result.kind, latencyMs, message, response, ...call };
    const fields = { receiver, integration: `${kind}[${index}]`, status: result.kind };
    const stack = result.kind === 'failed' ? result.stack : undefined;
    this.#logger.info('Sent a test notification', { ...fields, err: message, stack });
    return method === undefined ? outcome : { method, ...outcome };
  }
}

function notFoundMessage(name: string, { method, integration }: TestSelection): string {
  const quoted = JSON.stringify(name);
  if (integration !== undefined)
    return `unknown integration ${JSON.stringify(integration)} of ${quoted}`;
  if (method === undefined) return `unknown receiver ${quoted}`;
  return `no contact method ${JSON.stringify(method)} for person ${quoted}: check both names, and that the person has the method's fields`;
}

function failure(error: unknown): SendResult {
  return { kind: 'failed', retry: false, reason: 'other', ...summarizeError(error) };
}

/** Awaits `sent`, but fails if it is still pending shortly after `signal` aborts. */
function withinGrace(
  sent: Promise<SendResult>,
  signal: AbortSignal,
  clock: Clock,
): Promise<SendResult> {
  const done = new AbortController();
  const late = new Promise<SendResult>((resolve) => {
    const wait = (): void =>
      void sleep(clock, GRACE_MS, done.signal).then(() => resolve(failure(signal.reason)));
    if (signal.aborted) wait();
    else signal.addEventListener('abort', wait, { once: true, signal: done.signal });
  });
  return Promise.race([sent, late]).finally(() => done.abort());
}

/** One alert whose labels and annotations all identify it as a test. */
function testNotification(receiver: string, nowMs: number): Notification {
  const labels = LabelSet.of({ alertname: 'TocsinTest', severity: 'info', test: 'true' });
  const annotations = Pairs.of({
    summary: 'This is a test notification',
    description: `A user sent this notification to test the receiver "${receiver}". No action is required.`,
  });
  const alert = {
    labels,
    annotations,
    startsAtMs: nowMs,
    startsAtDetail: undefined,
    endsAtMs: nowMs + FIRING_MS,
    endsAtDetail: undefined,
    updatedAtMs: nowMs,
    generatorUrl: '',
    timeout: true,
  };
  return {
    kind: 'test',
    receiver,
    // Real group keys start with a brace, so this cannot collide. It is constant, so that tests do not pile up
    // incidents.
    groupKey: `tocsin-test/${receiver}`,
    groupLabels: Pairs.of({ alertname: 'TocsinTest' }),
    routeLabels: Pairs.empty,
    reason: 'first notification',
    alerts: [{ alert, status: 'firing' }],
    nowMs,
  };
}
