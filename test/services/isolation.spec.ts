import type { Socket } from 'node:net';
import { expect, it } from '@jest/globals';
import { sleep } from '../../src/base/clock.ts';
import { Secret } from '../../src/base/secret.ts';
import { ManualClock } from '../../src/base/testing/manual-clock.ts';
import { SeededRandom } from '../../src/base/testing/seeded-random.ts';
import { groups, Storm } from '../../src/notify/delivery/testing/storm.ts';
import { type BeginFlush, FlushWindows } from '../../src/routing/dispatch/flush-window.ts';
import {
  contentOf,
  type HttpRequest,
  type HttpResponse,
} from '../../src/go/http-client/http-sender.ts';
import { RequestPacer } from '../../src/go/http-client/transport/request-pacer.ts';
import { DEFAULT_HTTP_CONFIG } from '../../src/go/http-client/config/schema.ts';
import type { Notifier } from '../../src/notify/notifier.ts';
import { EmailNotifier } from '../../src/receivers/kinds/email/notifier.ts';
import { PooledSmtpSender } from '../../src/receivers/kinds/email/pooled-smtp-sender.ts';
import type { EmailConfig } from '../../src/receivers/kinds/email/schema.ts';
import { loadConfig } from '../../src/config/load.ts';
import { testNetwork } from '../../src/receivers/testing/senders.ts';
import { receiverDeps } from '../../src/receivers/testing/samples.ts';
import { WebhookNotifier } from '../../src/receivers/kinds/webhook/notifier.ts';
import { templatingOf } from './lab.ts';
import { MailSession } from './mail-session.ts';
import { StreamClock } from './memory-mail.ts';

const SECOND = 1000;
/** Groups are named `<destination>-<behavior>-<number>`. All destinations are on one host. */
const DESTINATION = '{{ reReplaceAll "-.*" "" .GroupLabels.alertname }}';
const BEHAVIORS = ['healthy', 'failing', 'reset', 'slow', 'hanging', 'polling'] as const;

/** Responds to the notification for the named group. */
type Respond = (group: string, signal: AbortSignal) => Promise<HttpResponse>;

function webhookNotifier(clock: ManualClock, respond: Respond): Notifier {
  const pacer = new RequestPacer(clock);
  const send = ({ body, signal }: HttpRequest): Promise<HttpResponse> =>
    pacer.run(() => {
      const text = contentOf(body).bytes.toString();
      return respond(/"alertname":"([^"]+)"/.exec(text)?.[1] ?? '', signal);
    });
  return new WebhookNotifier(
    {
      url: new Secret(`http://hooks.test/${DESTINATION}`),
      sendResolved: true,
      maxAlerts: 0,
      timeoutMs: 0,
      http: DEFAULT_HTTP_CONFIG,
    },
    {
      ...receiverDeps({ clock }, templatingOf(clock)),
      createHttpSender: () => ({ send, redact: (text) => text, close: () => Promise.resolve() }),
    },
  );
}

function emailConfig(): EmailConfig {
  const email = {
    smarthost: 'mail.test:25',
    require_tls: false,
    from: 'am@example.org',
    to: `${DESTINATION}@example.org`,
    headers: { Subject: '{{ .GroupLabels.alertname }}' },
    html: 'firing',
  };
  const receivers = [{ name: 'r', email_configs: [email] }];
  const text = JSON.stringify({ route: { receiver: 'r' }, receivers });
  const { config } = loadConfig({ text, file: 'isolation.yml', mode: 'fallback' });
  return config.receivers[0]?.integrations[0]?.config as EmailConfig;
}

/** Uses the real connection pool and SMTP client, over in-memory sockets. */
function emailNotifier(clock: ManualClock, respond: Respond): Notifier {
  const deps = receiverDeps({ clock }, templatingOf(clock));
  const { signal } = new AbortController();
  const connect = (): Socket =>
    new MailSession({
      token: undefined,
      isWithinRateLimit: () => true,
      rejectRecipient: () => undefined,
      deliver: async ({ body }) => {
        const { status } = await respond(/^Subject: (\S+)/m.exec(body)?.[1] ?? '', signal);
        return { status, headers: {}, body: status === 429 ? 'rate limit exceeded' : 'done' };
      },
    }) as unknown as Socket;
  const config = emailConfig();
  const sender = new PooledSmtpSender(config.smtp, {
    clock,
    connect,
    readText: deps.readText,
    ...testNetwork(),
    tokensOf: () => {
      throw new Error('OAuth2 is not configured');
    },
  });
  return new EmailNotifier(config, { ...deps, mail: { ...deps.mail, createSender: () => sender } });
}

/** A receiver with every queue and limiter between a due flush and the network. */
class Scenario {
  readonly clock: ManualClock;
  readonly dueMs = new Map<string, number>();
  readonly firstAttemptMs = new Map<string, number>();
  /** When each destination first asked for a pause. */
  readonly pausedMs = new Map<string, number>();
  readonly #storm: Storm;
  readonly #slowMs: number;

