import { Injectable } from '@nestjs/common';
import { Clock } from '../../base/clock.ts';
import { ActiveGroups } from '../../on-call/readers/active-groups.ts';
import { AckLinks } from '../../on-call/acknowledgements/links.ts';
import { linkedPerson } from '../../on-call/acknowledgements/with-ack-link.ts';
import type { QueryValues } from '../http/query-string.ts';
import {
  type LinkedAlerts,
  LinkedAlertsLookup,
} from '../../on-call/responding/answers/linked-alerts.ts';

/** Looks up the alerts and the person that an acknowledgement link refers to. */
@Injectable()
export class LinkReader {
  constructor(
    private readonly links: AckLinks,
    private readonly groups: ActiveGroups,
    private readonly lookup: LinkedAlertsLookup,
    private readonly clock: Clock,
  ) {}

  isValid(token: string): boolean {
    return this.links.read(token, this.clock.now()).kind === 'good';
  }

  /** Returns the alerts of a link, or why the link is invalid. */
  async alertsOf(token: string): Promise<LinkedAlerts | 'unknown' | 'expired'> {
    const link = this.links.read(token, this.clock.now());
    return link.kind === 'good' ? this.lookup.firing(link.groups) : link.kind;
  }

  personOf(query: QueryValues): string | undefined {
    const id = query['p']?.[0];
    if (id === undefined) return undefined;
    return this.groups.current.recipients.people.find((name) => linkedPerson(name) === id);
  }
}
