// Random alerts, silences, time intervals and answers. The model knows only what the person on call hears and sees.
import { expect, it } from '@jest/globals';
import { ALICE, BOB, ExampleTeam } from '../../app/testing/example-team.ts';
import type { PlacedCall } from '../../app/testing/mock-twilio.ts';
import { WAYS_TO_ANSWER } from '../../app/testing/ways-to-answer.ts';
import { DAY_MS, MINUTE_MS } from '../../base/duration.ts';
import { SeededRandom } from '../../base/testing/seeded-random.ts';
import { Silences } from '../../muting/silences/silences.ts';
import { equal } from '../../muting/silences/testing/a-silence.ts';
import { msToNs } from '../../state/records/records.ts';
import { Acknowledgements } from '../acknowledgements/acknowledgements.ts';

const SEEDS = Number(process.env['SEEDS'] ?? 8);
const TICK_MS = 10_000;
const MINUTES = 45;
/** The example's `group_interval`, and a tick. */
const FLUSH_MS = MINUTE_MS + TICK_MS;
/** How long a call can wait for the line after its flush. */
const QUEUE_MS = 2 * MINUTE_MS;
const STEPS = [
  '[{ by: email }, { after: 0s, by: call, repeat_interval: 2m30s }, { after: 3m, by: call, to: backup }]',
  '[{ by: call }, { after: 2m, by: call, to: backup, repeat_interval: 2m30s }]',
];

/** One firing. Its `instance` label is never reused. */
interface Firing {
  readonly labels: { alertname: string; instance: string; severity: string; team: string };
  readonly startsAtMs: number;
  endsAtMs: number;
  silencedAtMs: number;
  silencedUntilMs: number;
}

/** What key 2 includes. It lasts while its members fire and are not silenced. */
interface Inclusion {
  readonly named: Firing;
  readonly calledAtMs: number;
  readonly pressedAtMs: number;
  readonly members: Set<Firing>;
}

class Run {
  readonly violations: string[] = [];
  readonly seen = new Set<string>();
  readonly #firings: Firing[] = [];
  readonly #answered = new Set<Firing>();
  readonly #inclusions: Inclusion[] = [];
  /** The alerts that were open when each call was placed. */
  readonly #open = new Map<PlacedCall, readonly Firing[]>();
  readonly #team: ExampleTeam;
  readonly #random: SeededRandom;
  readonly #muted: readonly number[];

  /** The route is muted from minute `muted[0]` after noon to `muted[1]`. */
  constructor(team: ExampleTeam, random: SeededRandom, muted: readonly number[]) {
    this.#team = team;
    this.#random = random;
    this.#muted = muted;
  }