  constructor(random: SeededRandom, slowMs: number, intervalMs: number, type = 'webhook') {
    const clock = type === 'email' ? new StreamClock(100) : new ManualClock();
    const windows = new FlushWindows(clock);
    const createNotifier = type === 'email' ? emailNotifier : webhookNotifier;
    const notifier = createNotifier(clock, (name, signal) => this.#respond(name, signal));
    this.clock = clock;
    this.#slowMs = slowMs;
    const schedule = (begin: BeginFlush): void => windows.run('r', begin, { isUrgent: true });
    this.#storm = new Storm(clock, { r: [notifier] }, { random, intervalMs, schedule });
  }

  fire(names: readonly string[]): void {
    for (const name of names) this.dueMs.set(name, this.clock.monotonic());
    this.#storm.begin('r', names);
  }

  /** Healthy groups that were tried over a second late although their destination had not asked for a pause. */
  lateGroups(): string[] {
    return [...this.dueMs].flatMap(([name, dueMs]) => {
      const [destination = '', behavior] = name.split('-');
      const isPaused = (this.pausedMs.get(destination) ?? Infinity) <= dueMs + SECOND;
      const lateMs = (this.firstAttemptMs.get(name) ?? Infinity) - dueMs;
      return behavior === 'healthy' && !isPaused && lateMs > SECOND ? `${name}: ${lateMs} ms` : [];
    });
  }

  async #respond(name: string, signal: AbortSignal): Promise<HttpResponse> {
    const [destination = '', behavior = ''] = name.split('-');
    const nowMs = this.clock.monotonic();
    if (!this.firstAttemptMs.has(name)) this.firstAttemptMs.set(name, nowMs);
    const latencyMs = { slow: this.#slowMs, hanging: 3600 * SECOND }[behavior] ?? 5;
    await sleep(this.clock, latencyMs, signal);
    signal.throwIfAborted();
    const headers = { 'retry-after': '20' };
    switch (behavior) {
      case 'reset':
        throw new Error('read ECONNRESET');
      case 'failing':
        return { status: 500, headers, body: '' };
      case 'polling':
        return { status: 202, headers, body: '' };
      case 'limited':
        if (!this.pausedMs.has(destination)) this.pausedMs.set(destination, nowMs);
        return { status: 429, headers, body: '' };
      default:
        return { status: 200, headers: {}, body: '' };
    }
  }
}

it.each([
  ...Array.from({ length: 20 }, (_, seed) => ['webhook', seed] as const),
  ...Array.from({ length: 6 }, (_, seed) => ['email', seed] as const),
])(
  'tries a healthy group within a second unless its destination asked for a pause (%s, seed %i)',
  async (type, seed) => {
    const random = new SeededRandom(seed);
    const pick = <T>(items: readonly T[]): T =>
      items[Math.floor(random.next() * items.length)] as T;
    const slowMs = pick([40, 90, 400, 900, 20 * SECOND]);
    const scenario = new Scenario(random, slowMs, pick([20, 300]) * SECOND, type);
    for (let wave = 0; wave < 8; wave++) {
      // Only `c` has rate-limited groups, so that healthy groups at `a` and `b` are never exempt.
      const destination = pick(['a', 'a', 'b', 'c']);
      const behavior = destination === 'c' && random.next() < 0.7 ? 'limited' : pick(BEHAVIORS);
      scenario.fire(
        groups(
          pick([1, 10, 40, type === 'email' ? 60 : 200]),
          `${destination}-${behavior}-${wave}.`,
        ),
      );
      await scenario.clock.advance(pick([0, 0, 150, 2 * SECOND, 10 * SECOND]));
      scenario.fire(['a', 'b', 'c'].map((each) => `${each}-healthy-${wave}`));
    }
    await scenario.clock.advance(2 * SECOND);
    expect(scenario.lateGroups()).toEqual([]);
  },
);

it.each([
  ['webhook', 3000, 'hanging'],
  ['webhook', 1500, 'slow'],
  ['webhook', 1500, 'failing'],
  ['email', 200, 'hanging'],
  ['email', 200, 'slow'],
])(
  'tries a healthy %s group within a second behind %i %s groups',
  async (type, count, behavior) => {
    const scenario = new Scenario(new SeededRandom(1), 90, 300 * SECOND, type);
    scenario.fire([...groups(count, `a-${behavior}-`), 'a-healthy-0']);
    await scenario.clock.advance(3 * SECOND);
    scenario.fire(['a-healthy-1']);
    await scenario.clock.advance(2 * SECOND);
    expect(scenario.lateGroups()).toEqual([]);
  },
);

it('does not starve a healthy group behind one that is always rate limited or hangs', async () => {
  const scenario = new Scenario(new SeededRandom(1), 0, 300 * SECOND);
  scenario.fire(['a-limited-0']);
  await scenario.clock.advance(SECOND);
  scenario.fire(['a-hanging-0', 'a-healthy-0']);
  await scenario.clock.advance(45 * SECOND);
  expect(scenario.firstAttemptMs.has('a-healthy-0')).toBe(true);
});
