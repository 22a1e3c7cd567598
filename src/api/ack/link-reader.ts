import { Injectable } from '@nestjs/common';
import { AlertStore } from '../../alerts/alert-store.ts';
import type { Alert } from '../../alerts/alert.ts';
import { Clock } from '../../base/clock.ts';
import { TimeSlices } from '../../base/time-slices.ts';
import { ActiveGroups } from '../../generation/active-groups.ts';
import { AckLinks } from '../../on-call/acknowledgements/links.ts';
import { linkedPerson } from '../../on-call/acknowledgements/with-ack-link.ts';
import type { QueryValues } from '../http/query-string.ts';
import { endedAlerts, linkedAlerts, type LinkedAlerts } from './linked-alerts.ts';

/** Looks up the alerts and the person that an acknowledgement link refers to. */
@Injectable()
export class LinkReader {
  constructor(
    private readonly links: AckLinks,
    private readonly groups: ActiveGroups,
    private readonly store: AlertStore,
    private readonly clock: Clock,
    private readonly slices: TimeSlices,
  ) {}

  isValid(token: string): boolean {
    return this.links.read(token, this.clock.now()).kind === 'good';
  }

  /** Returns the alerts of a link, or why the link is invalid. Scans all groups. */
  async alertsOf(token: string): Promise<LinkedAlerts | 'unknown' | 'expired'> {
    const nowMs = this.clock.now();
    const link = this.links.read(token, nowMs);
    if (link.kind !== 'good') return link.kind;
    return this.slices.run(linkedAlerts(link.groups, this.groups.current, nowMs));
  }

  endedAlertsOf(groups: ReadonlySet<string>): Promise<readonly Alert[]> {
    const stored = this.store.snapshot();
    return this.slices.run(endedAlerts(groups, stored, this.groups.current, this.clock.now()));
  }

  personOf(query: QueryValues): string | undefined {
    const id = query['p']?.[0];
    if (id === undefined) return undefined;
    return this.groups.current.recipients.people.find((name) => linkedPerson(name) === id);
  }
}