  async tick(): Promise<void> {
    this.#changeAlerts();
    await this.#during(() => this.#team.cluster.advance(TICK_MS));
    for (const call of this.#open.keys())
      if (call.status === 'queued' && call.reply === undefined && this.#chance(0.2))
        await this.#press(call);
    this.#checkIncluded();
  }

  /**
   * Acknowledges the alerts with one name in another way. That must cover exactly the unmuted ones, unless the user selects
   * all, or asks the API or CLI for a group that has no others.
   */
  async answer(): Promise<void> {
    const chosen = this.#pick(this.#firing());
    const way = this.#pick(Object.entries(WAYS_TO_ANSWER));
    if (chosen === undefined || way === undefined || !this.#chance(0.15)) return;
    const [name, acknowledge] = way;
    const { nowMs } = this.#team.cluster;
    const selectsMuted = this.#chance(0.25);
    const alike = this.#firing().filter((each) => isAlike(each, chosen));
    const silenced = alike.filter(({ silencedUntilMs }) => silencedUntilMs > nowMs);
    const open = alike.filter((each) => !this.#answered.has(each));
    const muted = open.filter((each) => silenced.includes(each));
    const coversMuted = selectsMuted || (name !== 'link' && silenced.length === alike.length);
    // Answering takes seconds, and the model does not know on which side of them a silence ends.
    if (silenced.some(({ silencedUntilMs }) => silencedUntilMs < nowMs + TICK_MS)) return;
    await this.#during(() => acknowledge(this.#team, chosen.labels.alertname, selectsMuted));
    const acknowledged = this.#acknowledged();
    for (const each of open) {
      const isExpected = coversMuted || !muted.includes(each);
      if (isExpected) this.#answered.add(each);
      if (acknowledged.includes(each) !== isExpected)
        this.violations.push(
          `${name} ${isExpected ? 'missed' : 'covered'} ${each.labels.instance}`,
        );
    }
    if (muted.length > 0)
      this.seen.add(`${name} ${coversMuted ? 'selects' : 'skips'} a muted alert`);
  }

  #changeAlerts(): void {
    const { nowMs } = this.#team.cluster;
    if (this.#chance(0.25)) {
      const alertname = this.#pick(['Crash', 'Crash', 'Down', 'Slow']) ?? '';
      const instance = `host${this.#firings.length}`;
      const labels = { alertname, instance, severity: 'critical', team: 'platform' };
      const times = { startsAtMs: nowMs, endsAtMs: nowMs + DAY_MS };
      const firing = { labels, ...times, silencedAtMs: 0, silencedUntilMs: 0 };
      this.#firings.push(firing);
      if (this.#chance(0.1)) this.#silence(firing, DAY_MS);
      this.#post(firing);
    }
    const firing = this.#pick(this.#firing().filter((each) => each.silencedUntilMs <= nowMs));
    if (firing === undefined) return;
    if (this.#chance(0.2)) this.#post(Object.assign(firing, { endsAtMs: nowMs }));
    else if (this.#chance(0.05)) this.#silence(firing, this.#random.next() * 10 * MINUTE_MS);
  }

  /** Checks each call that is placed meanwhile. */
  async #during(work: () => Promise<void>): Promise<void> {
    const { cluster, twilio } = this.#team;
    const unanswered = this.#firing().filter((each) => !this.#answered.has(each));
    await work();
    for (const call of twilio.calls.filter((each) => !this.#open.has(each))) {
      const open = unanswered.filter(({ silencedUntilMs }) => silencedUntilMs <= call.atMs);
      this.#open.set(call, open);
      if (this.#isMutedAt(call.atMs)) this.#fail('called while the route is muted', call);
      if (open.length === 0) this.#fail('called without an open alert', call);
    }
    if (this.#isMutedAt(cluster.nowMs) && unanswered.length > 0) this.seen.add('muted route');
  }

  async #press(call: PlacedCall): Promise<void> {
    const { speech, atMs } = call;
    const key = speech.includes('or 2') && this.#chance(0.7) ? '2' : '1';
    const counted = 1 + Number(/(\d+) more/.exec(speech)?.[1] ?? 0);
    const named = this.#firings.find(({ labels }) => speech.includes(` ${labels.instance}.`));
    const open = this.#open.get(call) ?? [];
    const before = this.#acknowledged();
    const reply = call.twiml.press(key, this.#team.post);
    await this.#team.cluster.advance(0);
    call.reply = await reply;
    const added = this.#acknowledged().filter((each) => !before.includes(each));
    const heard = added.filter((each) => open.includes(each));
    if (key === '2' && named !== undefined && call.reply.includes('are included')) {
      this.seen.add('key 2');
      const members = heard.filter((each) => isAlike(each, named));
      const pressedAtMs = this.#team.cluster.nowMs;
      this.#inclusions.push({ named, calledAtMs: atMs, pressedAtMs, members: new Set(members) });
    }
    // After key 2, the named incident's alerts need not have been counted.
    const others = heard.filter(
      (each) => key === '1' || named === undefined || !isAlike(each, named),
    );
    if (others.length > counted) this.#fail('acknowledged more alerts than it counted', call);
    if (new Set(heard.map(({ labels }) => labels.alertname)).size > 1)
      this.seen.add('combined call');
    for (const each of heard) this.#answered.add(each);
  }

  /** Every other acknowledged alert must have joined an incident that a call named, before that ended. */
  #checkIncluded(): void {
    for (const firing of this.#acknowledged().filter((each) => !this.#answered.has(each))) {
      const activeUntilMs = ({ endsAtMs, silencedAtMs, silencedUntilMs }: Firing): number =>
        silencedUntilMs > firing.startsAtMs ? Math.min(endsAtMs, silencedAtMs) : endsAtMs;
      const inclusion = this.#inclusions.find(
        ({ named, calledAtMs, pressedAtMs, members }) =>
          isAlike(firing, named) &&
          firing.startsAtMs >= calledAtMs - QUEUE_MS &&
          firing.startsAtMs <= Math.max(pressedAtMs, ...[...members].map(activeUntilMs)) + FLUSH_MS,
      );
      if (inclusion === undefined)
        this.violations.push(`${firing.labels.instance} counts as answered`);
      else this.seen.add('included alert');
      inclusion?.members.add(firing);
      this.#answered.add(firing);
    }
  }

  #acknowledged(): readonly Firing[] {
    const { firing, parts } = this.#team.replica(0);
    const acknowledgements = parts.app.get(Acknowledgements);
    const instances = firing
      .filter((alert) => acknowledgements.of(alert, this.#team.cluster.nowMs))
      .map(({ labels }) => labels.get('instance'));
    return this.#firings.filter(({ labels }) => instances.includes(labels.instance));
  }

  #firing(): readonly Firing[] {
    return this.#firings.filter(({ endsAtMs }) => endsAtMs > this.#team.cluster.nowMs);
  }

  #isMutedAt(atMs: number): boolean {
    const [from = 0, to = 0] = this.#muted;
    const minute = new Date(atMs).getUTCMinutes();
    return minute >= from && minute < to;
  }

  #post({ labels, startsAtMs, endsAtMs }: Firing): void {
    this.#team.replica(0).post({ labels, annotations: {}, startsAtMs, endsAtMs });
  }

  #silence(firing: Firing, forMs: number): void {
    const { nowMs } = this.#team.cluster;
    firing.silencedAtMs = nowMs;
    firing.silencedUntilMs = nowMs + Math.ceil(forMs);
    const silence = {
      id: '',
      matcherSets: [[equal('instance', firing.labels.instance)]],
      startsAtNs: msToNs(nowMs),
      endsAtNs: msToNs(firing.silencedUntilMs),
      createdBy: 'ann',
      comment: '',
      annotations: {},
    };
    void this.#team.replica(0).parts.app.get(Silences).set(silence, nowMs);
  }

  #fail(problem: string, { atMs, speech }: PlacedCall): void {
    this.violations.push(`${new Date(atMs).toISOString()} ${problem}: ${speech}`);
  }

  #chance(probability: number): boolean {
    return this.#random.next() < probability;
  }

  #pick<T>(items: readonly T[]): T | undefined {
    return items[Math.floor(this.#random.next() * items.length)];
  }
}

function isAlike(a: Firing, b: Firing): boolean {
  return a.labels.alertname === b.labels.alertname;
}

async function run(seed: number, { usesEveryWay = false } = {}): Promise<Run> {
  const random = new SeededRandom(seed);
  const from = 10 + Math.floor(random.next() * 20);
  const to = from + 2 + Math.floor(random.next() * 8);
  const team = await ExampleTeam.start({
    replicas: ['a'],
    edit: (text) => text.replace(/&steps\n(?: {8}- .*\n)+/, `&steps ${STEPS[seed % 2]}\n`),
    editMain: (text) =>
      `${text.replace('receiver: platform,', '$& mute_time_intervals: [pause],')}
  - { name: pause, time_intervals: [{ times: [{ start_time: '12:${from}', end_time: '12:${to}' }] }] }`,
  });
  team.twilio.behaviors.set(ALICE, 'hang up').set(BOB, 'hang up');
  const result = new Run(team, random, [from, to]);
  for (let ms = 0; ms < MINUTES * MINUTE_MS; ms += TICK_MS) {
    await result.tick();
    if (usesEveryWay) await result.answer();
  }
  await team.kill('a');
  return result;
}

it(
  'calls only for open alerts of an active route, and counts as answered only what a call counted or named',
  async () => {
    const violations: string[] = [];
    const seen = new Set<string>();
    for (let seed = 1; seed <= SEEDS; seed++) {
      const result = await run(seed);
      violations.push(...result.violations.map((each) => `seed ${seed}: ${each}`));
      for (const each of result.seen) seen.add(each);
    }
    expect(violations).toEqual([]);
    expect(seen).toEqual(new Set(['muted route', 'combined call', 'key 2', 'included alert']));
  },
  SEEDS * 15_000,
);

it(
  'covers a muted alert only if the user selects it, in every way of answering',
  async () => {
    const runs: Run[] = [];
    for (let seed = 1; seed <= SEEDS; seed++) runs.push(await run(seed, { usesEveryWay: true }));
    expect(
      runs.flatMap(({ violations }, i) => violations.map((each) => `seed ${i + 1}: ${each}`)),
    ).toEqual([]);
    const cases = Object.keys(WAYS_TO_ANSWER).flatMap((way) => [
      `${way} selects a muted alert`,
      `${way} skips a muted alert`,
    ]);
    expect(runs.flatMap(({ seen }) => [...seen])).toEqual(expect.arrayContaining(cases));
  },
  SEEDS * 15_000,
);
