import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { HOUR_MS } from '../../src/base/duration.ts';
import { clockAt } from '../support/clock-at.ts';
import { getJson, httpRequest, postForm, submitForm } from '../support/http.ts';
import { tocsinProgram } from '../support/servers.ts';
import { WebhookSink } from '../support/webhook-sink.ts';
import { callOutcomesOf } from './previous-release/call-outcomes-scenario.ts';
import {
  eventsOf,
  flagsOf,
  releasesSince,
  sampleOf,
  SCENARIOS,
  unpack,
} from './previous-release/fixture.ts';
import { untilFlushedTwice } from './previous-release/groups.ts';
import { describeDelivery } from './previous-release/on-call-scenario.ts';
import { listFields } from './previous-release/scenario.ts';
import { requestTestCall } from './previous-release/test-call-scenario.ts';
import { Victim } from './victim.ts';
import { withoutLateAnnouncement } from './previous-release/reassignment-scenario.ts';

jest.setTimeout(300_000);
const DELIVERY_LIMIT_MS = 120_000;

// The tests continue one another.
describe.each(sampleOf(releasesSince('4c4b4514')))('after an upgrade from %s', (release) => {
  const scenario = SCENARIOS[release];
  const root = mkdtempSync(join(tmpdir(), 'tocsin-upgrade-'));
  let fixture: Required<ReturnType<typeof unpack>>;
  let sink: WebhookSink;
  let victim: Victim;

  async function startAt(nowMs: number): Promise<void> {
    victim = new Victim(root, flagsOf(scenario, sink.url(''), root), clockAt(nowMs));
    await victim.start(scenario.config(sink.url('')));
  }

  /** Takes the deliveries so far, once they name all `alerts`, and every group has had the chance to add one. */
  async function takeDeliveries(...alerts: readonly string[]): Promise<string[]> {
    await sink.waitUntil(
      (all) => alerts.every((name) => all.map(describeDelivery).join().includes(name)),
      DELIVERY_LIMIT_MS,
    );
    await untilFlushedTwice(victim.url);
    return withoutLateAnnouncement(sink.deliveries.splice(0)).map(describeDelivery).sort();
  }

  beforeAll(async () => {
    fixture = unpack(release, 'sqlite', join(root, 'data', 'tocsin')) as typeof fixture;
    sink = await WebhookSink.start();
    await startAt(fixture.killedAtMs);
  });
  afterAll(async () => {
    await victim.kill();
    await sink.close();
    rmSync(root, { recursive: true });
  });

  it('a calendar URL serves the same events', async () => {
    const { text } = await httpRequest(victim.url + fixture.paths.calendar);
    expect(fixture.events).toContainEqual(expect.stringContaining('dave'));
    // Unlike in 0.5.0, a UID depends on the end of its shift.
    const isStable = (line: string): boolean => release !== '4c4b4514' || !line.startsWith('UID:');
    expect(eventsOf(text).filter(isStable)).toEqual(fixture.events.filter(isStable));
  });

  it('an acknowledgement link and an answer URL acknowledge their alerts', async () => {
    expect((await submitForm(victim.url + fixture.paths.link, { by: 'ann' })).status).toBe(303);
    const answer = await postForm(victim.url + fixture.paths.answer, { Digits: '1' });
    expect(answer.status).toBe(200);
    const url = `${victim.url}/api/ext/v1/acknowledgements`;
    expect(await listFields(url, 'acknowledgements', ['by', 'page'])).toEqual([
      expect.stringMatching(/^\["Zoë",.*"Acknowledged"/),
      expect.stringMatching(/^\["ann",.*"Linked"/),
      expect.stringMatching(/^\["dave \(call\)",.*"Answered"/),
    ]);
  });

  if (release !== '4c4b4514')
    it('a status URL reports the outcome of its call', async () => {
      const callback = await postForm(victim.url + fixture.statusPath, {
        CallStatus: 'completed',
      });
      expect(callback.status).toBe(200);
      expect(await callOutcomesOf(victim.url)).toEqual([
        'Ringing: answered',
        'Unanswered: unanswered',
      ]);
    });

  if (releasesSince('d73956ee').includes(release))
    it('test calls still count against the hourly limit', async () => {
      expect(await requestTestCall(victim.url)).toContain('at most 10 tests per hour');
    });

  it('the link of a shift check confirms the shift', async () => {
    await submitForm(victim.url + fixture.paths.check);
    const checks = ['dave', 'bob'].map((member) => ({ member, check: { status: 'confirmed' } }));
    expect(await getJson(`${victim.url}/api/ext/v1/schedules`)).toMatchObject({
      schedules: [{ checks }],
    });
  });

  it('no page, announcement or shift notice is repeated', async () => {
    // The two new acknowledgements are announced in one message or in two.
    const isNew = /^\/chat \[ACKNOWLEDGED\] ((Linked|Answered),? )+by /;
    const deliveries = await takeDeliveries('Linked', 'Answered');
    expect(deliveries.filter((name) => !isNew.test(name))).toEqual([]);
  });

  it('each unacknowledged escalation continues with its next step', async () => {
    await victim.stop();
    await startAt(fixture.killedAtMs + HOUR_MS);
    // Carol has not acknowledged the reassigned alert, so it returns to its team.
    const returned = releasesSince('2edfb97a').includes(release)
      ? ['/chat [RETURNED] Reassigned to ops', '/dave/call Reassigned', '/dave/push Reassigned']
      : [];
    expect(await takeDeliveries('Escalating', 'ManualPage', 'Requested', ...returned)).toEqual([
      '/bob/call Escalating',
      '/bob/call ManualPage',
      '/carol/call Requested',
      ...returned,
    ]);
  });

  it('the end of an acknowledgement is announced where the acknowledgement was', async () => {
    const [id] = JSON.parse(fixture.snapshot['acknowledgements']?.[0] ?? '') as readonly string[];
    await httpRequest(`${victim.url}/api/ext/v1/acknowledgements/${id}`, { method: 'DELETE' });
    expect(await takeDeliveries('[UNACKNOWLEDGED]')).toContainEqual(
      expect.stringMatching(/^\/chat \[UNACKNOWLEDGED\] Acknowledged/),
    );
  });

  it('a replay recording can be compared', () => {
    const write = (name: string, text: string): string => {
      writeFileSync(join(root, name), text);
      return join(root, name);
    };
    const recording = write('recording.jsonl', fixture.recording);
    // The scenario's short group_interval would make the replay slow.
    const config = write('replay.yml', 'route: { receiver: ops }\nreceivers: [{ name: ops }]');
    const { command, args } = tocsinProgram();
    const compare = [
      'replay',
      'compare',
      recording,
      `--old=${config}`,
      `--new=${config}`,
      '--format=json',
    ];
    const report = execFileSync(command, [...args, ...compare], { encoding: 'utf8' });
    expect(JSON.parse(report)).toMatchObject({ firings: fixture.snapshot['alerts']?.length });
  });
});
