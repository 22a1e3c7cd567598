import { loadLazyModule } from '../../../base/node/lazy-module.ts';
import type { ReceiverDeps } from '../../deps.ts';
import type { HttpSender } from '../../../go/http-client/http-sender.ts';
import { orAborted, withTimeout } from '../../../base/timeout.ts';
import type * as AwsSdk from './aws-sdk.ts';
import type { SigV4Config } from './schema.ts';

/** A background refresh starts this long before credentials expire. */
const REFRESH_MARGIN_MS = 5 * 60_000;
/** Credentials this close to expiry are not used: they could expire in transit. */
const EXPIRY_MARGIN_MS = 30_000;
/** Source: the timeout of `credential_process` in the AWS SDK for Go. */
const LOOKUP_TIMEOUT_MS = 60_000;

/**
 * Caches the temporary credentials of one integration. The SDK's own cache is not used: it never rereads rotated key
 * files, and after a failed refresh it returns expired credentials, which SNS rejects with a non-retryable 403.
 */
export class AwsIdentityCache {
  readonly #config: SigV4Config;
  readonly #deps: ReceiverDeps;
  #cached: AwsSdk.AwsIdentity | undefined;
  #pending: Promise<AwsSdk.AwsIdentity> | undefined;

  constructor(config: SigV4Config, deps: ReceiverDeps) {
    this.#config = config;
    this.#deps = deps;
  }

  /** Concurrent callers share one lookup; `signal` ends only this caller's wait. */
  async get(sender: HttpSender, signal: AbortSignal): Promise<AwsSdk.AwsIdentity> {
    const { region, accessKey, secretKey, roleArn } = this.#config;
    if (region !== '' && accessKey !== undefined && secretKey && roleArn === undefined) {
      return { region, keys: { accessKeyId: accessKey, secretAccessKey: secretKey.reveal() } };
    }
    const cached = this.#cached;
    const remainingMs = (cached?.expiresAtMs ?? 0) - this.#deps.clock.now();
    if (cached === undefined || remainingMs <= EXPIRY_MARGIN_MS) {
      return orAborted(this.#refresh(sender), signal);
    }
    // A persistent failure is reported once the cached credentials expire.
    if (remainingMs <= REFRESH_MARGIN_MS) this.#refresh(sender).catch(() => undefined);
    return cached;
  }

  #refresh(sender: HttpSender): Promise<AwsSdk.AwsIdentity> {
    this.#pending ??= this.#lookUp(sender).finally(() => (this.#pending = undefined));
    return this.#pending;
  }

  async #lookUp(sender: HttpSender): Promise<AwsSdk.AwsIdentity> {
    const { clock, environment } = this.#deps;
    const { resolveIdentity } = await loadSdk();
    this.#cached = await withTimeout(
      clock,
      LOOKUP_TIMEOUT_MS,
      'get AWS credentials: timeout',
      new AbortController().signal,
      (signal) =>
        orAborted(resolveIdentity(this.#config, { sender, clock, environment, signal }), signal),
    );
    return this.#cached;
  }
}

function loadSdk(): Promise<typeof AwsSdk> {
  return loadLazyModule({ from: import.meta.url, source: './aws-sdk.ts', bundle: './aws-sdk.cjs' });
}
