import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { alertListQuery } from '../../api/ext/alerts/alert-list-query.ts';
import { AlertsService } from '../../api/ext/alerts/alerts.service.ts';
import { EscalationPlanner } from '../responding/incidents/escalation-planner.ts';
import { Engine } from '../../app/testing/engine.ts';
import { HOUR_MS } from '../../base/duration.ts';
import { finish } from '../../base/time-slices.ts';
import type { AlertGroup } from '../../contract/alerts.ts';
import { ANY_FIRING } from '../../explain/history/past-alerts.ts';
import { FiringsService } from '../../explain/timeline/firings.service.ts';
import { ActiveGroups } from '../readers/active-groups.ts';
import { GroupReader } from '../readers/group-reader.ts';
import { memoryHistory } from '../../history/memory-history.ts';
import { NotificationPipeline } from '../../notify/notification-pipeline.ts';
import { EscalationRequests } from '../escalation/escalation-requests.ts';

const HOOK = `webhook_configs: [{ url: 'http://hook/' }]`;
const FILES = {
  main: `
route:
  receiver: chat
  group_by: [team]
  group_wait: 30s
  routes: [{ receiver: ops, matchers: [team=ops] }]
receivers: [{ name: ops, ${HOOK} }, { name: chat, ${HOOK} }]
`,
  extensions: `
people: [{ name: alice }, { name: bob }]
contact_methods: [{ name: email, ${HOOK} }, { name: call, ${HOOK} }]
schedules:
  - { name: ops, rotations: [{ start: '2025-12-01T09:00', every: 26w, members: [alice, bob] }], location: UTC }
receivers:
  - name: ops
    escalation:
      schedule: ops
      steps: [{ by: email }, { after: 0s, by: call }, { after: 10m, by: call, to: backup }]
`,
};
/** Enough for a list to last more than two seconds. */
const ALERTS = 1100;
const NAMES = Array.from({ length: ALERTS }, (_, i) => `A${i}`).join(' ');

let engine: Engine;
/** Counts the lookups of an alert's groups, of which a view makes one per alert. */
let lookups: jest.SpiedFunction<GroupReader['of']>;

beforeEach(async () => {
  engine = await Engine.start(FILES, '2026-03-02T02:00:00Z', {
    history: (clock) => memoryHistory(clock),
  });
  engine.fire('Other', { team: 'web' });
  await engine.until('02:00:02');
  engine.fire(NAMES, { team: 'ops' });
  await engine.until('02:00:29');
  lookups = jest.spyOn(GroupReader.prototype, 'of');
});
afterEach(() => void jest.restoreAllMocks());

const QUERY = alertListQuery.parse({ filter: ['team="ops"'], group_by: ['team'] });
const PAGE = { limit: 10, offset: 0 };

async function row(): Promise<AlertGroup | undefined> {
  const service = engine.app.get(AlertsService);
  const list = await engine.settle(service.cachedList(QUERY));
  return finish(service.groupsPage(list, PAGE, 1)).page[0];
}

it('computes the view of a group once for concurrent requests', async () => {
  const service = engine.app.get(AlertsService);
  const list = await engine.settle(service.cachedList(QUERY));
  const first = service.groupsPage(list, PAGE, 1);
  while (lookups.mock.calls.length === 0) first.next();
  expect(lookups.mock.calls.length).toBeLessThan(ALERTS);
  expect(finish(service.groupsPage(list, PAGE, 1))).toEqual(finish(first));
  expect(lookups).toHaveBeenCalledTimes(ALERTS);
});

it('shares a large list between tabs, until its own group flushes', async () => {
  expect((await row())?.receivers).toMatchObject([{ state: 'waiting' }]);
  await engine.until('02:00:31');
  expect(engine.notifications).toHaveLength(1);
  await row();
  expect(lookups).toHaveBeenCalledTimes(ALERTS);
  await engine.until('02:00:33');
  expect((await row())?.receivers.map(({ state }) => state)).toEqual(['sent', 'sent']);
});

it('shares one forecast between the rows of a request, but not with a request after a flush', async () => {
  await engine.until('02:00:31');
  const service = engine.app.get(AlertsService);
  const list = await engine.settle(service.cachedList({ ...QUERY, group_by: ['alertname'] }));
  const upcoming = jest.spyOn(GroupReader.prototype, 'upcoming');
  const first = service.groupsPage(list, PAGE, 1);
  while (upcoming.mock.calls.length < 2) first.next();
  await engine.until('02:00:33');
  expect(finish(first).page).toHaveLength(PAGE.limit);
  expect(new Set(upcoming.mock.calls.map(([, , forecasts]) => forecasts)).size).toBe(1);
  lookups.mockClear();
  finish(service.groupsPage(list, PAGE, 1));
  expect(lookups).toHaveBeenCalledTimes(PAGE.limit);
});

it('previews no flush for a group that one member has been paged for', async () => {
  await engine.until('02:01:00');
  const preview = jest.spyOn(NotificationPipeline.prototype, 'preview');
  expect((await row())?.followUps).toMatchObject([{ person: 'bob', alerts: ALERTS }]);
  expect(preview).not.toHaveBeenCalled();
});

it('previews a failing group once for a page of its firings', async () => {
  await engine.until('02:01:00');
  engine.rejectNotifications('chat');
  engine.fire('B1 B2 B3', { team: 'db' });
  await engine.until('02:02:00');
  const preview = jest.spyOn(NotificationPipeline.prototype, 'preview');
  const page = engine.app.get(FiringsService).list({ ...ANY_FIRING, limit: 3 });
  const { firings } = await engine.settle(page);
  expect(firings.map(({ recipients }) => recipients[0]?.state)).toEqual(Array(3).fill('failed'));
  expect(preview).toHaveBeenCalledTimes(1);
});

it('pauses while it previews the escalation of an acknowledged group', async () => {
  await engine.until('02:01:00');
  await engine.acknowledge(NAMES);
  const plan = engine.app
    .get(EscalationPlanner)
    .plan([...engine.store.values()].slice(-1), { by: 'ann' });
  lookups.mockClear();
  while (lookups.mock.calls.length < 2) plan.next();
  expect(lookups.mock.calls.length).toBeLessThan(100);
  expect(finish(plan).preview.acknowledgements).toMatchObject([{ otherAlerts: ALERTS - 1 }]);
});

it('shows each action of a user immediately', async () => {
  await engine.until('02:01:00');
  await row();
  await engine.acknowledge('A0');
  expect((await row())?.counts.acknowledged).toBe(1);
  await engine.silence('alertname', 'A1', HOUR_MS);
  expect((await row())?.counts.silenced).toBe(1);
  engine.resolve('A2', { team: 'ops' });
  await engine.clock.advance(1);
  expect((await row())?.counts.total).toBe(ALERTS - 1);

  const routes = engine.app
    .get(ActiveGroups)
    .current.routes.all.filter((each) => each.isEscalation);
  const steps = [...engine.store.values()]
    .slice(-2)
    .flatMap((alert) => routes.map((route) => ({ alert, route })));
  await engine.settle(engine.app.get(EscalationRequests).save(steps, { digest: '', by: 'ann' }));
  await engine.clock.advance(0);
  expect((await row())?.followUps).toMatchObject([{ alerts: ALERTS - 5 }]);

  await engine.override('ops', 'bob', HOUR_MS);
  expect((await row())?.receivers[0]).toMatchObject({ person: 'bob' });
});
