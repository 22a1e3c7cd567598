import { expect, it } from '@jest/globals';
import { HOUR_MS } from '../../base/duration.ts';
import { formatReceivers } from '../../cli/commands/explain-text.ts';
import type { ExplainResponse } from '../../contract/explain.ts';
import { deliveryName } from '../../contract/recipient-names.ts';
import type { ReceiverDelivery } from '../../contract/timeline.ts';
import { ExplainService } from '../../explain/explain.service.ts';
import { memoryHistory } from '../../history/memory-history.ts';
import { Engine } from '../testing/engine.ts';

const HOOK = `webhook_configs: [{ url: 'http://hook/' }]`;
const main = `
route:
  receiver: chat
  group_by: [alertname]
  routes:
    - { receiver: chat, matchers: [case=interval], mute_time_intervals: [always] }
    - { receiver: blackhole, matchers: [case=blackhole] }
    - { receiver: ops, matchers: [case=steps] }
time_intervals: [{ name: always, time_intervals: [{}] }]
inhibit_rules: [{ source_matchers: [alertname=Source], target_matchers: [case=inhibited] }]
receivers: [{ name: chat, ${HOOK} }, { name: blackhole }, { name: ops, ${HOOK} }]`;
const extensions = `
people: [{ name: alice }, { name: bob }]
contact_methods: [{ name: sms, ${HOOK} }]
schedules:
  - { name: ops, rotations: [{ start: '2026-03-01T09:00', members: [alice] }], location: UTC }
receivers:
  - name: ops
    escalation:
      schedule: ops
      steps: [{ by: sms }, { after: 0s, by: sms, to: bob }, { after: 5m, receiver: chat }]`;

const verdictOf = (each: ReceiverDelivery): unknown => [
  deliveryName(each),
  each.state === 'sent' ? 'pending' : each.state,
  each.muted,
];

it.each([
  ['plain', /^Receiver chat: would be notified\n$/],
  ['silenced', /^Receiver chat: would not be notified: silenced by \S+ \(ann.*\)\n$/],
  ['inhibited', /^Receiver chat: would not be notified: inhibited by \w+ \(Source\)\n$/],
  ['interval', /^Receiver chat: would not be notified: muted during always\n$/],
  ['blackhole', /^Receiver blackhole: would not be notified: the receiver has no integrations\n$/],
  [
    'steps',
    /^Receiver alice \(sms\): would be notified\nReceiver bob \(sms\): would be notified\n$/,
  ],
])('the forecast for case=%s is what happens once the alert fires', async (name, text) => {
  const engine = await Engine.start({ main, extensions }, '2026-03-02T02:00:00Z', {
    history: (clock) => memoryHistory(clock),
  });
  const explain = (): Promise<ExplainResponse> =>
    engine.settle(
      engine.app.get(ExplainService).explain({ labels: { alertname: 'A', case: name } }),
    );
  engine.fire('Source');
  await engine.silence('case', 'silenced', HOUR_MS);
  await engine.until('02:01:00');
  const before = await explain();
  expect(formatReceivers(before)).toMatch(text);

  engine.fire('A', { case: name });
  await engine.until('02:02:30');
  const { timeline, forecast } = await explain();
  expect(forecast).toBeUndefined();
  expect(timeline?.receivers.map(verdictOf)).toEqual(before.forecast?.map(verdictOf));
});
