// The only file that imports Slack's client. It is a separate bundle, loaded only if `acknowledge.slack` is configured.
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { type Logger, LogLevel, SocketModeClient } from '@slack/socket-mode';
import { Agent } from 'undici';
import type { Clock } from '../../../base/clock.ts';
import { messageOf, stackOf } from '../../../base/errors.ts';
import { orAborted, withTimeout } from '../../../base/timeout.ts';
import { redactText } from '../../../go/http-client/redact-text.ts';
import { REDACTED } from '../../../go/http-client/redact-url.ts';
import type { SendResult } from '../../../notify/notifier.ts';
import { CLOSED } from '../../buttons/listener.ts';
import type { Reply } from '../../../go/http-client/reply.ts';

/** For `apps.connections.open`, the WebSocket handshake and Slack's `hello` together. */
const CONNECT_TIMEOUT_MS = 30_000;
/** The default of five seconds would drop the connection whenever a busy event loop reads a pong late. */
const PONG_TIMEOUT_MS = 15_000;

export interface SocketModeOptions {
  readonly apiUrl: string;
  readonly appToken: string;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /** Opens a connection with the configured proxy and TLS settings. */
  readonly connect: (origin: URL, signal: AbortSignal) => Promise<Duplex>;
  readonly onConnected: () => void;
  readonly onInteraction: (payload: Reply) => void;
}

interface Envelope {
  readonly type: string;
  readonly body: Reply | undefined;
  readonly ack: () => Promise<void>;
}

class Client extends SocketModeClient {
  /** The client calls this from an event listener, where a rejection would end the process. */
  protected override onWebSocketMessage(
    ...message: Parameters<SocketModeClient['onWebSocketMessage']>
  ): Promise<void> {
    return super.onWebSocketMessage(...message).catch(() => undefined);
  }
}

/** Runs one Socket Mode connection until it closes or `signal` aborts. */
export async function runSocketMode(options: SocketModeOptions): Promise<SendResult> {
  const { apiUrl, appToken, clock, signal, onConnected, onInteraction } = options;
  const closing = new AbortController();
  const dispatcher = createDispatcher((origin) => options.connect(origin, closing.signal));
  const problems: string[] = [];
  const client = new Client({
    appToken,
    dispatcher,
    logger: problemLogger((problem) => problems.push(problem)),
    // The client's own reconnection throws from an event listener if it fails. The caller reconnects instead.
    autoReconnectEnabled: false,
    clientPingTimeout: PONG_TIMEOUT_MS,
    clientOptions: {
      slackApiUrl: apiUrl,
      retryConfig: { retries: 0 },
      rejectRateLimitedCalls: true,
    },
  });
  client.on('slack_event', ({ type, body, ack }: Envelope) => {
    // Slack shows an error unless the envelope is confirmed within three seconds.
    ack().catch(() => undefined);
    if (type === 'interactive' && body) onInteraction(body);
  });
  const disconnected = new Promise((resolve) => client.once('disconnected', resolve));
  try {
    const timedOut = `no connection within ${CONNECT_TIMEOUT_MS / 1000} s`;
    await withTimeout(clock, CONNECT_TIMEOUT_MS, timedOut, signal, (limited) =>
      orAborted(client.start(), limited),
    );
    onConnected();
    await orAborted(disconnected, signal);
    return problems.length === 0 ? CLOSED : failureOf(problems[0], appToken);
  } catch (error) {
    return failureOf(
      error ?? problems[0] ?? 'connection closed before the hello message',
      appToken,
    );
  } finally {
    await client.disconnect();
    closing.abort();
    await dispatcher.destroy();
  }
}

function createDispatcher(connect: (origin: URL) => Promise<Duplex>): Agent {
  return new Agent({
    connect: ({ protocol, host, hostname }, callback) =>
      void connect(new URL(`${protocol}//${host ?? hostname}`)).then(
        (socket) => callback(null, socket as Socket),
        (error: unknown) => callback(new Error(messageOf(error)), null),
      ),
  });
}

/** Drops the debug output, which includes connection tickets and payloads. */
function problemLogger(onProblem: (message: string) => void): Logger {
  const ignore = (): void => undefined;
  return {
    debug: ignore,
    info: ignore,
    warn: onProblem,
    error: onProblem,
    setLevel: ignore,
    setName: ignore,
    getLevel: () => LogLevel.WARN,
  };
}

/** The fields of the errors of Slack's client. */
interface SlackError {
  /** The error of `fetch`, whose cause names the reason. */
  readonly original?: Error;
  /** In seconds. */
  readonly retryAfter?: number;
  /** The body of a response with `ok: false`, such as `invalid_auth`. */
  readonly data?: object;
}

function failureOf(error: unknown, appToken: string): SendResult {
  const { original, retryAfter, data } = error as SlackError;
  return {
    kind: 'failed',
    retry: true,
    reason: data === undefined ? 'other' : 'clientError',
    message: redactText(messageOf(original?.cause ?? error), [appToken], REDACTED),
    stack: stackOf(error),
    ...(retryAfter !== undefined && { reason: 'rateLimited', pauseMs: retryAfter * 1000 }),
  };
}
