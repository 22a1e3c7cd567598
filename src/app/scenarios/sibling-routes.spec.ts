import { describe, expect, it } from '@jest/globals';
import { Engine } from '../testing/engine.ts';

const MAIN = `
route:
  receiver: pager
  group_by: [team]
  group_wait: 30s
  group_interval: 5m
  repeat_interval: 4h
  routes:
    - { matchers: ['team="db"'], active_time_intervals: [night], continue: true }
    - { matchers: ['team="db"'], active_time_intervals: [day] }
time_intervals:
  - { name: night, time_intervals: [{ times: [{ start_time: '00:00', end_time: '03:00' }] }] }
  - { name: day, time_intervals: [{ times: [{ start_time: '03:00', end_time: '05:00' }] }] }
receivers: [{ name: pager, webhook_configs: [{ url: http://pager }] }]
`;

async function firing(muteAction: string): Promise<Engine> {
  const extensions = `receivers: [{ name: pager, mute_action: ${muteAction} }]`;
  const engine = await Engine.start({ main: MAIN, extensions }, '2026-03-02T02:00:00Z');
  engine.fire('A', { team: 'db' });
  return engine;
}

describe('a day route and a night route with the same group key and receiver', () => {
  it.each(['treat_mute_as_resolved', 'send_resolved_when_muted'])(
    'notify once as firing and once as resolved with %s',
    async (muteAction) => {
      const engine = await firing(muteAction);
      await engine.until('04:00:00');
      engine.resolve('A', { team: 'db' });
      await engine.until('04:30:00');
      expect(engine.notified).toEqual(['02:00:30 pager A', '04:00:30 pager -A']);
    },
  );

  it('treat the alert as resolved once both are muted', async () => {
    const engine = await firing('treat_mute_as_resolved');
    engine.slowDown('pager', 200);
    await engine.until('05:30:00');
    expect(engine.notified).toEqual(['02:00:30 pager A', '05:00:30 pager -A']);
  });
});
