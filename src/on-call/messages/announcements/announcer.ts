import { Injectable } from '@nestjs/common';
import { Clock } from '../../../base/clock.ts';
import type { Commit, Reloadable } from '../../../base/reloadable.ts';
import { Scheduler } from '../../../base/scheduler.ts';
import { TimeSlices } from '../../../base/time-slices.ts';
import { Acknowledgements } from '../../acknowledgements/acknowledgements.ts';
import type { AcknowledgeConfig } from '../../acknowledgements/schema.ts';
import type { Generation } from '../../../generation/generation.ts';
import { Router } from '../../../generation/router.ts';
import { AnnouncementLog } from './announcement-log.ts';
import {
  AnnouncementSender,
  INTERVAL_MS,
  MAX_MESSAGES_PER_INTERVAL,
  MAX_PENDING,
  MAX_WAIT_MS,
} from './announcement-sender.ts';
import { AnnouncementsMetrics } from './announcements.metrics.ts';
import { type Audience, findAudiences } from './audiences.ts';

interface Loaded {
  readonly config: {
    readonly extensions?: { readonly acknowledge: AcknowledgeConfig } | undefined;
  };
}

interface Pending {
  /** Monotonic. */
  readonly sinceMs: number;
  /** The keys of the audiences that already have the announcement. */
  readonly announced: Set<string>;
}

/**
 * Tells the receivers in `acknowledge.announce_to` who acknowledged or took over their alerts. Only the replica that
 * handled the request announces it, so the cluster needs no coordination, and a restart loses what is pending.
 */
@Injectable()
export class Announcer implements Reloadable<Loaded> {
  /** By acknowledgement ID. */
  readonly #pending = new Map<string, Pending>();
  #receivers: ReadonlySet<string> = new Set();

  constructor(
    acknowledgements: Acknowledgements,
    private readonly router: Router,
    private readonly sender: AnnouncementSender,
    private readonly log: AnnouncementLog,
    private readonly metrics: AnnouncementsMetrics,
    private readonly slices: TimeSlices,
    private readonly clock: Clock,
    scheduler: Scheduler,
  ) {
    acknowledgements.onNewOwner((id) => this.#enqueue(id));
    scheduler.every('acknowledgement announcements', INTERVAL_MS, () => this.#announce(), {
      isOptional: () => true,
    });
  }

  /** `acknowledge.announce_to`. */
  get receivers(): ReadonlySet<string> {
    return this.#receivers;
  }

  prepare({ config }: Loaded): Commit {
    return () => {
      this.#receivers = new Set(config.extensions?.acknowledge.announceTo);
    };
  }

  #enqueue(id: string): void {
    if (this.#receivers.size === 0) return;
    if (this.#pending.size >= MAX_PENDING && !this.#pending.has(id)) this.metrics.count('dropped');
    else this.#pending.set(id, { sinceMs: this.clock.monotonic(), announced: new Set() });
  }

  async #announce(): Promise<void> {
    if (this.#pending.size === 0) return;
    const { generation } = this.router;
    const batch = new Map(this.#pending);
    const nowMs = this.clock.now();
    const audiences = await this.slices.run(
      findAudiences(generation, {
        receivers: this.#receivers,
        acknowledgementsOf: (alert) =>
          [...generation.acknowledgements.allOf(alert, nowMs)].filter(({ id }) => batch.has(id)),
        nowMs,
      }),
    );
    // A reload closes the integrations of the previous generation.
    if (generation !== this.router.generation) return;
    const deferred = this.#sendAll(generation, audiences, batch);
    for (const [id, pending] of batch) {
      const isOverdue = this.clock.monotonic() - pending.sinceMs >= MAX_WAIT_MS;
      if (deferred.has(id) && !isOverdue) continue;
      if (deferred.has(id)) this.metrics.count('dropped');
      // A takeover may have replaced the entry meanwhile.
      if (this.#pending.get(id) === pending) this.#pending.delete(id);
    }
  }

  /** Returns the IDs of the acknowledgements that an audience is still waiting for. */
  #sendAll(
    generation: Generation,
    audiences: readonly Audience[],
    batch: ReadonlyMap<string, Pending>,
  ): ReadonlySet<string> {
    const deferred = new Set<string>();
    let messages = 0;
    for (const audience of audiences) {
      const { key, alerts } = audience;
      const due = [...alerts].filter(([{ id }]) => batch.get(id)?.announced.has(key) === false);
      if (due.length === 0) continue;
      const isSent =
        messages < MAX_MESSAGES_PER_INTERVAL &&
        this.sender.trySend(
          generation,
          { ...audience, alerts: new Map(due) },
          { kind: 'acknowledged' },
        );
      if (isSent) {
        messages++;
        for (const [{ id }] of due) this.log.add('acknowledged', key, id);
      }
      for (const [{ id }] of due)
        if (isSent) batch.get(id)?.announced.add(key);
        else deferred.add(id);
    }
    return deferred;
  }
}
