import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { MINUTE_MS } from '../../../base/duration.ts';
import { Secret } from '../../../base/secret.ts';
import { ManualClock } from '../../../base/testing/manual-clock.ts';
import type { Notifier, SendResult } from '../../../notify/notifier.ts';
import { DEFAULT_HTTP_CONFIG, type HttpConfig } from '../../../go/http-client/config/schema.ts';
import { fixture } from '../../testing/certificates.ts';
import { configOf } from '../../testing/configs.ts';
import { aNotification } from '../../testing/notifications.ts';
import { receiverDeps } from '../../testing/samples.ts';
import {
  type Responder,
  type Received,
  startServer,
  type TestServer,
} from '../../testing/test-server.ts';
import { startProxy } from '../../testing/test-proxy.ts';
import { Opened, turns } from '../../testing/using.ts';
import { sns } from './index.ts';
import { snsSchema } from './schema.ts';
import { signed } from './signature.ts';

const ROLE = 'arn:aws:iam::123456789012:role/alerts';
const ENV_KEYS = { AWS_ACCESS_KEY_ID: 'ENV', AWS_SECRET_ACCESS_KEY: 'env-secret' };
const SANDBOX_ENV = { ...process.env };

const opened = new Opened();
let aws: TestServer;
/** The container and instance metadata endpoints, which have no TLS. */
let metadataServer: TestServer;
let clock: ManualClock;
let home: string;
/** Replaces the mock's STS response. */
let stsOverride: Responder | undefined;

beforeEach(async () => {
  clock = new ManualClock(Date.now());
  home = mkdtempSync(join(tmpdir(), 'tocsin-aws-'));
  stsOverride = undefined;
  aws = opened.add(await startServer({ respond: mockAws }));
  metadataServer = opened.add(await startServer({ protocol: 'plain HTTP', respond: mockAws }));
  setEnv({
    HOME: home,
    AWS_REGION: 'eu-west-1',
    AWS_ENDPOINT_URL: aws.origin,
    AWS_EC2_METADATA_SERVICE_ENDPOINT: metadataServer.origin,
    AWS_CONFIG_FILE: join(home, 'config'),
    AWS_SHARED_CREDENTIALS_FILE: join(home, 'credentials'),
  });
});

afterEach(async () => {
  await opened.closeAll();
  rmSync(home, { recursive: true });
  for (const name of Object.keys(process.env)) Reflect.deleteProperty(process.env, name);
  setEnv(SANDBOX_ENV);
});

function setEnv(variables: NodeJS.ProcessEnv): void {
  Object.assign(process.env, variables);
}

