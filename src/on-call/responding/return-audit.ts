import { Injectable } from '@nestjs/common';
import { Audit } from '../../audit/audit.ts';
import { Clock } from '../../base/clock.ts';
import { Logger } from '../../base/logger.ts';
import { forEachInSteps, type Steps, TimeSlices } from '../../base/time-slices.ts';
import { toTimestamp } from '../../base/time/time-format.ts';
import { AlertLookup } from '../../explain/alert-lookup.ts';
import { ActiveGroups } from '../readers/active-groups.ts';
import type { Reassignment } from '../escalation/reassignment-kind.ts';
import { Reassignments } from '../escalation/reassignments.ts';
import { parseTarget } from '../escalation/targets.ts';

/** Replicas return an alert at the same time. After this delay, they agree on one record, and its author writes the entry. */
const MERGE_DELAY_MS = 2000;

/** Writes an audit entry, which the timeline reads, for each alert that returns without an acknowledgement. */
@Injectable()
export class ReturnAudit {
  constructor(
    private readonly reassignments: Reassignments,
    private readonly alerts: AlertLookup,
    private readonly groups: ActiveGroups,
    private readonly audit: Audit,
    slices: TimeSlices,
    clock: Clock,
    logger: Logger,
  ) {
    reassignments.onLocalChange((records) => {
      const returned = records.filter(({ hasReturned, isHome }) => hasReturned && !isHome);
      if (returned.length === 0) return;
      clock.after(MERGE_DELAY_MS, () => {
        slices.run(this.#record(returned)).catch((error: unknown) => {
          logger.error('failed to audit the return of reassigned alerts', { err: error });
        });
      });
    });
  }

  *#record(records: readonly Reassignment[]): Steps<void> {
    const alerts = yield* this.alerts.findAll(records.map(({ fingerprint }) => fingerprint));
    yield* forEachInSteps(records, (record) => {
      const alert = alerts.get(record.fingerprint);
      const latest = this.reassignments.latestVersionOf(record);
      const isPeers = latest?.atMs === record.atMs && latest.clockId !== record.clockId;
      if (alert === undefined || isPeers) return;
      const name = this.groups.current.escalation?.holders.ownTeamOf(alert) ?? '';
      void this.audit.recordSystem('tocsin', {
        action: 'alert returned',
        target: record.fingerprint,
        after: {
          labels: alert.labels.toRecord(),
          to: { kind: 'team', name },
          returnedFrom: parseTarget(record.target).name,
          returnedAt: toTimestamp(record.changedAtMs),
        },
      });
    });
  }
}
