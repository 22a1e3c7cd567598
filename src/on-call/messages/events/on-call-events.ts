import { Injectable } from '@nestjs/common';
import { Clock } from '../../../base/clock.ts';
import { DAY_MS, MINUTE_MS } from '../../../base/duration.ts';
import type { Steps } from '../../../base/time-slices.ts';
import { ClusterConnection } from '../../../cluster/cluster-connection.ts';
import type { RecordCollection } from '../../../cluster/records/record-collection.ts';
import { Records } from '../../../cluster/records/records.ts';
import { Router } from '../../../generation/router.ts';
import { Overrides } from '../../schedules/overrides.ts';
import { REPORTED_MEMBER_KIND, type ReportedMember, reportedMemberKey } from './event-kinds.ts';
import { EventQueue, type OnCallState, type PendingDelivery } from './event-queue.ts';
import type { OnCallGeneration } from '../../readers/on-call-generation.ts';

/** Queues an event whenever the member on call differs from the last one reported, whatever the cause. */
@Injectable()
export class OnCallEvents implements OnCallState {
  readonly #reported: RecordCollection<ReportedMember>;
  /** No member changes within this period, unless an override or the configuration does. */
  #unchanged = { fromMs: 0, untilMs: 0 };

  constructor(
    records: Records,
    overrides: Overrides,
    private readonly queue: EventQueue,
    private readonly router: Router<OnCallGeneration>,
    private readonly connection: ClusterConnection,
    private readonly clock: Clock,
  ) {
    this.#reported = records.collection(REPORTED_MEMBER_KIND);
    overrides.onChange(() => this.invalidate());
  }

  invalidate(): void {
    this.#unchanged = { fromMs: 0, untilMs: 0 };
  }

  isKept({ receiver, event: { schedule } }: PendingDelivery): boolean {
    if (schedule === undefined || !this.router.generation.onCall.roster.schedules.has(schedule))
      return false;
    return this.queue
      .subscriptionsTo('on_call_changed')
      .filter((each) => each.receiver === receiver)
      .some(({ schedules }) => schedules.length === 0 || schedules.includes(schedule));
  }

  isOutdated({ receiver, atMs, event: { schedule = '', member } }: PendingDelivery): boolean {
    const last = this.#reported.get(reportedMemberKey({ receiver, schedule }));
    return last !== undefined && last.atMs > atMs && last.member !== member;
  }

  *check(): Steps<void> {
    const nowMs = this.clock.now();
    const isUnchanged = this.#unchanged.fromMs <= nowMs && nowMs < this.#unchanged.untilMs;
    if (isUnchanged || !this.#isReporter) return;
    const unchanged = (this.#unchanged = { fromMs: nowMs, untilMs: nowMs + MINUTE_MS });
    const period = { startsAtMs: nowMs, endsAtMs: unchanged.untilMs };
    for (const { receiver, schedules } of this.queue.subscriptionsTo('on_call_changed')) {
      const { roster } = this.router.generation.onCall;
      for (const name of schedules.length > 0 ? schedules : roster.schedules.keys()) {
        const schedule = roster.schedules.get(name);
        const [segment] = schedule === undefined ? [] : roster.segments(schedule, period);
        if (segment === undefined) continue;
        unchanged.untilMs = Math.min(unchanged.untilMs, segment.endsAtMs);
        this.#report({ receiver, schedule: name, member: segment.member, atMs: Math.floor(nowMs) });
        yield;
        if (this.#unchanged !== unchanged) return;
      }
    }
  }

  /** One replica reports. Several would contradict each other while their clocks or files differ. */
  get #isReporter(): boolean {
    const { cluster, database } = this.connection;
    // With an empty disk and no database, it knows no override.
    if (database?.state.readAtMs === -Infinity && this.#reported.size === 0) return false;
    return cluster?.link.peers.every((peer) => cluster.link.self < peer) ?? true;
  }

  #report(current: ReportedMember): void {
    const { schedule, member } = current;
    const last = this.#reported.get(reportedMemberKey(current));
    if (last !== undefined && last.member === member) return;
    const atMs = Math.max(current.atMs, (last?.atMs ?? 0) + 1);
    this.queue.add(
      {
        // Equal on both sides of a partition.
        identity: [schedule, member ?? '', last?.atMs ?? Math.floor(atMs / DAY_MS)],
        subject: `schedule ${schedule}`,
        atMs,
        fields: { type: 'on_call_changed', schedule, member, previous: last?.member },
      },
      [current],
    );
    this.#reported.put({ ...current, atMs }, current.atMs);
  }
}
