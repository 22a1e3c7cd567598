import { Injectable } from '@nestjs/common';
import { WatchedClock } from '../base/time/watched-clock.ts';
import { ClusterConnection } from '../cluster/cluster-connection.ts';
import { Acknowledgements } from '../on-call/acknowledgements/acknowledgements.ts';
import { EscalationRequests } from '../on-call/escalation/escalation-requests.ts';
import { IncidentRecords } from '../on-call/escalation/incident-records.ts';
import { Router } from './router.ts';

/** Passes records and clock steps to the incidents of the active generation. */
@Injectable()
export class EscalationTriggers {
  constructor(
    router: Router,
    records: IncidentRecords,
    requests: EscalationRequests,
    acknowledgements: Acknowledgements,
    connection: ClusterConnection,
    clock: WatchedClock,
  ) {
    let isPending = false;
    // Deferred, so that a batch of records from a peer causes one evaluation.
    const onResponse = (): void => {
      if (isPending || router.escalator === undefined) return;
      isPending = true;
      clock.after(0, () => {
        isPending = false;
        router.escalator?.incidents.onResponse();
      });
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
