import { describe, expect, it } from '@jest/globals';
import type { SectionDocs } from '../../base/schema/key-docs.ts';
import { treeOf } from '../../base/schema/scalar.ts';
import { readTree, type Schema } from '../../base/schema/schema.ts';
import type { ReceiverDefinition } from '../definition.ts';
import { importFromKind } from '../import-from-kind.ts';
import type { GivenSettings } from '../kind-schema.ts';
import { RECEIVERS, type SendingKind } from '../kinds.ts';
import { configOf } from '../testing/configs.ts';
import { aNotification } from '../testing/notifications.ts';
import type { Sample } from '../testing/sample.ts';
import { receiverDeps, SAMPLES } from '../testing/samples.ts';
import { ScriptedSender } from '../testing/scripted-sender.ts';
import { failingTemplating, realTemplating } from '../testing/templating.ts';

const ORIGIN = 'https://service.example';
const BROKEN = '{{ index .Alerts 99 }}';
const templating = realTemplating();

/** Without these values a notification could be misrouted, so it is not sent. */
const DESTINATION_KEYS: Partial<Record<SendingKind, readonly string[]>> = {
  jira: ['project', 'issue_type'],
  ntfy: ['topic'],
  rocketchat: ['channel'],
  sns: ['topic_arn', 'phone_number', 'target_arn'],
  victorops: ['routing_key'],
  webex: ['room_id'],
  wechat: ['agent_id'],
};

/** The types that have templates by default. */
const kinds = [...SAMPLES.keys()].filter((kind) => !['webhook', 'incidentio'].includes(kind));

/** `template` as the value of a key that takes a string, a list or a map; undefined for any other key. */
function valueFor(schema: Schema<unknown> | undefined, template: string): unknown {
  if (schema === undefined) return undefined;
  const results = [template, [template], { name: template }].map((each) =>
    readTree(schema, treeOf(each)),
  );
  return results.flatMap((result) => ('value' in result ? [result.value] : []))[0];
}

describe.each(kinds as SendingKind[])('the template fallback of %s', (kind) => {
  it('replaces only the value that fails', async () => {
    const definition: ReceiverDefinition<unknown> = RECEIVERS[kind];
    const { sample } = (await importFromKind(kind, 'testing/sample.ts')) as { sample: Sample };
    const { docs } = (await importFromKind(kind, 'schema.docs.ts')) as { docs: SectionDocs };
    const shape = definition.schema.shape();
    const keys = Object.entries(docs.keys)
      .filter(([key, each]) => typeof each === 'object' && each.template && !/api_url/.test(key))
      .map(([key]) => key)
      .filter((key) => valueFor(shape[key], BROKEN) !== undefined);
    /** The keys whose rendered values were sent; undefined if nothing was. */
    const sentWithout = async (broken?: string): Promise<readonly string[] | undefined> => {
      const settings: GivenSettings = Object.fromEntries(
        keys.map((key) => [
          key,
          valueFor(shape[key], key === broken ? BROKEN : `{{ "x-${key}-x" }}`),
        ]),
      );
      const sender = new ScriptedSender(...Array<string>(5).fill(sample.reply?.body ?? ''));
      const deps = { ...receiverDeps({}, templating), createHttpSender: () => sender };
      const config = configOf(definition.schema, { ...sample.settings(ORIGIN), ...settings });
      await definition.build(config, deps).notify(aNotification(), new AbortController().signal);
      const sent = sender.requests.map(({ url, body }) => url + body).join('\n');
      return sent === '' ? undefined : keys.filter((key) => sent.includes(`x-${key}-x`));
    };

    const all = (await sentWithout()) ?? [];
    expect(all).not.toEqual([]);
    const unsent: string[] = [];
    for (const key of keys) {
      const sent = await sentWithout(key);
      if (sent === undefined) unsent.push(key);
      else expect([key, sent]).toEqual([key, all.filter((each) => each !== key)]);
    }
    expect(unsent).toEqual(DESTINATION_KEYS[kind] ?? []);
  });

  it('fails permanently without a request if it is disabled', async () => {
    const sender = new ScriptedSender();
    const deps = { ...receiverDeps({}, failingTemplating), createHttpSender: () => sender };
    const notifier = SAMPLES.get(kind)?.build(ORIGIN, deps);
    const result = await notifier?.notify(aNotification(), new AbortController().signal);
    const message = 'template: x:1:2: it failed';
    expect(result).toEqual({ kind: 'failed', retry: false, reason: 'templateError', message });
    expect(sender.requests).toEqual([]);
  });
});
