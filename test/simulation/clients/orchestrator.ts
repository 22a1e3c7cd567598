import type { LoadedConfig } from '../../../src/config/config-source.ts';
import { type Interval, overlapsAny } from '../intervals.ts';
import type { Replica } from '../replica/replica.ts';
import type { Testbed } from '../testbed.ts';
import { isReady } from './api.ts';
import type { Downtime } from '../observations.ts';
import { partitionsOf, unsavedPeriods } from '../oracle/fault-periods.ts';
import { RELOAD_SPACING_MS } from '../plan/incidents.ts';
import { type Disruption, type Plan, reloadsOf } from '../plan/plan.ts';

const READINESS_PROBE_MS = 500;

/** Crashes and replaces replicas one at a time, like a StatefulSet controller. */
export class Orchestrator {
  readonly downtimes: Downtime[] = [];
  readonly #plan: Plan;
  readonly #testbed: Testbed;
  readonly #newConfig: () => LoadedConfig;

  constructor(plan: Plan, testbed: Testbed, newConfig: () => LoadedConfig) {
    this.#plan = plan;
    this.#testbed = testbed;
    this.#newConfig = newConfig;
  }

  async run(): Promise<void> {
    const { schedule, replicas } = this.#testbed;
    for (const reloadAtMs of reloadsOf(this.#plan))
      for (const replica of replicas) schedule.at(reloadAtMs, () => void this.#reload(replica));
    for (const disruption of this.#plan.disruptions) {
      await schedule.sleep(disruption.atMs - schedule.nowMs);
      const target = await this.#awaitTarget(disruption);
      for (const replica of replicas.toReversed()) {
        if (disruption.kind !== 'rollout' && target !== replica.number) continue;
        await this.#restart(replica, disruption);
        if (disruption.kind === 'rollout') await schedule.sleep(disruption.pauseMs);
      }
    }
  }

  async #reload(replica: Replica): Promise<void> {
    const { schedule, timeline } = this.#testbed;
    await schedule.sleep(replica.number * RELOAD_SPACING_MS);
    // A process that is starting may have read the previous file.
    while (!replica.receive((process) => void process.reload()))
      await schedule.sleep(READINESS_PROBE_MS);
    timeline.add(replica.name, 'RELOADS');
  }

  /** Resolves with the replica to crash, when it is due. */
  async #awaitTarget(disruption: Disruption): Promise<number | undefined> {
    if (disruption.kind === 'rollout') return undefined;
    if (disruption.kind !== 'request crash') return disruption.replica;
    const { schedule, pager } = this.#testbed;
    const { after, status, delayMs } = disruption;
    const attempt = await pager.next(
      after,
      (each) => each[status].length > 0,
      this.#plan.endMs / 2,
    );
    await schedule.sleep(delayMs);
    return attempt?.sender.replica;
  }

  async #restart(replica: Replica, { kind, downMs, losesDisk = false }: Disruption): Promise<void> {
    const { schedule } = this.#testbed;
    while (this.#wouldLoseOnlyCopy(replica, losesDisk)) await schedule.sleep(READINESS_PROBE_MS);

    const downtime: Downtime = {
      replica: replica.number,
      kind: kind === 'rollout' ? kind : 'crash',
      fromMs: schedule.nowMs,
      toMs: Infinity,
    };
    this.downtimes.push(downtime);
    if (downtime.kind === 'crash') {
      replica.crash();
    } else {
      await replica.stop();
      replica.config = this.#newConfig;
    }
    downtime.exitMs = schedule.nowMs;
    if (losesDisk) replica.replaceDisk();
    await schedule.sleep(downMs);
    downtime.startMs = schedule.nowMs;
    if (losesDisk) downtime.emptyStartMs = schedule.nowMs;
    replica.start();
    while (!isReady(replica)) await schedule.sleep(READINESS_PROBE_MS);
    downtime.toMs = schedule.nowMs;
  }

  /** A single or partitioned replica may hold the only copy of an alert, and no design survives the loss of that. */
  #wouldLoseOnlyCopy({ number }: Replica, losesDisk: boolean): boolean {
    const { nowMs } = this.#testbed.schedule;
    const now: Interval = [nowMs, nowMs];
    const isAlone =
      this.#plan.replicas === 1 ||
      partitionsOf(this.#plan, this.downtimes).some(({ during }) => overlapsAny(now, [during]));
    return isAlone && (losesDisk || overlapsAny(now, unsavedPeriods(this.#plan, number)));
  }
}
