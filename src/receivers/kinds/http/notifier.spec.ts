import { describe, expect, it } from '@jest/globals';
import { object, readTree } from '../../../base/schema/schema.ts';
import { Secret } from '../../../base/secret.ts';
import { stub } from '../../../base/testing/stub.ts';
import { readYaml } from '../../../go/yaml/document.ts';
import type { HttpSender } from '../../../go/http-client/http-sender.ts';
import { Pairs } from '../../../labels/pairs.ts';
import type {
  FlushedAlert,
  Notification,
  Notifier,
  ReceiverData,
  SendResult,
} from '../../../notify/notifier.ts';
import type { CallDeps } from '../../calls/call.ts';
import type { GivenSettings } from '../../kind-schema.ts';
import type { Templating } from '../../templating.ts';
import { configOf } from '../../testing/configs.ts';
import { aFlushedAlert, aNotification } from '../../testing/notifications.ts';
import { receiverDeps } from '../../testing/samples.ts';
import { type Scripted, ScriptedSender } from '../../testing/scripted-sender.ts';
import { realTemplating } from '../../testing/templating.ts';
import { http } from './index.ts';

const real = realTemplating();
/** The registry gives this integration the compact texts. */
const templating: Templating = {
  render: (notification, make) =>
    real.render(notification, make, {
      isCompact: true,
      configured: new Set(['{{ .GroupLabels.job }}']),
    }),
  renderOne: (notification, template) => real.renderOne(notification, template),
};

/** `url_file` contains its own path. */
function build(settings: GivenSettings, sender: HttpSender = new ScriptedSender()): Notifier {
  const config = configOf(http.schema, { url: new Secret('https://service.test/'), ...settings });
  const deps = receiverDeps({ readText: (path) => Promise.resolve(path) }, templating);
  const links: CallDeps['links'] = {
    ...deps.calls.links,
    urlOf: ({ recipient, nowMs }) => `https://tocsin.test/${recipient}/${nowMs}`,
  };
  return http.build(config, {
    ...deps,
    calls: { ...deps.calls, links },
    createHttpSender: () => sender,
  });
}

async function send(
  settings: GivenSettings,
  changes: Partial<Notification> = {},
  reply: Scripted = '',
): Promise<{ readonly result: SendResult; readonly body: string | undefined }> {
  const sender = new ScriptedSender(reply);
  const { signal } = new AbortController();
  const result = await build(settings, sender).notify(aNotification(changes), signal);
  return { result, body: sender.requests[0]?.body };
}

describe('an http request', () => {
  it.each([
    ['+15555550100', '"+15555550100"'],
    ['0123456701', '"0123456701"'],
    ['NO', '"NO"'],
    ['1234567890123456789', '1234567890123456789'],
    ['1.10', '1.10'],
    ['5', '5'],
    ['"5"', '"5"'],
    ['True', 'true'],
    ['~', 'null'],
  ])('sends %s in json as %s', async (written, sent) => {
    const { tree } = readYaml(`{ json: { a: [${written}] } }`);
    const settings = readTree(object(http.schema.shape()), tree);
    const { body } = await send({ json: 'value' in settings && settings.value?.['json'] });
    expect(body).toBe(`{"a":[${sent}]}`);
  });

  it('keeps rendered strings as strings, and other JSON values as they are', async () => {
    const json = { to: '+15555550100', text: ['{{ .Text }}'], count: 1, on: true, none: null };
    const { body = '' } = await send({ json, message: 'DiskFull: 97' });
    expect(JSON.parse(body)).toEqual({ ...json, text: ['DiskFull: 97'] });
  });

  it('replaces characters that XML cannot represent', async () => {
    const groupLabels = Pairs.of({ job: 'a\u001b\uffffb\nc' });
    const settings = { json: '{{ .Text }}', message: '{{ .GroupLabels.job }}' };
    expect((await send(settings, { groupLabels })).body).toBe('"a  b\\nc"');
  });

  it('changes its key with the answer URL, which names the receiver if there is no person', async () => {
    const bodyAt = async (nowMs: number): Promise<URLSearchParams> => {
      const form = { key: '{{ .Key }}', url: '{{ .AnswerURL }}' };
      return new URLSearchParams((await send({ form }, { idempotencyKey: 'k', nowMs })).body);
    };
    const first = await bodyAt(1);
    expect(first.get('url')).toBe('https://tocsin.test/team/1');
    expect((await bodyAt(1)).get('key')).toBe(first.get('key'));
    expect((await bodyAt(2)).get('key')).not.toBe(first.get('key'));
  });

  it('keeps its key for a retry, and changes it for another text or test notification', async () => {
    const keyOf = async (message: string, changes: Partial<Notification>): Promise<unknown> =>
      (await send({ json: '{{ .Key }}', message }, changes)).body;
    const first = await keyOf('a', { idempotencyKey: 'k', nowMs: 1 });
    expect(await keyOf('a', { idempotencyKey: 'k', nowMs: 2 })).toBe(first);
    expect(await keyOf('b', { idempotencyKey: 'k', nowMs: 1 })).not.toBe(first);
    expect(await keyOf('a', { nowMs: 1 })).not.toBe(await keyOf('a', { nowMs: 2 }));
  });

  it('is not sent if url_file has a template in its host', async () => {
    expect(await send({ url: undefined, url_file: 'https://{{ .Status }}.test/' })).toMatchObject({
      result: { kind: 'failed', retry: false, message: expect.stringContaining('invalid url') },
      body: undefined,
    });
  });

  it('fails permanently if the response does not match success_pattern', async () => {
    const settings = { success_pattern: '"ok":true', json: { key: 'api-secret' } };
    expect((await send(settings, {}, '{"ok":true}')).result).toMatchObject({ kind: 'sent' });
    expect((await send(settings, {}, 'bad key api-secret')).result).toMatchObject({
      kind: 'failed',
      retry: false,
      message: 'response does not match success_pattern: bad key <redacted>',
    });
  });
});

