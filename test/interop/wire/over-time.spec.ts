// Sends the same alerts through Alertmanager and Tocsin to slow and failing receivers, and compares what arrives and when.
// All cases run concurrently, each with its own receivers, in about two minutes.
import { setTimeout as wait } from 'node:timers/promises';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { eventually } from '../../support/eventually.ts';
import { postJson } from '../../support/http.ts';
import { type Server, type ServerProgram, startServer } from '../../support/servers.ts';
import { programOf } from '../replica.ts';
import { type Fault, FAULTS, GROUP_INTERVALS_S, HANG_MS, losesResponses } from './faults.ts';
import { FaultyReceiver, OTHER_TEAM } from './faulty-receivers.ts';
import { versionOf } from './version.ts';

/** A minute, and time for a busy machine to send the request. */
const MAX_LAG_MS = 60_000 + 10_000;
/** For anything that Alertmanager does in a case. */
const STEP_TIMEOUT_MS = 90_000;
const OTHER_GROUPS = 5;

const alertmanager = programOf('alertmanager');
const { version, isOlder } = versionOf(alertmanager);

interface Case extends Fault {
  readonly intervalS: number;
  /** Of the receiver, and the `case` label of its alerts. */
  readonly name: string;
}

const cases: readonly Case[] = GROUP_INTERVALS_S.flatMap((intervalS) =>
  FAULTS.map((fault, i) => ({ ...fault, intervalS, name: `case-${intervalS}-${i}` })),
);

/** A server with one receiver for each case. */
interface Subject {
  readonly server: Server;
  readonly receivers: readonly FaultyReceiver[];
  /** The number of flushes that have started, by case. */
  readonly flushes: ReadonlyMap<string, number>;
}

interface Side extends Omit<Subject, 'receivers'> {
  readonly receiver: FaultyReceiver;
}

interface Comparison {
  /** The alerts that Tocsin had not delivered `MAX_LAG_MS` after Alertmanager. */
  readonly late: readonly string[];
  readonly theirDuplicates: number;
  readonly ourDuplicates: number;
}

async function startSubject(
  program: ServerProgram,
  cleanup: AsyncDisposableStack,
): Promise<Subject> {
  const receivers: FaultyReceiver[] = [];
  for (const each of cases) receivers.push(cleanup.use(await FaultyReceiver.start(each)));
  const routes = cases.map(({ name, intervalS }) => ({
    receiver: name,
    matchers: [`case="${name}"`],
    group_interval: `${intervalS}s`,
  }));
  const config = {
    route: { receiver: 'none', group_by: ['team'], group_wait: '1s', routes },
    receivers: [
      { name: 'none' },
      ...cases.map(({ name }, i) => ({ name, ...receivers[i]?.config })),
    ],
  };
  const server = await startServer({
    program,
    config: JSON.stringify(config),
    flags: ['--log.level=debug'],
  });
  cleanup.defer(() => server.stop());
  const flushes = new Map<string, number>();
  server.program.onLine((line) => {
    const name = /\{case=\\"([\w-]+)\\"\}:\{team=\\"ops\\"\}/.exec(line)?.[1];
    if (name !== undefined && line.includes('msg=flushing'))
      flushes.set(name, (flushes.get(name) ?? 0) + 1);
  });
  return { server, receivers, flushes };
}

function sideOf({ receivers, ...subject }: Subject, index: number): Side {
  const receiver = receivers[index];
  if (receiver === undefined) throw new Error(`no receiver for case ${index}`);
  return { ...subject, receiver };
}

