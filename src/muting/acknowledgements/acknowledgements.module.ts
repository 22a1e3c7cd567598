import { Module } from '@nestjs/common';
import { Registry } from '@prometheus-io/client';
import { AlertStore } from '../../alerts/alert-store.ts';
import { AlertsModule } from '../../alerts/alerts.module.ts';
import { Flags } from '../../base/flags/flags.ts';
import { provide } from '../../base/provide.ts';
import { Random, uuidOf } from '../../base/random.ts';
import { WatchedClock } from '../../base/watched-clock.ts';
import { ClusterModule } from '../../cluster/cluster.module.ts';
import { Records } from '../../cluster/records/records.ts';
import { ACKNOWLEDGEMENT_KIND } from './acknowledgement-kind.ts';
import { acknowledgementMetrics } from './acknowledgements.metrics.ts';
import { Acknowledgements } from './acknowledgements.ts';
import { DIGEST_GROUPS_KIND, DigestGroups } from './digest-groups.ts';
import { AckLinks } from './links.ts';

/** Short, because collection also evicts ended acknowledgements beyond the limits. */
const COLLECT_INTERVAL_MS = 15_000;

@Module({
  imports: [AlertsModule, ClusterModule],
  providers: [
    provide(AckLinks, [Flags, Records], ({ externalUrl }, records) => {
      const digests = new DigestGroups(records.collection(DIGEST_GROUPS_KIND));
      return new AckLinks(externalUrl.href, digests);
    }),
    provide(
      Acknowledgements,
      [AlertStore, Records, Flags, Registry, WatchedClock, Random],
      (store, records, flags, registry, clock, random) => {
        const acknowledgements = new Acknowledgements({
          journal: records.journal(ACKNOWLEDGEMENT_KIND),
          newId: () => uuidOf(random),
          retentionMs: flags.dataRetentionMs,
          counted: acknowledgementMetrics(registry),
        });
        const publish = records.register(ACKNOWLEDGEMENT_KIND, {
          values: () => acknowledgements.records(),
          restore: (stored, nowMs) => acknowledgements.restore(stored, nowMs),
          merge: (record, nowMs) => acknowledgements.merge(record, nowMs),
          collect: (nowMs) => acknowledgements.collect(nowMs, store.values()),
          collectIntervalMs: COLLECT_INTERVAL_MS,
          isCollectOptional: true,
        });
        acknowledgements.onChange(publish);
        clock.onStep((step) => acknowledgements.onClockStep(step));
        return acknowledgements;
      },
    ),
  ],
  exports: [Acknowledgements, AckLinks],
})
export class AcknowledgementsModule {}
