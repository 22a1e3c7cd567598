import { afterEach, describe, expect, it } from '@jest/globals';
import type { SendResult } from '../../notify/notifier.ts';
import type { ReceiverDeps } from '../deps.ts';
import { discord } from '../kinds/discord/index.ts';
import { discordSchema } from '../kinds/discord/schema.ts';
import { mattermost } from '../kinds/mattermost/index.ts';
import { mattermostSchema } from '../kinds/mattermost/schema.ts';
import { msteams } from '../kinds/msteams/index.ts';
import { msteamsSchema } from '../kinds/msteams/schema.ts';
import { msteamsv2 } from '../kinds/msteamsv2/index.ts';
import { msteamsv2Schema } from '../kinds/msteamsv2/schema.ts';
import { configOf } from '../testing/configs.ts';
import { aNotification } from '../testing/notifications.ts';
import { receiverDeps } from '../testing/samples.ts';
import { failingTemplating } from '../testing/templating.ts';
import { type Responder, startServer } from '../testing/test-server.ts';
import { Opened } from '../testing/using.ts';

const opened = new Opened();
afterEach(() => opened.closeAll());

const FROM_FILE = { webhook_url_file: '/url' };

const builders = {
  discord: (deps: ReceiverDeps) => discord.build(configOf(discordSchema, FROM_FILE), deps),
  mattermost: (deps: ReceiverDeps) => mattermost.build(configOf(mattermostSchema, FROM_FILE), deps),
  msteams: (deps: ReceiverDeps) => msteams.build(configOf(msteamsSchema, FROM_FILE), deps),
  msteamsv2: (deps: ReceiverDeps) => msteamsv2.build(configOf(msteamsv2Schema, FROM_FILE), deps),
};

describe.each(Object.entries(builders))('the webhook of %s', (_kind, build) => {
  function notify(deps: ReceiverDeps, times = 1): Promise<readonly SendResult[]> {
    const notifier = build(deps);
    opened.add({ close: async () => notifier.close?.() });
    const { signal } = new AbortController();
    return Promise.all(
      Array.from({ length: times }, () => notifier.notify(aNotification(), signal)),
    );
  }

  it('is read from its file and trimmed for every notification', async () => {
    const server = opened.add(await startServer());
    let reads = 0;
    const readText = (): Promise<string> => Promise.resolve(` ${server.origin}/${++reads}\n`);
    expect(await notify(receiverDeps({ readText }), 2)).toMatchObject([
      { kind: 'sent' },
      { kind: 'sent' },
    ]);
    expect(server.received.map(({ url }) => url.split('?')[0]).sort()).toEqual(['/1', '/2']);
  });

  it('fails permanently if its file is unreadable', async () => {
    const readText = (): Promise<string> => Promise.reject(new Error('ENOENT'));
    expect(await notify(receiverDeps({ readText }))).toEqual([
      {
        kind: 'failed',
        retry: false,
        reason: 'fileReadError',
        message: 'read webhook_url_file: ENOENT',
      },
    ]);
  });

  it('is not called after a template error, which is permanent', async () => {
    const readText = (): Promise<string> => Promise.resolve('http://127.0.0.1:9');
    expect(await notify(receiverDeps({ readText }, failingTemplating))).toEqual([
      {
        kind: 'failed',
        retry: false,
        reason: 'templateError',
        message: 'template: x:1:2: it failed',
      },
    ]);
  });
});

it('is reported as missing if the Mattermost URL file is empty', async () => {
  const notifier = builders.mattermost(receiverDeps({ readText: () => Promise.resolve('\n') }));
  opened.add({ close: async () => notifier.close?.() });
  expect(await notifier.notify(aNotification(), new AbortController().signal)).toMatchObject({
    retry: false,
    message: 'webhook url missing',
  });
});

it('includes the channel in the error if Mattermost rejects a message', async () => {
  const respond: Responder = (_request, response) => response.writeHead(400).end('no');
  const { origin } = opened.add(await startServer({ respond }));
  const notifier = builders.mattermost(receiverDeps({ readText: () => Promise.resolve(origin) }));
  opened.add({ close: async () => notifier.close?.() });
  expect(await notifier.notify(aNotification(), new AbortController().signal)).toMatchObject({
    retry: false,
    message: 'channel "": unexpected status code 400: no',
  });
});
