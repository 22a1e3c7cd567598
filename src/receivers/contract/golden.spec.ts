import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { afterEach, describe, expect, it } from '@jest/globals';
import { loadConfig } from '../../config/load.ts';
import { readYaml } from '../../go/yaml/document.ts';
import type { FlushedAlert } from '../../notify/notifier.ts';
import { buildIntegrations } from '../registry.ts';
import { aFlushedAlert, aNotification } from '../testing/notifications.ts';
import { receiverDeps, SAMPLES } from '../testing/samples.ts';
import { PROTOCOLS, startServer } from '../testing/test-server.ts';
import { Opened } from '../testing/using.ts';

/** Alertmanager's request for one configuration entry. The templates rendered their own name and the status. */
interface GoldenCase {
  readonly name: string;
  /** `ORIGIN` is the test server; `${x*5}` expands to the character repeated five times. */
  readonly item: unknown;
  readonly status: FlushedAlert['status'];
  readonly request: {
    readonly method: string;
    readonly url: string;
    readonly headers: Readonly<Record<string, string>>;
    readonly body: string;
  };
}

const opened = new Opened();
afterEach(() => opened.closeAll());

function goldenOf(kind: string): readonly GoldenCase[] {
  const file = new URL(`../kinds/${kind}/golden/requests.json`, import.meta.url);
  if (!existsSync(file)) return [];
  return (JSON.parse(readFileSync(file, 'utf8')) as { readonly cases: readonly GoldenCase[] })
    .cases;
}

function expanded(text: string): string {
  return text.replace(/\$\{(.)\*(\d+)\}/gu, (_run, character: string, count) =>
    character.repeat(Number(count)),
  );
}

const kinds = readdirSync(new URL('../kinds', import.meta.url)).filter(
  (kind) => goldenOf(kind).length > 0,
);

const cases = kinds.flatMap((kind) => PROTOCOLS.map((protocol) => [kind, protocol] as const));

describe.each(cases)(
  'the receiver %s sends the same payload as Alertmanager over %s',
  (kind, protocol) => {
    it.each(goldenOf(kind).map((each) => [each.name, each] as const))('%s', async (_name, each) => {
      const reply = SAMPLES.get(kind)?.reply ?? { type: 'text/plain', body: '' };
      const server = opened.add(
        await startServer({
          protocol,
          respond: (_request, response) =>
            void response
              .writeHead(response.statusCode, { 'content-type': reply.type })
              .end(reply.body),
        }),
      );
      const item = expanded(JSON.stringify(each.item)).replaceAll('ORIGIN', server.origin);
      const text = `{ route: { receiver: r }, receivers: [{ name: r, ${kind}_configs: [${item}] }] }`;
      const { config } = loadConfig({ text, file: 'golden.yml', mode: 'fallback' });
      const deps = { ...receiverDeps(), readYaml };
      const [integration] = buildIntegrations(config.receivers, deps).get('r') ?? [];
      if (integration === undefined) throw new Error('no integration');
      opened.add({ close: async () => integration.notifier.close?.() });
      const notification = aNotification({ alerts: [aFlushedAlert(each.status)] });
      const result = await integration.notifier.notify(notification, new AbortController().signal);
      expect(result).toMatchObject({ kind: 'sent' });
      const { method, url, headers, body } = each.request;
      expect(server.received).toMatchObject([{ method, url, headers, body: expanded(body) }]);
    });
  },
);
