import { describe, expect, it } from '@jest/globals';
import { Secret } from '../../base/secret.ts';
import type { SendResult } from '../../notify/notifier.ts';
import type { ReceiverDefinition } from '../definition.ts';
import type { GivenSettings } from '../kind-schema.ts';
import { RECEIVERS, type SendingKind } from '../kinds.ts';
import { configOf } from '../testing/configs.ts';
import { aNotification } from '../testing/notifications.ts';
import { receiverDeps } from '../testing/samples.ts';
import { type Scripted, ScriptedSender } from '../testing/scripted-sender.ts';

const KEY = new Secret('secret-key');
const API_URL = 'https://service.example/';
const ACCEPTED = '{"success":true}';
const REJECTED = [400, 'invalid value'] as const;
const LONG = 'x'.repeat(9000);

function notifierOf(kind: SendingKind, settings: GivenSettings, ...responses: Scripted[]) {
  const definition: ReceiverDefinition<unknown> = RECEIVERS[kind];
  const sender = new ScriptedSender(...responses);
  const deps = { ...receiverDeps(), createHttpSender: () => sender };
  const notifier = definition.build(configOf(definition.schema, settings), deps);
  return {
    notify: (): Promise<SendResult> =>
      notifier.notify(aNotification(), new AbortController().signal),
    /** Whether each request contained `text`. */
    contained: (text: string) => sender.requests.map(({ body }) => body.includes(text)),
  };
}

const OPSGENIE = { api_key: KEY, api_url: API_URL };

describe.each<[SendingKind, string, GivenSettings, string]>([
  ['pagerduty', 'severity', { routing_key: KEY, severity: 'P1' }, '"P1"'],
  ['opsgenie', 'priority', { ...OPSGENIE, priority: 'high' }, '"high"'],
  ['opsgenie', 'tags', { ...OPSGENIE, tags: LONG }, LONG],
  ['opsgenie', 'details', { ...OPSGENIE, details: { log: LONG } }, LONG],
  [
    'rocketchat',
    'text',
    { token: KEY, token_id: KEY, api_url: API_URL, title_link: API_URL, text: LONG },
    LONG,
  ],
])('%s: a value of %s that the original service rejects', (kind, key, settings, value) => {
  it('is sent as written to a service that accepts it', async () => {
    const { notify, contained } = notifierOf(kind, settings, ACCEPTED);
    expect(await notify()).toMatchObject({ kind: 'sent' });
    expect(contained(value)).toEqual([true]);
  });

  it('is corrected after a rejection, with a warning', async () => {
    const { notify, contained } = notifierOf(kind, settings, REJECTED, ACCEPTED);
    const detail = expect.stringMatching(`omitted ${key} after a rejection: .*status code 400`);
    expect(await notify()).toMatchObject({ kind: 'sent', warnings: [{ detail }] });
    expect(contained(value)).toEqual([true, false]);
  });

  it('stays corrected, even if the first corrected request was rate limited', async () => {
    const { notify, contained } = notifierOf(kind, settings, REJECTED, [429, ''], ACCEPTED);
    expect([(await notify()).kind, (await notify()).kind]).toEqual(['failed', 'sent']);
    expect(contained(value)).toEqual([true, false, false]);
  });
});

it.each<[string, string, Scripted]>([
  ['that needs no correction', 'info', REJECTED],
  ['that fails on the server', 'P1', [500, '']],
  ['to a wrong address', 'P1', [404, '']],
  ['with wrong credentials', 'P1', [401, '']],
])('does not resend a request %s', async (_name, severity, response) => {
  const { notify, contained } = notifierOf('pagerduty', { routing_key: KEY, severity }, response);
  expect(await notify()).toMatchObject({ kind: 'failed' });
  expect(contained(severity)).toEqual([true]);
});

it.each([404, 502])('sends values as written after a corrected request got %i', async (status) => {
  const settings = { routing_key: KEY, severity: 'P1' };
  const { notify, contained } = notifierOf('pagerduty', settings, REJECTED, [status, ''], ACCEPTED);
  expect([(await notify()).kind, (await notify()).kind]).toEqual(['failed', 'sent']);
  expect(contained('"P1"')).toEqual([true, false, true]);
});

it('warns about corrections that a rate limit has delayed', async () => {
  const settings = { routing_key: KEY, severity: 'P1' };
  const { notify } = notifierOf('pagerduty', settings, REJECTED, [429, ''], ACCEPTED);
  await notify();
  const warnings = [{ detail: expect.stringContaining('status code 400') }];
  expect(await notify()).toMatchObject({ kind: 'sent', warnings });
});

it('corrects a value from the start once that alone has made a request succeed', async () => {
  const settings = { ...OPSGENIE, priority: 'high' };
  const { notify, contained } = notifierOf('opsgenie', settings, REJECTED, ACCEPTED, ACCEPTED);
  await notify();
  const detail = 'corrected or omitted priority because of an earlier rejection';
  expect(await notify()).toMatchObject({ kind: 'sent', warnings: [{ detail }] });
  expect(contained('"high"')).toEqual([true, false, false]);
});

it('sends values as written again if either of two may have caused the rejection', async () => {
  const settings = { ...OPSGENIE, priority: 'high', tags: LONG };
  const { notify, contained } = notifierOf('opsgenie', settings, REJECTED, ACCEPTED, ACCEPTED);
  await notify();
  await notify();
  expect(contained(LONG)).toEqual([true, false, true]);
});
