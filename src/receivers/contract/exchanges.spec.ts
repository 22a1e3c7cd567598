import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { afterEach, describe, expect, it } from '@jest/globals';
import type { Alert } from '../../alerts/alert.ts';
import { loadConfig } from '../../config/load.ts';
import { readYaml } from '../../go/yaml/document.ts';
import { LabelSet } from '../../labels/label-set.ts';
import { Pairs } from '../../labels/pairs.ts';
import type { FlushedAlert, Notification } from '../../notify/notifier.ts';
import type { ReceiverDeps } from '../deps.ts';
import { createHttpSender } from '../../go/http-client/create-http-sender.ts';
import { buildIntegrations } from '../registry.ts';
import { receiverDeps } from '../testing/samples.ts';
import { senderDeps } from '../testing/senders.ts';
import { type Responder, PROTOCOLS, startServer } from '../testing/test-server.ts';
import { Opened } from '../testing/using.ts';

interface Request {
  readonly method: string;
  /** Path and query. */
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

/** The requests that Alertmanager 0.34 sent for one configuration entry, and the responses it got. */
interface Exchange {
  readonly name: string;
  /** `${x*5}` expands to the character repeated five times. */
  readonly item: unknown;
  readonly global: Readonly<Record<string, string>>;
  readonly receiver: string;
  readonly status: FlushedAlert['status'];
  /** Status and body, keyed by a substring of the method and path. */
  readonly responses: Readonly<Record<string, readonly [number, string]>>;
  readonly requests: readonly Request[];
}

const opened = new Opened();
afterEach(() => opened.closeAll());

function exchangesOf(kind: string): readonly Exchange[] {
  const file = new URL(`../kinds/${kind}/golden/exchanges.json`, import.meta.url);
  if (!existsSync(file)) return [];
  return (JSON.parse(readFileSync(file, 'utf8')) as { readonly cases: readonly Exchange[] }).cases;
}

function expanded(text: string): string {
  return text.replace(/\$\{(.)\*(\d+)\}/gu, (_run, character: string, count) =>
    character.repeat(Number(count)),
  );
}

/** Replays the recorded responses. */
function replayResponses({ responses }: Exchange): Responder {
  return ({ method, url }, response) => {
    const matching = Object.entries(responses).filter(([part]) =>
      `${method} ${url}`.includes(part),
    );
    const [status, body] = matching.at(-1)?.[1] ?? [200, '{}'];
    response.writeHead(status).end(body);
  };
}

/** Senders that redirect every request to `origin`. */
function sendersTo(origin: string): ReceiverDeps['createHttpSender'] {
  return (config) => {
    const sender = createHttpSender(config, senderDeps());
    return {
      send: (request) =>
        sender.send({ ...request, url: request.url.replace(new URL(request.url).origin, origin) }),
      redact: (text) => sender.redact(text),
      close: () => sender.close(),
    };
  };
}

const START_MS = Date.parse('2026-01-02T03:04:05.678Z');

function anAlert(status: FlushedAlert['status'], instance: string, generatorUrl: string) {
  const alert: Alert = {
    labels: LabelSet.of({ alertname: 'Down', env: 'x', instance }),
    annotations: Pairs.of({ summary: 'it is down' }),
    startsAtMs: START_MS,
    startsAtDetail: undefined,
    endsAtMs: START_MS + 60_000,
    endsAtDetail: undefined,
    updatedAtMs: START_MS,
    generatorUrl,
    timeout: false,
  };
  return { alert, status };
}

function notificationOf({ receiver, status }: Exchange): Notification {
  return {
    kind: 'alerts',
    receiver,
    groupKey: '{}/{}:{alertname="Down"}',
    groupLabels: Pairs.of({ alertname: 'Down' }),
    routeLabels: Pairs.empty,
    reason: status === 'firing' ? 'new alerts added' : 'all alerts resolved',
    alerts: [
      anAlert(status, 'a<1>', 'http://prometheus.example/graph?a&b'),
      anAlert(status, 'b', ''),
    ],
    nowMs: START_MS + 120_000,
  };
}

/** Unlike Alertmanager, Tocsin reopens a Jira issue before it updates it. */
function inOurOrder({ status, requests }: Exchange): readonly Request[] {
  const isReopened = status === 'firing' && requests.at(-1)?.url.endsWith('/transitions') === true;
  if (!isReopened) return requests;
  return requests.toSorted((a, b) => Number(a.method === 'PUT') - Number(b.method === 'PUT'));
}

const kinds = readdirSync(new URL('../kinds', import.meta.url)).filter(
  (kind) => exchangesOf(kind).length > 0,
);

const cases = kinds.flatMap((kind) => PROTOCOLS.map((protocol) => [kind, protocol] as const));

describe.each(cases)(
  'the receiver %s sends the same requests as Alertmanager over %s',
  (kind, protocol) => {
    it.each(exchangesOf(kind).map((each) => [each.name, each.status, each] as const))(
      '%s, %s',
      async (_name, _status, each) => {
        const server = opened.add(await startServer({ protocol, respond: replayResponses(each) }));
        const text = expanded(
          JSON.stringify({
            global: each.global,
            route: { receiver: each.receiver },
            receivers: [{ name: each.receiver, [`${kind}_configs`]: [each.item] }],
          }),
        );
        const { config } = loadConfig({ text, file: 'golden.yml', mode: 'fallback' });
        const deps = {
          ...receiverDeps(),
          readYaml,
          externalUrl: 'http://alerts.example/am',
          createHttpSender: sendersTo(server.origin),
        };
        const [integration] = buildIntegrations(config.receivers, deps).get(each.receiver) ?? [];
        opened.add({ close: async () => integration?.notifier.close?.() });
        const { signal } = new AbortController();
        expect(await integration?.notifier.notify(notificationOf(each), signal)).toMatchObject({
          kind: 'sent',
        });
        const expected = inOurOrder(each).map((request) => ({
          ...request,
          body: expanded(request.body),
        }));
        expect(server.received).toMatchObject(expected);
      },
    );
  },
);
