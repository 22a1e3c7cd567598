import { defaultProvider } from '@aws-sdk/credential-provider-node';
import {
  createCredentialChain,
  fromEnv,
  fromIni,
  fromTemporaryCredentials,
  fromTokenFile,
} from '@aws-sdk/credential-providers';
import { CredentialsProviderError, parseKnownFiles } from '@smithy/core/config';
import { messageOf, stackOf, withStack } from '../../../base/errors.ts';
import type { ReceiverDeps } from '../../deps.ts';
import type { HttpSender } from '../../../go/http-client/http-sender.ts';
import { credentialsError } from './credentials-error.ts';
import type { SigV4Config } from './schema.ts';
import { SdkRequestHandler } from './sdk-request-handler.ts';
import type { AwsKeys } from './signature.ts';

/** The minimum that STS accepts, and the default of the AWS SDK for Go. */
const ROLE_DURATION_SECONDS = 900;
/** Transient errors that AWS reports with a 4xx status. */
const TRANSIENT_CODES = /Throttl|TooManyRequests|RequestLimit|IDPCommunication/;

type Provider = ReturnType<typeof fromEnv>;
type Environment = ReceiverDeps['environment'];

/** The region and credentials that sign a request. */
export interface AwsIdentity {
  readonly region: string;
  readonly keys: AwsKeys;
  /** Wall time; undefined for long-term keys. */
  readonly expiresAtMs?: number | undefined;
}

/** The SDK reads `process.env` itself; `environment` is for the variables that it does not support. */
export interface LookupDeps extends Pick<ReceiverDeps, 'clock' | 'environment'> {
  readonly sender: HttpSender;
  readonly signal: AbortSignal;
}

/** Resolves the region and credentials, without caching. Rejects with a `credentialsError`. */
export async function resolveIdentity(config: SigV4Config, deps: LookupDeps): Promise<AwsIdentity> {
  const { AWS_PROFILE = '', AWS_REGION = '', AWS_DEFAULT_REGION = '' } = deps.environment;
  const profileName = config.profile || AWS_PROFILE;
  const profile = (await parseKnownFiles({ ignoreCache: true }))[profileName || 'default'];
  const region = config.region || AWS_REGION || AWS_DEFAULT_REGION || (profile?.['region'] ?? '');
  if (region === '') {
    const message = 'region not configured in sns.sigv4.region or in default credentials chain';
    throw credentialsError(message, 'permanent');
  }
  // The SDK would silently fall back to another identity, such as the instance role.
  if (profileName !== '' && profile === undefined && config.accessKey === undefined) {
    throw credentialsError(`AWS profile "${profileName}" not found`, 'permanent');
  }
  try {
    const { expiration, ...keys } = await providerFor(config, region, deps)();
    return { region, keys, expiresAtMs: expiration?.getTime() };
  } catch (error) {
    throw translateError(error, deps.sender);
  }
}

function providerFor(config: SigV4Config, region: string, deps: LookupDeps): Provider {
  const { sender, clock, signal, environment } = deps;
  const { accessKey, secretKey, profile, roleArn, externalId, sessionName, tags } = config;
  // The notification is retried as a whole, so the SDK need not retry.
  const clientConfig = {
    requestHandler: new SdkRequestHandler(sender, clock, signal),
    maxAttempts: 1,
  };
  // A region in `clientConfig` would override `sso_region`.
  const init = { clientConfig, parentClientConfig: { region }, ...(profile !== '' && { profile }) };
  // Alertmanager's order. The default chain alone prefers profiles to environment keys and web identity tokens.
  const source: Provider =
    accessKey !== undefined && secretKey !== undefined
      ? async () => ({ accessKeyId: accessKey, secretAccessKey: secretKey.reveal() })
      : createCredentialChain(
          ...(profile === '' ? [] : [fromIni(init)]),
          fromEnv(),
          fromLegacyEnv(environment),
          fromTokenFile(init),
          defaultProvider(init),
        );
  if (roleArn === undefined) return source;
  return fromTemporaryCredentials({
    masterCredentials: source,
    clientConfig: { ...clientConfig, region },
    params: {
      RoleArn: roleArn,
      RoleSessionName: sessionName ?? `tocsin-${clock.now()}`,
      DurationSeconds: ROLE_DURATION_SECONDS,
      ExternalId: externalId,
      Tags: tags && Object.entries(tags).map(([Key, Value]) => ({ Key, Value })),
    },
  });
}

/** `AWS_ACCESS_KEY` and `AWS_SECRET_KEY`: aliases that only the SDK for Go accepts. */
function fromLegacyEnv(environment: Environment): Provider {
  const variable = (name: string): string => environment[name] ?? '';
  return async () => {
    const accessKeyId = variable('AWS_ACCESS_KEY_ID') || variable('AWS_ACCESS_KEY');
    const secretAccessKey = variable('AWS_SECRET_ACCESS_KEY') || variable('AWS_SECRET_KEY');
    const sessionToken = variable('AWS_SESSION_TOKEN');
    if (accessKeyId === '' || secretAccessKey === '') {
      throw new CredentialsProviderError('no credentials in the environment', {});
    }
    return { accessKeyId, secretAccessKey, ...(sessionToken !== '' && { sessionToken }) };
  };
}

/** "No credentials found" is transient: the SDK also reports a metadata timeout that way. */
function translateError(error: unknown, sender: HttpSender): Error {
  const { name, $metadata } = error as Error & { $metadata?: { httpStatusCode?: number } };
  const status = $metadata?.httpStatusCode;
  if (status === undefined) {
    const reason = `get AWS credentials: ${sender.redact(messageOf(error))}`;
    return credentialsError(reason, 'transient', withStack(stackOf(error)));
  }
  const isRejected = status >= 400 && status < 500 && status !== 429 && !TRANSIENT_CODES.test(name);
  // The response's message is omitted: it can quote the request, including the session token.
  const message = `get AWS credentials: unexpected status code ${status}: ${name}`;
  return credentialsError(message, isRejected ? 'permanent' : 'transient');
}
