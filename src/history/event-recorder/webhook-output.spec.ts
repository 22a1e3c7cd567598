import { beforeEach, expect, it } from '@jest/globals';
import { heapShareBytes } from '../../base/memory/heap-shares.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { Secret } from '../../base/secret.ts';
import { type Scripted, ScriptedSender } from '../../receivers/testing/scripted-sender.ts';
import type { EventWebhook } from './schema.ts';
import { WebhookOutput } from './webhook-output.ts';

const CONFIG: EventWebhook = {
  url: new Secret('http://user:word@events.example/in?token=x'),
  http: undefined,
  timeoutMs: 0,
  workers: 1,
  maxRetries: 0,
  retryBackoffMs: 0,
  batch: false,
  batchMaxEvents: 0,
  batchMaxBytes: 0,
  batchFlushIntervalMs: 0,
};

let clock: ManualClock;
let problems: string[];
let dropped: number;
let sender: ScriptedSender;

beforeEach(() => {
  clock = new ManualClock();
  problems = [];
  dropped = 0;
});

function open(config: Partial<EventWebhook>, ...responses: readonly Scripted[]): WebhookOutput {
  sender = new ScriptedSender(...responses);
  return new WebhookOutput(
    { ...CONFIG, ...config },
    {
      clock,
      sender,
      metrics: { outputDropped: (_, count) => (dropped += count) },
      problems: { note: (_, problem) => problems.push(problem) },
    },
  );
}

function send(output: WebhookOutput, ...events: readonly string[]): void {
  void output.send(events.map((json) => ({ kind: 'alert_created', json })));
}

function bodies(): readonly string[] {
  return sender.requests.map(({ body }) => body);
}

it('its name has no secrets', () => {
  expect(open({}).name).toBe('webhook:http://events.example/in');
});

it('uses the configured name instead of the URL', () => {
  expect(open({ name: 'audit' }).name).toBe('webhook:audit');
});

it('each event is a POST', async () => {
  send(open({}, '', ''), '{"a":1}', '{"b":1}');
  await clock.advance(0);
  expect(sender.requests).toMatchObject([
    { method: 'POST', url: CONFIG.url?.reveal(), body: '{"a":1}' },
    { headers: { 'content-type': 'application/json' }, body: '{"b":1}' },
  ]);
});

it('sends a batch when it is full or the flush interval elapses', async () => {
  const output = open({ batch: true, batchMaxEvents: 2, batchFlushIntervalMs: 50 }, '', '', '');
  send(output, '1', '2', '3');
  await clock.advance(49);
  expect(bodies()).toEqual(['[1,2]']);
  await clock.advance(1);
  expect(bodies()).toEqual(['[1,2]', '[3]']);
});

it('limits the batch size, except for a single oversized event', async () => {
  const output = open({ batch: true, batchMaxBytes: 9 }, '', '', '');
  send(output, '"é"', '12', '3', '"a long one"');
  await clock.advance(100);
  expect(bodies()).toEqual(['["é",12]', '[3]', '["a long one"]']);
});

it('makes three attempts with backoff, then drops the events', async () => {
  send(open({}, [500, ''], new Error('refused'), [404, ''], ''), '1', '2');
  await clock.advance(1499);
  expect(bodies()).toEqual(['1', '1']);
  await clock.advance(1);
  expect(bodies()).toEqual(['1', '1', '1', '2']);
  expect(dropped).toBe(1);
  expect(problems.slice(0, 3)).toEqual([
    'unexpected status code 500',
    'refused',
    'unexpected status code 404',
  ]);
});

it('drops the oldest events once the queue has exceeded its heap share for a minute', async () => {
  const large = 'x'.repeat(0.4 * heapShareBytes('eventRecorder'));
  const output = open({ retryBackoffMs: 30_000, maxRetries: 10 }, [500, '']);
  send(output, '1');
  await clock.advance(0);
  send(output, large, large, large);
  expect(dropped).toBe(0);
  await clock.advance(60_000);
  send(output, '2');
  expect(dropped).toBe(1);
});

it('drains the queue on close until the deadline', async () => {
  const output = open({ batch: true }, '', [500, '']);
  send(output, '1');
  await output.close(new AbortController().signal);
  expect(bodies()).toEqual(['[1]']);

  const other = open({}, [500, '']);
  send(other, '1', '2');
  const over = new AbortController();
  const closed = other.close(over.signal);
  await clock.advance(0);
  over.abort();
  await closed;
  expect(dropped).toBe(2);
});