describe('an incomplete response', () => {
  const unknown = { kind: 'failed', retry: true, isOutcomeUnknown: true };

  it.each([
    ['is a success without success_pattern', undefined, 'ERR', { kind: 'sent' }],
    ['is a success if it matches success_pattern', '^OK', 'OK 12', { kind: 'sent' }],
    ['is retried if it does not match', '^OK', 'ERR no credit', unknown],
    ['is retried if it has no body', '^OK', '', unknown],
    ['fails if the whole matched part arrived', '^OK', 'x'.repeat(16_384), { retry: false }],
  ])('%s', async (_, success_pattern, body, expected) => {
    const sender = stub<HttpSender>({
      send: () => Promise.resolve({ status: 200, headers: {}, body, isPartial: true }),
      redact: (text) => text,
    });
    const { signal } = new AbortController();
    const result = await build({ success_pattern }, sender).notify(aNotification(), signal);
    expect(result).toMatchObject(expected);
  });
});

describe('a response after a redirect that dropped the message', () => {
  const failed = { kind: 'failed', retry: false, message: expect.stringContaining('login page') };

  it.each([
    ['is a failure without success_pattern', undefined, failed],
    ['is a failure if it does not match', '^OK', failed],
    ['is a success if it matches', '^queued', { kind: 'sent' }],
  ])('%s', async (_, success_pattern, expected) => {
    const sender = stub<HttpSender>({
      send: () => Promise.resolve({ status: 200, headers: {}, body: 'queued', isDiverted: true }),
      redact: (text) => text,
    });
    const { signal } = new AbortController();
    const result = await build({ success_pattern }, sender).notify(aNotification(), signal);
    expect(result).toMatchObject(expected);
    expect(result).not.toHaveProperty('warnings');
  });
});

describe('.Thread', () => {
  function alertOf(status: FlushedAlert['status'], minute: number): FlushedAlert {
    const { alert } = aFlushedAlert(status, { instance: String(minute) });
    return { status, alert: { ...alert, startsAtMs: alert.startsAtMs + minute * 60_000 } };
  }

  /** The thread of each notification in a sequence. `first` clears the receiver data, as the pipeline does. */
  async function threadsOf(
    ...steps: readonly (readonly FlushedAlert[] | 'first')[]
  ): Promise<readonly number[]> {
    const threads: unknown[] = [];
    let receiverData: ReceiverData = new Map();
    for (const alerts of steps) {
      if (alerts === 'first') {
        receiverData = new Map();
        continue;
      }
      const changes = { alerts, receiverData, idempotencyKey: String(threads.length) };
      const { result, body } = await send({ json: '{{ .Thread }}' }, changes);
      if (result.kind === 'sent') receiverData = result.receiverData ?? receiverData;
      threads.push(body);
    }
    return threads.map((thread) => threads.indexOf(thread));
  }

  const [a, b] = [alertOf('firing', 0), alertOf('firing', 10)];
  const [endOfA, endOfB] = [alertOf('resolved', 0), alertOf('resolved', 10)];

  it('lasts until the group resolves, even if its first alert resolves earlier', async () => {
    expect(await threadsOf([a], [a, b], [endOfA, b], [b], [endOfB])).toEqual([0, 0, 0, 0, 0]);
  });

  it('changes after the group has resolved, even if a resolved alert is resent', async () => {
    expect(await threadsOf([a], [endOfA], 'first', [endOfA, b], [endOfB])).toEqual([0, 0, 2, 2]);
  });

  it('changes for a new incident if no resolution was sent', async () => {
    expect(await threadsOf([a], [b], [endOfB])).toEqual([0, 1, 1]);
  });

  it('is equal for the retries of a first notification', async () => {
    const threadAt = async (nowMs: number): Promise<unknown> =>
      (await send({ json: '{{ .Thread }}' }, { idempotencyKey: 'k', nowMs })).body;
    expect(await threadAt(1)).toBe(await threadAt(2));
  });

  it('ignores other text in the notification log', async () => {
    const { result } = await send({ json: '{{ .Thread }}' }, { alerts: [a] });
    const recorded = (result.kind === 'sent' && result.receiverData) || [];
    const receiverData = new Map([...recorded, ['thread', 'x&to=other']]);
    const { body } = await send({ json: '{{ .Thread }}' }, { alerts: [a], receiverData });
    expect(body).toMatch(/^"?[0-9a-f]{64}"?$/);
  });

  it('of a digest does not replace the threads of its groups', async () => {
    const digest = [aNotification(), aNotification({ groupKey: 'b' })];
    const { result } = await send({ json: '{{ .Thread }}' }, { digest });
    expect(result).toEqual({ kind: 'sent', response: expect.any(Function) });
  });
});