function writeFile(name: string, text: string): string {
  const path = join(home, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  return path;
}

function keysProfile(name: string, id: string): string {
  return `[${name}]\naws_access_key_id = ${id}\naws_secret_access_key = file-secret\n`;
}

/** SNS, STS, SSO and the container and instance metadata endpoints. Credentials last an hour. */
const mockAws: Responder = (request, response) => {
  const action = formOf(request)['Action'] ?? '';
  const expiration = new Date(clock.now() + 60 * MINUTE_MS);
  const json = (body: object): void => void response.end(JSON.stringify(body));
  const metadata = { SecretAccessKey: 's', Token: 't', Expiration: expiration };
  if (action.startsWith('AssumeRole') && stsOverride !== undefined) stsOverride(request, response);
  else if (action.startsWith('AssumeRole')) {
    response.end(`<${action}Response><${action}Result><Credentials>
      <AccessKeyId>ROLE${stsRequests().length}</AccessKeyId><SecretAccessKey>s</SecretAccessKey>
      <SessionToken>t</SessionToken><Expiration>${expiration.toISOString()}</Expiration>
      </Credentials></${action}Result></${action}Response>`);
  } else if (request.url.startsWith('/federation/credentials')) {
    const keys = { accessKeyId: 'SSO', secretAccessKey: 's', sessionToken: 't' };
    json({ roleCredentials: { ...keys, expiration: expiration.getTime() } });
  } else if (request.url === '/container') json({ AccessKeyId: 'ECS', ...metadata });
  else if (request.url.endsWith('/instance-role')) json({ AccessKeyId: 'EC2', ...metadata });
  else response.end(request.url.endsWith('/security-credentials/') ? 'instance-role' : 'ok');
};

function stsError(status: number, code: string): Responder {
  const body = `<ErrorResponse><Error><Code>${code}</Code><Message>token t</Message></Error></ErrorResponse>`;
  return (_request, response) => void response.writeHead(status).end(body);
}

function formOf(request: Received | undefined): Record<string, string> {
  return Object.fromEntries(new URLSearchParams(request?.body));
}

function stsRequests(): readonly Received[] {
  return aws.received.filter(({ body }) => body.includes('Action=AssumeRole'));
}

/** The access key and region that signed a request. */
function signerOf(request: Received | undefined): string | undefined {
  return /Credential=(\w+)\/\d+\/([^/]+)/
    .exec(request?.headers.authorization ?? '')
    ?.slice(1)
    .join(' ');
}

function build(sigv4: Record<string, unknown> = {}, http?: HttpConfig): Notifier {
  const config = configOf(snsSchema, { topic_arn: 'arn:t', sigv4 }, http);
  const notifier = sns.build(config, receiverDeps({ clock, environment: process.env }));
  opened.add({ close: async () => notifier.close?.() });
  return notifier;
}

function notify(notifier: Notifier, signal = new AbortController().signal): Promise<SendResult> {
  return notifier.notify(aNotification(), signal);
}

/** Sends a notification and returns its signer. */
async function publish(notifier: Notifier): Promise<string | undefined> {
  expect(await notify(notifier)).toMatchObject({ kind: 'sent' });
  return signerOf(aws.received.findLast(({ body }) => body.includes('Action=Publish')));
}

describe('credential sources', () => {
  it('prefers configured keys to the environment', async () => {
    setEnv(ENV_KEYS);
    const keys = { access_key: 'OWN', secret_key: new Secret('own-secret') };
    expect(await publish(build(keys))).toBe('OWN eu-west-1');
    expect(await publish(build({ ...keys, region: 'eu-central-1' }))).toBe('OWN eu-central-1');
  });

  it('prefers sigv4.profile to environment keys, and those to AWS_PROFILE', async () => {
    writeFile('credentials', keysProfile('named', 'NAMED'));
    setEnv({ ...ENV_KEYS, AWS_PROFILE: 'named' });
    expect(await publish(build({ profile: 'named' }))).toBe('NAMED eu-west-1');
    expect(await publish(build())).toBe('ENV eu-west-1');
  });

  it('accepts the legacy variable names', async () => {
    setEnv({ AWS_ACCESS_KEY: 'OLD', AWS_SECRET_KEY: 'old-secret' });
    setEnv({ AWS_REGION: '', AWS_DEFAULT_REGION: 'us-west-2' });
    expect(await publish(build())).toBe('OLD us-west-2');
  });

  it('reads the default profile and picks up rotated keys', async () => {
    setEnv({ AWS_REGION: '' });
    writeFile('config', '[default]\nregion = us-east-2\n');
    writeFile('credentials', keysProfile('default', 'FIRST'));
    const notifier = build();
    expect(await publish(notifier)).toBe('FIRST us-east-2');
    writeFile('credentials', keysProfile('default', 'SECOND'));
    expect(await publish(notifier)).toBe('SECOND us-east-2');
  });

  it('assumes the role of a profile with an inline comment and a session name', async () => {
    writeFile('credentials', keysProfile('base', 'BASE'));
    writeFile(
      'config',
      `[profile alerts]\nrole_arn = ${ROLE} # production\nrole_session_name = paging\nsource_profile = base\n`,
    );
    expect(await publish(build({ profile: 'alerts' }))).toBe('ROLE1 eu-west-1');
    expect(formOf(aws.received[0])).toMatchObject({ RoleArn: ROLE, RoleSessionName: 'paging' });
    expect(signerOf(aws.received[0])).toBe('BASE eu-west-1');
  });

  it('prefers a web identity token to the default profile', async () => {
    writeFile('credentials', keysProfile('default', 'FILE'));
    setEnv({ AWS_ROLE_ARN: ROLE, AWS_WEB_IDENTITY_TOKEN_FILE: writeFile('token', 'jwt') });
    expect(await publish(build())).toBe('ROLE1 eu-west-1');
    expect(formOf(aws.received[0])).toMatchObject({ RoleArn: ROLE, WebIdentityToken: 'jwt' });
  });

  it('runs credential_process', async () => {
    const output = { Version: 1, AccessKeyId: 'PROCESS', SecretAccessKey: 's' };
    const path = writeFile('output.json', JSON.stringify(output));
    writeFile('config', `[default]\ncredential_process = cat ${path}\n`);
    expect(await publish(build())).toBe('PROCESS eu-west-1');
  });

  it('uses a cached SSO token', async () => {
    const startUrl = `${aws.origin}/start`;
    const token = { accessToken: 'sso-token', expiresAt: '2099-01-01T00:00:00Z' };
    const name = createHash('sha1').update(startUrl).digest('hex');
    writeFile(`.aws/sso/cache/${name}.json`, JSON.stringify(token));
    writeFile(
      'config',
      `[default]\nsso_start_url = ${startUrl}\nsso_region = us-east-1\nsso_account_id = 1\nsso_role_name = pager\n`,
    );
    expect(await publish(build())).toBe('SSO eu-west-1');
    expect(aws.received[0]?.url).toContain('role_name=pager');
    expect(aws.received[0]?.headers['x-amz-sso_bearer_token']).toBe('sso-token');
  });

  it('queries the container endpoint', async () => {
    setEnv({ AWS_CONTAINER_CREDENTIALS_FULL_URI: `${metadataServer.origin}/container` });
    expect(await publish(build())).toBe('ECS eu-west-1');
  });

  it('queries instance metadata at AWS_EC2_METADATA_SERVICE_ENDPOINT', async () => {
    setEnv({ AWS_EC2_METADATA_DISABLED: 'false' });
    expect(await publish(build())).toBe('EC2 eu-west-1');
  });

  it('retries when no source has credentials', async () => {
    expect(await notify(build())).toMatchObject({ kind: 'failed', retry: true });
    expect(aws.received).toEqual([]);
  });

  it.each([
    [{}, 'region not configured in sns.sigv4.region or in default credentials chain'],
    [{ region: 'eu-west-1', profile: 'typo' }, 'AWS profile "typo" not found'],
  ])('does not retry with sigv4 %j', async (sigv4, message) => {
    setEnv({ ...ENV_KEYS, AWS_REGION: '' });
    expect(await notify(build(sigv4))).toMatchObject({ kind: 'failed', retry: false, message });
  });
});

describe('role_arn', () => {
  const sigv4 = { role_arn: ROLE, external_id: 'tenant' };
  beforeEach(() => setEnv(ENV_KEYS));

  it('calls STS once for concurrent notifications', async () => {
    const notifier = build(sigv4);
    // Fewer than a batch of requests, because the clock does not advance.
    const signers = await Promise.all(Array.from({ length: 30 }, () => publish(notifier)));
    expect(new Set(signers)).toEqual(new Set(['ROLE1 eu-west-1']));
    expect(stsRequests().map(formOf)).toMatchObject([{ RoleArn: ROLE, ExternalId: 'tenant' }]);
  });

  it('names and tags the role session', async () => {
    await publish(build({ ...sigv4, session_name: 'alerts', tags: { team: 'shop' } }));
    expect(stsRequests().map(formOf)).toMatchObject([
      { RoleSessionName: 'alerts', 'Tags.member.1.Key': 'team', 'Tags.member.1.Value': 'shop' },
    ]);
  });

  it('sends the STS request as it was signed', async () => {
    await publish(build(sigv4));
    const [{ headers, body }] = stsRequests() as [Received];
    const names = /SignedHeaders=([^,]+)/.exec(headers.authorization ?? '')?.[1]?.split(';') ?? [];
    const covered = Object.fromEntries(
      names.filter((name) => name !== 'host').map((name) => [name, String(headers[name])]),
    );
    const nowMs = Date.parse(
      String(headers['x-amz-date']).replace(/(....)(..)(..T..)(..)/, '$1-$2-$3:$4:'),
    );
    const expected = signed(
      { method: 'POST', url: `https://${headers.host ?? ''}/`, headers: covered, body },
      { accessKeyId: 'ENV', secretAccessKey: 'env-secret' },
      { region: 'eu-west-1', service: 'sts', nowMs },
    );
    expect(headers.authorization).toBe(expected['authorization']);
  });

  it('applies the TLS settings of http_config to STS', async () => {
    const trusting = (ca: string): Notifier =>
      build(sigv4, { ...DEFAULT_HTTP_CONFIG, tls: { insecureSkipVerify: false, ca: fixture(ca) } });
    expect(await notify(trusting('other-ca'))).toMatchObject({ kind: 'failed' });
    expect(stsRequests()).toEqual([]);
    expect(await publish(trusting('ca'))).toBe('ROLE1 eu-west-1');
  });

  it('applies the proxy settings of http_config to STS', async () => {
    const { port, requests } = opened.add(await startProxy());
    const proxy = { ...DEFAULT_HTTP_CONFIG.proxy, proxyUrl: `http://127.0.0.1:${port}` };
    expect(await publish(build(sigv4, { ...DEFAULT_HTTP_CONFIG, proxy }))).toBe('ROLE1 eu-west-1');
    expect(requests).toHaveLength(aws.connections());
  });

  it('refreshes in the background and never uses expired credentials', async () => {
    const notifier = build(sigv4);
    await publish(notifier);
    await clock.advance(54 * MINUTE_MS);
    expect(await publish(notifier)).toBe('ROLE1 eu-west-1');
    expect(stsRequests()).toHaveLength(1);

    stsOverride = stsError(503, 'ServiceUnavailable');
    await clock.advance(MINUTE_MS);
    expect(await publish(notifier)).toBe('ROLE1 eu-west-1');
    while (stsRequests().length < 2) await turns(1);
    await clock.advance(5 * MINUTE_MS);
    expect(await notify(notifier)).toMatchObject({ kind: 'failed', retry: true });

    stsOverride = undefined;
    expect(await publish(notifier)).toBe(`ROLE${stsRequests().length} eu-west-1`);
  });

  it('continues a shared lookup when its first caller is cancelled', async () => {
    const notifier = build(sigv4);
    const controller = new AbortController();
    const [cancelled, other] = [notify(notifier, controller.signal), notify(notifier)];
    controller.abort();
    expect(await cancelled).toMatchObject({ kind: 'failed' });
    expect(await other).toMatchObject({ kind: 'sent' });
  });

  it('times out an STS request after ten seconds', async () => {
    stsOverride = () => undefined;
    const result = notify(build(sigv4));
    while (stsRequests().length === 0) await turns(1);
    await clock.advance(10_000);
    expect(await result).toMatchObject({ kind: 'failed', retry: true });
  });

  it.each([
    [403, 'AccessDenied', false],
    [400, 'Throttling', true],
    [500, 'InternalFailure', true],
  ])('reports STS error %i %s with retry %p', async (status, code, retry) => {
    stsOverride = stsError(status, code);
    const message = `get AWS credentials: unexpected status code ${status}: ${code}`;
    expect(await notify(build(sigv4))).toMatchObject({ kind: 'failed', retry, message });
  });
});
