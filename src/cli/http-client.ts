import { Readable } from 'node:stream';
import { NodeClock } from '../base/node/node-clock.ts';
import { NodeRandom } from '../base/node/node-random.ts';
import { readTextFile } from '../base/node/text-file.ts';
import { createHttpSender } from '../go/http-client/create-http-sender.ts';
import { nodeSenderDeps } from '../go/http-client/node-sender-deps.ts';
import { DEFAULT_HTTP_CONFIG, type HttpConfig } from '../go/http-client/config/schema.ts';
import type { HttpRequest, HttpResponse, HttpSender } from '../go/http-client/http-sender.ts';
import type { CliIo } from './io.ts';

/** A list of alerts or silences can be far longer than a response to a notification. */
const MAX_RESPONSE_BYTES = 500 * 1024 * 1024;

/** The part of `fetch` that commands use. The real `Response` would load undici, a quarter of a command's time. */
export type ApiFetch = (
  target: URL,
  request: Pick<HttpRequest, 'method' | 'headers' | 'signal'> & { readonly body?: string },
) => Promise<ApiResponse>;

export interface ApiResponse {
  readonly status: number;
  readonly headers: Pick<Headers, 'get'>;
  readonly body: AsyncIterable<Uint8Array> | null;
}

/** Applies an `http_config`. */
export interface HttpClient {
  readonly fetch: ApiFetch;
  /** The names in `http_headers`, in lower case. */
  readonly configuredHeaders?: ReadonlySet<string>;
  readonly close: () => Promise<void>;
}

/** `file` is the value of `--http.config.file`. @throws ConfigError, or a file system error */
export async function openHttpClient(file: string | undefined, io: CliIo): Promise<HttpClient> {
  const config = file === undefined ? DEFAULT_HTTP_CONFIG : await readConfig(file, io);
  const sender = createHttpSender(config, nodeSenderDeps(new NodeClock(), new NodeRandom()));
  return {
    fetch: streamingFetch(sender),
    configuredHeaders: new Set(Object.keys(config.httpHeaders).map((name) => name.toLowerCase())),
    close: () => sender.close(),
  };
}

/** Resolves as soon as a 200 response starts. Read its body at once: there is no backpressure. */
function streamingFetch(sender: HttpSender): ApiFetch {
  return (target, request) =>
    new Promise((resolve, reject) => {
      // An error is delivered to the reader, who may not have begun yet.
      const body = new Readable({ read: () => undefined }).on('error', reject);
      const respond = ({ status, headers }: Pick<HttpResponse, 'status' | 'headers'>): void =>
        resolve({ status, body, headers: { get: (name) => headers[name]?.toString() ?? null } });
      const streamBody: HttpRequest['streamBody'] = (headers) => {
        respond({ status: 200, headers });
        return (chunk) => void body.push(chunk);
      };
      const limits = { needsFullBody: true, maxResponseBytes: MAX_RESPONSE_BYTES };
      sender.send({ body: '', ...request, ...limits, url: target.href, streamBody }).then(
        (response) => {
          if (response.body !== '') body.push(response.body);
          body.push(null);
          respond(response);
        },
        (error: unknown) => body.destroy(error as Error),
      );
    });
}

async function readConfig(file: string, io: CliIo): Promise<HttpConfig> {
  const { loadHttpConfig } = await import('../config/http-config-file.ts');
  return loadHttpConfig({ file, text: await readTextFile(file) }, (message) =>
    io.err(`warning: ${message}\n`),
  );
}
