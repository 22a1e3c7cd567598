import { Secret } from '../../base/secret.ts';
import { TimeSlices } from '../../base/time-slices.ts';
import type { ReceiverDefinition } from '../definition.ts';
import type { ReceiverDeps } from '../deps.ts';
import { importFromKind } from '../import-from-kind.ts';
import { Deliveries } from '../kinds/email/deliveries.ts';
import { PooledSmtpSender } from '../kinds/email/pooled-smtp-sender.ts';
import { RequestRenderer } from '../kinds/http/request-renderer.ts';
import { createHttpSender, tokensOf } from '../../go/http-client/create-http-sender.ts';
import type { HttpSenderDeps } from '../../go/http-client/create-http-sender.ts';
import { DEFAULT_HTTP_CONFIG, type HttpConfig } from '../../go/http-client/config/schema.ts';
import { RECEIVER_KINDS, RECEIVERS, type SendingKind } from '../kinds.ts';
import { configOf } from './configs.ts';
import type { Buildable, Sample } from './sample.ts';
import { senderDeps } from './senders.ts';
import { plainTemplating } from './templating.ts';

export function receiverDeps(
  changes: Partial<HttpSenderDeps> = {},
  templating = plainTemplating,
): ReceiverDeps {
  const deps = senderDeps(changes);
  return {
    clock: deps.clock,
    slices: new TimeSlices(deps.clock),
    readText: deps.readText,
    createHttpSender: (config) => createHttpSender(config, deps),
    externalUrl: 'http://alerts.example',
    templating,
    requests: new RequestRenderer(),
    calls: {
      language: 'en',
      links: {
        urlOf: () => undefined,
        shouldOfferInclusion: () => false,
      },
    },
    environment: deps.environment,
    readYaml: () => ({ tree: undefined, problems: ['no YAML here'] }),
    mail: {
      createSender: (config) =>
        new PooledSmtpSender(config, { ...deps, tokensOf: (each) => tokensOf(each, deps) }),
      hostname: 'alerts.example',
      random: deps.random,
      deliveries: new Deliveries(deps.clock),
    },
  };
}

const PLAIN: HttpConfig = {
  ...DEFAULT_HTTP_CONFIG,
  httpHeaders: { 'X-Own': { values: [], secrets: [new Secret('header-secret')], files: [] } },
};
const AUTHORIZED: HttpConfig = {
  ...PLAIN,
  authorization: { type: 'Bearer', credentials: new Secret('top-secret-token') },
};

/** Redirects every request to `origin`. */
function redirected(deps: ReceiverDeps, origin: string): ReceiverDeps {
  const onward = (url: string): string => url.replace(new URL(url).origin, origin);
  const createHttpSender: ReceiverDeps['createHttpSender'] = (config) => {
    const sender = deps.createHttpSender(config);
    return {
      send: (request) => sender.send({ ...request, url: onward(request.url) }),
      redact: (text) => sender.redact(text),
      close: () => sender.close(),
    };
  };
  return { ...deps, createHttpSender };
}

const webhook: Buildable = {
  secrets: ['top-secret-token', 'header-secret', 'path-secret', 'query-secret'],
  build: (origin, deps) =>
    RECEIVERS.webhook.build(
      {
        sendResolved: true,
        http: AUTHORIZED,
        url: new Secret(`${origin}/path-secret?key=query-secret`),
        maxAlerts: 0,
        timeoutMs: 0,
      },
      deps,
    ),
};

async function sampleOf(kind: SendingKind): Promise<Buildable> {
  const { sample } = (await importFromKind(kind, 'testing/sample.ts')) as {
    readonly sample: Sample;
  };
  const http = sample.takesAuthorization === true ? AUTHORIZED : PLAIN;
  const definition: ReceiverDefinition<unknown> = RECEIVERS[kind];
  return {
    ...sample,
    secrets: ['top-secret-token', 'header-secret', ...sample.secrets],
    build: (origin, deps) =>
      definition.build(
        configOf(definition.schema, sample.settings(origin), http),
        sample.hasFixedAddress === true ? redirected(deps, origin) : deps,
      ),
  };
}

/** One sample per HTTP-based type. */
export const SAMPLES: ReadonlyMap<string, Buildable> = new Map([
  ['webhook', webhook],
  ...(await Promise.all(
    RECEIVER_KINDS.filter((kind) => kind !== 'webhook')
      .filter((kind) => kind !== 'email')
      .map(async (kind) => [kind, await sampleOf(kind)] as const),
  )),
]);
