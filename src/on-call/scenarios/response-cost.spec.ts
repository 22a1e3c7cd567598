// The work that a response or a page causes, and how much of it runs without a pause.
import { beforeEach, describe, expect, it, jest } from '@jest/globals';
import { Caller, type CallerOptions } from '../../api/access/caller.ts';
import { Audit } from '../../audit/audit.ts';
import { EscalationsService } from '../responding/incidents/escalations.service.ts';
import { ApiError } from '../../api/http/api-error.ts';
import { Engine } from '../../app/testing/engine.ts';
import { stub } from '../../base/testing/stub.ts';
import { finish, type Steps, TimeSlices } from '../../base/time-slices.ts';
import type { Incidents } from '../escalation/incidents.ts';
import { ShiftLog } from '../schedules/record/shift-log.ts';

const HOOK = "webhook_configs: [{ url: 'http://hook.test/' }]";
const MAIN = `
route:
  receiver: ops
  group_by: [incident]
  group_wait: 30s
  group_interval: 5m
  routes: [{ receiver: db, matchers: [incident=C] }]
receivers: [{ name: ops, ${HOOK} }, { name: db, ${HOOK} }]`;
const ROTATION =
  "location: UTC, rotations: [{ start: '2026-03-01T09:00', every: 1w, members: [alice, bob] }]";
const STEPS = 'steps: [{ by: push }, { after: 1h, by: push, to: backup }]';
const EXTENSIONS = `
people: [{ name: alice }, { name: bob }]
contact_methods: [{ name: push, ${HOOK} }]
schedules: [{ name: ops, ${ROTATION} }, { name: db, ${ROTATION} }]
receivers:
  - { name: ops, escalation: { schedule: ops, ${STEPS} } }
  - { name: db, escalation: { schedule: db, ${STEPS} } }`;
const CALLER = new Caller({
  request: {
    headers: {},
    socket: stub<CallerOptions['request']['socket']>({ remoteAddress: '::1' }),
  },
  identity: undefined,
  permissions: undefined,
  rules: undefined,
  reject: (status, message) => ApiError.withCode(status, message),
});

let engine: Engine;
let incidents: Incidents;

beforeEach(async () => {
  engine = await Engine.start({ main: MAIN, extensions: EXTENSIONS }, '2026-03-02T02:00:00Z');
  incidents = engine.router.escalator?.incidents ?? stub<Incidents>({});
  for (const name of ['A', 'B', 'C']) engine.fire(name, { incident: name });
});

/** With `to`, reassigns the incident. */
async function escalate(incident: string, to?: string): Promise<void> {
  const alerts = [...engine.store.values()].filter(
    ({ labels }) => labels.get('incident') === incident,
  );
  const service = engine.app.get(EscalationsService);
  const { id } = await engine.settle(service.preview(alerts, 'ann', to));
  const confirmation = { preview: id, by: 'ann', to, authorize: () => undefined };
  await engine.settle(service.escalate(alerts, confirmation, CALLER));
}

/** Returns how many of the calls that `action` causes were made between each two pauses. */
async function batchesOf(
  { mock }: { readonly mock: { readonly calls: readonly unknown[] } },
  action: () => Promise<unknown>,
): Promise<readonly number[]> {
  const totals = [0];
  function* counted<T>(steps: Steps<T>): Steps<T> {
    for (let step = steps.next(); ; step = steps.next()) {
      if (step.done === true) return step.value;
      totals.push(mock.calls.length);
      yield;
    }
  }
  const run = jest.spyOn(TimeSlices.prototype, 'run');
  run.mockImplementation((steps) => Promise.resolve(finish(counted(steps))));
  await action()
    .then(() => engine.clock.advance(0))
    .finally(() => run.mockRestore());
  totals.push(mock.calls.length);
  return totals.map((total, i) => total - (totals[i - 1] ?? 0)).filter((count) => count > 0);
}

describe('a response', () => {
  it.each<[string, (incident: string) => Promise<unknown>]>([
    ['an acknowledgement', (incident) => engine.acknowledge(incident)],
    ['an escalation', (incident) => escalate(incident)],
    ['a reassignment', (incident) => escalate(incident, 'bob')],
  ])('such as %s evaluates only its own incident', async (_, respond) => {
    await engine.until('02:01:00');
    await respond('A');
    await engine.until('02:02:00');
    const evaluate = jest.spyOn(incidents, 'evaluate');
    await respond('B');
    await engine.clock.advance(0);
    const evaluated = evaluate.mock.calls.map(([{ source }]) => source.labels.get('incident'));
    expect(new Set(evaluated)).toEqual(new Set(['B']));
  });

  it('pauses after each incident', async () => {
    await engine.until('02:01:00');
    const evaluate = jest.spyOn(incidents, 'evaluate');
    expect(await batchesOf(evaluate, () => engine.acknowledge('A B C'))).toEqual([1, 1, 1]);
  });

  it('does not reopen an incident that has ended during a pause', async () => {
    await engine.until('02:01:00');
    const all = Array.from(engine.store.values(), ({ labels }) => labels.fingerprint);
    const steps = incidents.onResponse(all);
    steps.next();
    engine.resolve('B', { incident: 'B' });
    await engine.until('02:06:00');
    finish(steps);
    const open = Array.from(incidents.all(), ({ source }) => source.labels.get('incident'));
    expect(open.sort()).toEqual(['A', 'C']);
  });

  it.each([
    ['an escalation', undefined],
    ['a reassignment', 'bob'],
  ])('such as %s pauses while it writes the audit log', async (_, to) => {
    for (let i = 1; i < 40; i++) engine.fire(`A${i}`, { incident: 'A' });
    await engine.until('02:01:00');
    const record = jest.spyOn(engine.app.get(Audit), 'record');
    expect(await batchesOf(record, () => escalate('A', to))).toEqual([16, 16, 8]);
  });
});

it('counting pages pauses after each schedule', async () => {
  const addPages = jest.spyOn(engine.app.get(ShiftLog), 'addPages');
  expect(await batchesOf(addPages, () => engine.until('02:01:00'))).toEqual([1, 1]);
});