describe('.Title and .Summary of ASCII alerts', () => {
  const long = 'The backup failed. '.repeat(30);
  const { alert, status } = aFlushedAlert();
  const alerts = [{ status, alert: { ...alert, annotations: Pairs.of({ summary: long }) } }];
  const group = aNotification({ alerts });

  it.each([
    ['a long summary', group],
    ['a long group name', { ...group, groupLabels: Pairs.of({ job: long }) }],
    ['a digest', { ...group, digest: [group, { ...group, groupKey: 'b' }] }],
  ])('are ASCII and within max_length for %s', async (_, notification) => {
    for (const max_length of [160, 4000]) {
      const json = ['{{ .Title }}', '{{ .Summary }}'];
      const { body = '' } = await send({ json, max_length }, notification);
      const ascii = expect.stringMatching(new RegExp(`^[ -~]{1,${max_length}}$`));
      expect(JSON.parse(body)).toEqual([ascii, ascii]);
      expect(body).toContain('...');
    }
  });
});

describe('an http destination', () => {
  const keyOf = (settings: GivenSettings, changes: Partial<Notification> = {}): unknown =>
    build(settings).destinationOf?.(aNotification(changes))?.key;

  it('is shared by all messages, even if their URLs differ', () => {
    const settings = { url: new Secret('https://service.test/{{ .Key }}') };
    expect(keyOf(settings, { groupKey: 'a' })).toBe(keyOf(settings, { groupKey: 'b' }));
  });

  it('differs by phone number, and by min_interval so that a reload applies it', () => {
    const settings = [{}, { form: { To: '1' } }, { form: { To: '2' } }, { min_interval: 1000 }];
    expect(new Set(settings.map((each) => keyOf(each))).size).toBe(settings.length);
  });
});

describe('a request to Twilio', () => {
  const api = (resource: string): Secret => new Secret(`https://api.test/AC0/${resource}.json`);
  const StatusCallback = '{{ .StatusURL }}';

  it.each([{ url: api('Messages') }, { url: undefined, url_file: 'https://api.test/' }])(
    'is no call if it sends an SMS, even with a status callback: %#',
    async (target) => {
      const settings = { ...target, form: { Body: '{{ .Summary }}', StatusCallback } };
      expect(configOf(http.schema, settings)).toMatchObject({
        isCall: false,
        reportsOutcome: false,
      });
      const { result, body } = await send(settings);
      expect(result).not.toHaveProperty('callId');
      expect([...new URLSearchParams(body).keys()]).toEqual(['Body']);
    },
  );

  it('is placed again without callbacks if Twilio rejects their URL', async () => {
    const sender = new ScriptedSender([400, '{"code": 21609, "status": 400}'], [201, '{}']);
    const settings = { url: api('Calls'), form: { Twiml: '{{ .TwiML }}', StatusCallback } };
    const result = await build(settings, sender).notify(
      aNotification(),
      new AbortController().signal,
    );
    expect(result).toMatchObject({ kind: 'sent', warnings: [{ code: 'other' }] });
    expect(result).not.toHaveProperty('callId');
    expect(sender.requests.map(({ body }) => body.match(/StatusCallback|Press/g))).toEqual([
      ['StatusCallback', 'Press'],
      null,
    ]);
  });
});
