import { Injectable } from '@nestjs/common';
import { TimeSlices } from '../../base/time-slices.ts';
import { WatchedClock } from '../../base/time/watched-clock.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import { Acknowledgements } from '../acknowledgements/acknowledgements.ts';
import { EscalationRequests } from '../escalation/escalation-requests.ts';
import { IncidentRecords } from '../escalation/incident-records.ts';
import { Router } from '../../generation/router.ts';
import type { OnCallGeneration } from '../readers/on-call-generation.ts';

/** Passes records and clock steps to the incidents of the active generation. */
@Injectable()
export class EscalationTriggers {
  constructor(
    router: Router<OnCallGeneration>,
    records: IncidentRecords,
    requests: EscalationRequests,
    acknowledgements: Acknowledgements,
    connection: ClusterConnection,
    clock: WatchedClock,
    slices: TimeSlices,
  ) {
    const changed = new Set<string>();
    const evaluate = (): void => {
      const steps = router.escalator?.incidents.onResponse([...changed]);
      changed.clear();
      // A reload ends these steps early, and evaluates every incident itself.
      if (steps !== undefined) void slices.run(steps);
    };
    const onResponse = (alerts: readonly string[]): void => {
      if (router.escalator === undefined) return;
      // Deferred, so that a batch of records from a peer causes one evaluation.
      if (changed.size === 0) clock.after(0, evaluate);
      for (const fingerprint of alerts) changed.add(fingerprint);
    };
    acknowledgements.onNewVersion(onResponse);
    requests.onChange(onResponse);
    records.onMerge((record) => router.escalator?.incidents.onRecord(record));
    connection.cluster?.catchUp.onDone(() => router.escalator?.incidents.onCaughtUp());
    clock.onStep(({ beforeMs, afterMs }) =>
      router.escalator?.incidents.onClockStep(afterMs - beforeMs),
    );
  }
}
