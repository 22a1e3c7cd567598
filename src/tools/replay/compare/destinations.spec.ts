import { expect, it } from '@jest/globals';
import { Secret } from '../../../base/secret.ts';
import { loadConfig } from '../../../config/load.ts';
import { importFromKind } from '../../../receivers/import-from-kind.ts';
import { RECEIVER_KINDS, type ReceiverKind, RECEIVERS } from '../../../receivers/kinds.ts';
import { listKey } from '../../../receivers/schema.ts';
import type { Sample } from '../../../receivers/testing/sample.ts';
import { type Destination, destinationsOf } from './destinations.ts';

function load(kind: ReceiverKind, settings: object): readonly Destination[] {
  const { config } = loadConfig({
    file: 'a.yml',
    text: '{ route: { receiver: a }, receivers: [{ name: a }] }',
    extensions: {
      file: 'b.yml',
      text: JSON.stringify({ receivers: [{ name: 'a', [listKey(kind)]: [settings] }] }),
    },
    mode: 'fallback',
  });
  return config.receivers.flatMap((each) => destinationsOf(each, each.name, (text) => text));
}

it.each(RECEIVER_KINDS.filter((kind) => kind !== 'webhook' && kind !== 'email'))(
  'gives %s another address for another URL or key',
  async (kind) => {
    const { sample } = (await importFromKind(kind, 'testing/sample.ts')) as { sample: Sample };
    const [first, same, other] = ['a', 'a', 'b'].map((host) => {
      const entries = Object.entries(sample.settings(`https://${host}.example.org`));
      const revealed = entries.map(([key, value]): [string, unknown] => [
        key,
        value instanceof Secret ? value.reveal() + (sample.hasFixedAddress ? host : '') : value,
      ]);
      const http = kind === 'webex' && { http_config: { authorization: { credentials: 'a' } } };
      return load(kind, { ...Object.fromEntries(revealed), ...http })[0];
    });
    expect(same).toEqual(first);
    expect(other?.address).not.toBe(first?.address);
  },
);

it.each(RECEIVER_KINDS.filter((kind) => kind !== 'webhook'))(
  'declares a role only for keys of %s, and only one',
  (kind) => {
    const { keys, schema } = RECEIVERS[kind];
    const declared = (Object.values(keys) as string[][]).flat().sort();
    expect(declared).toEqual(
      Object.keys(schema.shape())
        .filter((key) => declared.includes(key))
        .sort(),
    );
  },
);
