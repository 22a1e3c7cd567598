import { NodeClock } from '../base/node/node-clock.ts';
import { NodeRandom } from '../base/node/node-random.ts';
import { readTextFile } from '../base/node/text-file.ts';
import { createHttpSender } from '../http-client/create-http-sender.ts';
import { nodeSenderDeps } from '../http-client/node-sender-deps.ts';
import { DEFAULT_HTTP_CONFIG, type HttpConfig } from '../http-client/config/schema.ts';
import { streamingFetch } from '../http-client/sender-fetch.ts';
import type { CliIo } from './io.ts';

/** A list of alerts or silences can be far longer than a response to a notification. */
const MAX_RESPONSE_BYTES = 500 * 1024 * 1024;

/** A `fetch` that applies an `http_config`. */
export interface HttpClient {
  readonly fetch: typeof fetch;
  /** The names in `http_headers`, in lower case. */
  readonly configuredHeaders?: ReadonlySet<string>;
  readonly close: () => Promise<void>;
}

/** `file` is the value of `--http.config.file`. @throws ConfigError, or a file system error */
export async function openHttpClient(file: string | undefined, io: CliIo): Promise<HttpClient> {
  const config = file === undefined ? DEFAULT_HTTP_CONFIG : await readConfig(file, io);
  const sender = createHttpSender(config, nodeSenderDeps(new NodeClock(), new NodeRandom()));
  return {
    fetch: streamingFetch(sender, MAX_RESPONSE_BYTES),
    configuredHeaders: new Set(Object.keys(config.httpHeaders).map((name) => name.toLowerCase())),
    close: () => sender.close(),
  };
}

async function readConfig(file: string, io: CliIo): Promise<HttpConfig> {
  const { loadHttpConfig } = await import('../config/http-config-file.ts');
  return loadHttpConfig({ file, text: await readTextFile(file) }, (message) =>
    io.err(`warning: ${message}\n`),
  );
}