/** A fires, B joins its group once the receivers have misbehaved, and A resolves once both have B. */
async function compare(each: Case, theirs: Side, ours: Side): Promise<Comparison> {
  const startsAt = new Date().toISOString();
  const post = async (
    alertname: string,
    { team = 'ops', endsAt = '2100-01-01T00:00:00Z' } = {},
  ): Promise<void> => {
    const alert = { labels: { alertname, team, case: each.name }, startsAt, endsAt };
    await Promise.all(
      [theirs, ours].map(({ server }) =>
        postJson(`${server.url}/api/v2/alerts`, [alert], { timeoutMs: STEP_TIMEOUT_MS }),
      ),
    );
  };
  const untilFault = (): Promise<void> =>
    eventually(
      () => theirs.receiver.hasMisbehaved && ours.receiver.hasMisbehaved,
      'the fault',
      STEP_TIMEOUT_MS,
    );

  if (each.isForOtherGroups) {
    for (let i = 0; i < OTHER_GROUPS; i++) await post('Other', { team: `${OTHER_TEAM}-${i}` });
    await untilFault();
  }
  await post('A');
  await untilFault();
  const late: string[] = [];
  const deliver = async (alert: string): Promise<void> => {
    if (await isLate(alert, theirs.receiver, ours.receiver)) late.push(alert);
  };
  if (losesResponses(each)) {
    // Whether a retry is a duplicate would depend on its race with a change of the group.
    await Promise.all([deliver('A:firing'), wait(HANG_MS)]);
  } else {
    await post('B');
    await Promise.all([deliver('A:firing'), deliver('B:firing')]);
    // Behind other groups, the resolution would add another minute to the test.
    if (late.length === 0 && !each.isForOtherGroups) {
      await post('A', { endsAt: new Date().toISOString() });
      await deliver('A:resolved');
    }
  }
  // A duplicate of the last notification would come with the next flush.
  if (late.length === 0)
    await Promise.all([theirs, ours].map((side) => untilNextFlushEnded(side, each)));
  return {
    late,
    theirDuplicates: theirs.receiver.duplicates,
    ourDuplicates: ours.receiver.duplicates,
  };
}

/** The flushes of a group never overlap, so the start of one proves that the previous one has ended. */
function untilNextFlushEnded({ flushes }: Side, { name }: Case): Promise<void> {
  const started = (): number => flushes.get(name) ?? 0;
  const before = started();
  return eventually(() => started() >= before + 2, `flushes of ${name}`, STEP_TIMEOUT_MS);
}

/** Rejects unless Alertmanager delivers the alert. */
async function isLate(
  alert: string,
  theirs: FaultyReceiver,
  ours: FaultyReceiver,
): Promise<boolean> {
  await eventually(
    () => theirs.deliveredAtMs(alert) !== undefined,
    `${alert} from Alertmanager`,
    STEP_TIMEOUT_MS,
  );
  const deadlineMs = (theirs.deliveredAtMs(alert) ?? 0) + MAX_LAG_MS;
  while (ours.deliveredAtMs(alert) === undefined && performance.now() < deadlineMs) await wait(250);
  return (ours.deliveredAtMs(alert) ?? Infinity) > deadlineMs;
}

describe(`compared with Alertmanager ${version} over time`, () => {
  let results: readonly Promise<Comparison>[];

  beforeAll(async () => {
    await using cleanup = new AsyncDisposableStack();
    const theirs = await startSubject(alertmanager, cleanup);
    const ours = await startSubject(programOf('tocsin'), cleanup);
    results = cases.map((each, i) => compare(each, sideOf(theirs, i), sideOf(ours, i)));
    await Promise.allSettled(results);
  }, 400_000);

  it.each(cases.map((each, index) => ({ index, ...each })))(
    '$integration $title, group_interval $intervalS s',
    async ({ index, isException, retriesMissingInOlderVersion = 0 }) => {
      const { late, theirDuplicates = 0, ourDuplicates } = (await results[index]) ?? {};
      // An exception that has disappeared must leave the list.
      if (isException) expect(late).toContain('A:firing');
      else expect(late).toEqual([]);
      expect(ourDuplicates).toBeLessThanOrEqual(
        theirDuplicates + (isOlder ? retriesMissingInOlderVersion : 0),
      );
    },
  );
});
