import { ExportResultCode } from '@opentelemetry/core';
import { ProtobufTraceSerializer } from '@opentelemetry/otlp-transformer';
import type { SpanExporter } from '@opentelemetry/sdk-trace';
import { backoffMs } from '../../base/backoff.ts';
import { type Clock, sleep } from '../../base/clock.ts';
import { messageOf } from '../../base/errors.ts';
import { type GrpcClient, GrpcError } from './grpc-client.ts';

const EXPORT_PATH = '/opentelemetry.proto.collector.trace.v1.TraceService/Export';
/** The batch's timeout ends the retries. */
const RETRY_BACKOFF = { initialMs: 1000, factor: 2, maxMs: Infinity };
/** CANCELLED, DEADLINE_EXCEEDED, ABORTED, OUT_OF_RANGE, UNAVAILABLE, DATA_LOSS. Source: OTLP specification, "Failures". */
const RETRYABLE_STATUSES = new Set([1, 4, 10, 11, 14, 15]);

export interface RetryOptions {
  readonly clock: Clock;
  /** Covers all attempts for one batch, as in Alertmanager. */
  readonly timeoutMs: number;
  /** Aborts at shutdown: a batch that is waiting then gets one last attempt immediately. */
  readonly closing: AbortSignal;
}

/** Exports spans with OTLP over gRPC and retries transient failures. */
export function grpcExporter(
  client: Pick<GrpcClient, 'call' | 'close'>,
  { clock, timeoutMs, closing }: RetryOptions,
): SpanExporter {
  const send = async (message: Uint8Array): Promise<void> => {
    const deadlineMs = clock.monotonic() + timeoutMs;
    const remainingMs = (): number => Math.max(1, Math.ceil(deadlineMs - clock.monotonic()));
    for (let retry = 0; ; retry++) {
      const delayMs = backoffMs(RETRY_BACKOFF, retry);
      try {
        await client.call(EXPORT_PATH, message, remainingMs());
        return;
      } catch (error) {
        if (!isRetryable(error) || closing.aborted || delayMs >= remainingMs()) throw error;
      }
      await sleep(clock, delayMs, closing);
    }
  };
  return {
    export: (spans, done) => {
      send(ProtobufTraceSerializer.serializeRequest(spans) ?? new Uint8Array()).then(
        () => done({ code: ExportResultCode.SUCCESS }),
        (error: unknown) =>
          done({ code: ExportResultCode.FAILED, error: new Error(messageOf(error)) }),
      );
    },
    shutdown: () => {
      client.close();
      return Promise.resolve();
    },
  };
}

/** Any other error is a connection failure, which gRPC treats as UNAVAILABLE. */
function isRetryable(error: unknown): boolean {
  return !(error instanceof GrpcError) || RETRYABLE_STATUSES.has(error.status);
}
