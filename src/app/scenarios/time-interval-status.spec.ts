import { describe, expect, it } from '@jest/globals';
import { parseAlertQuery, type Query } from '../../api/v2/alert-query.ts';
import { listGroups } from '../../api/v2/list-groups.ts';
import { Engine } from '../testing/engine.ts';
import { RouteReader } from '../../generation/route-reader.ts';

const mainFile = (key: string): string => `
route:
  receiver: pager
  group_wait: 10m
  group_interval: 4h
  routes: [{ ${key}: [night] }]
time_intervals:
  - { name: night, time_intervals: [{ times: [{ start_time: '00:00', end_time: '03:00' }] }] }
receivers: [{ name: pager, webhook_configs: [{ url: http://pager }] }]
`;

interface ShownGroup {
  readonly alerts: readonly { readonly status: { state: string; mutedBy: string[] } }[];
}

/** The state and `mutedBy` of each alert in `GET /api/v2/alerts/groups`. */
function statuses({ router: { generation }, clock }: Engine, parameters: Query = {}): string[] {
  const noFilters = (): never => {
    throw new Error('unexpected filter');
  };
  const query = parseAlertQuery(parameters, noFilters, generation.receivers);
  const chunks = listGroups({ query, routes: new RouteReader(generation), nowMs: clock.now() });
  let chunk = chunks.next();
  while (chunk.done !== true) chunk = chunks.next();
  return (JSON.parse(chunk.value.toString()) as ShownGroup[]).flatMap(({ alerts }) =>
    alerts.map(({ status }) => [status.state, ...status.mutedBy].join(' ')),
  );
}

describe.each([
  ['mute_time_intervals', 'suppressed night', 'active'],
  ['active_time_intervals', 'active', 'suppressed night'],
])('a group on a route with %s', (key, atNight, byDay) => {
  it.each([
    ['before its first flush', '02:01:00', atNight],
    ['when the interval has ended since its last flush', '03:00:00', byDay],
  ])('has the current status %s', async (_, time, expected) => {
    const engine = await Engine.start(
      { main: mainFile(key), extensions: '{}' },
      '2026-03-02T02:00:00Z',
    );
    engine.fire('A');
    await engine.until(time);
    expect(statuses(engine)).toEqual([expected]);
    expect(statuses(engine, { muted: ['false'] })).toEqual(expected === 'active' ? ['active'] : []);
  });
});
