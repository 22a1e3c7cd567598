import { Module } from '@nestjs/common';
import { Registry } from '@prometheus-io/client';
import { Clock } from '../../base/clock.ts';
import { Logger } from '../../base/logger.ts';
import { provide } from '../../base/provide.ts';
import { Scheduler } from '../../base/scheduler.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import { ClusterModule } from '../../cluster/cluster.module.ts';
import { Records } from '../../cluster/records/records.ts';
import { LabelInterner } from '../../labels/interner.ts';
import { LabelsModule } from '../../labels/labels.module.ts';
import { AlertStore } from '../alert-store.ts';
import { AlertsModule } from '../alerts.module.ts';
import { ExpectedAlerts } from './expected-alerts.ts';
import { ExpectedMetrics } from './expected.metrics.ts';
import { decodeHeartbeat, encodeHeartbeat } from './heartbeat-message.ts';
import { SENDER_KIND } from './sender-kind.ts';
import { Senders } from './senders.ts';

const CHECK_INTERVAL_MS = 15_000;
/** A heartbeat carries its age, which a long wait in the queue would falsify. */
const HEARTBEAT_TTL_MS = 15_000;

/** Heartbeat monitoring: fires an alert when an expected one stops arriving. */
@Module({
  imports: [AlertsModule, ClusterModule, LabelsModule],
  providers: [
    provide(
      ExpectedAlerts,
      [AlertStore, LabelInterner, Records, ClusterConnection, Scheduler, Registry, Clock, Logger],
      (store, interner, records, { cluster }, scheduler, registry, clock, logger) => {
        const metrics = new ExpectedMetrics(registry);
        const senders = new Senders(records.collection(SENDER_KIND), clock);
        const expected = new ExpectedAlerts({ store, senders, interner, clock, metrics, logger });
        store.subscribe('expected alerts', (alerts, _replaced, origin) => {
          if (origin === 'sender') expected.received(alerts);
        });
        const channel = cluster?.link.channel('heartbeats', {
          ttlMs: HEARTBEAT_TTL_MS,
          onMessage: (data) => expected.mergeHeartbeat(decodeHeartbeat(data)),
          onPeerJoined: (peer) => {
            for (const heartbeat of expected.latestHeartbeats())
              channel?.send(peer, encodeHeartbeat(heartbeat));
          },
        });
        expected.onHeartbeat((heartbeat) => channel?.broadcast(encodeHeartbeat(heartbeat)));
        expected.onMissing((heartbeat) => channel?.broadcast(encodeHeartbeat(heartbeat)));
        scheduler.every('expected alerts', CHECK_INTERVAL_MS, () => expected.check(), {
          isOptional: () => expected.all.length === 0,
        });
        return expected;
      },
    ),
  ],
  exports: [ExpectedAlerts],
})
export class ExpectedAlertsModule {}
