import { Injectable } from '@nestjs/common';
import { Clock } from '../../../base/clock.ts';
import { toTimestamp } from '../../../base/time/time-format.ts';
import { AckLinks } from '../../acknowledgements/links.ts';
import type { Confirmation } from '../../messages/notices/notice-kind.ts';
import { type ShiftCheck, ShiftNotices } from '../../messages/notices/shift-notices.ts';
import { Audit } from '../../../audit/audit.ts';
import type { Actor } from '../actor.ts';

/** Confirms shift checks by link or key press, and audits it. */
@Injectable()
export class CheckConfirmations {
  constructor(
    private readonly notices: ShiftNotices,
    private readonly links: AckLinks,
    private readonly audit: Audit,
    private readonly clock: Clock,
  ) {}

  /** Undefined if the link is invalid, or leads to alerts. */
  ofLink(token: string): ShiftCheck | 'obsolete' | undefined {
    const link = this.links.read(token, this.clock.now());
    return link.kind === 'good' ? this.notices.linkedCheck(link.groups) : undefined;
  }

  /** Only the member received the link, so they are the default author. */
  async confirm(check: ShiftCheck, via: Confirmation['via'], caller: Actor): Promise<void> {
    const { schedule, member, startsAtMs } = check.record;
    const by = caller.author(member);
    const isFirst = await this.notices.confirm(check, { by, via });
    if (!isFirst) return;
    await this.audit.record(caller, {
      action: 'shift confirmed',
      target: schedule,
      claimedUser: by,
      after: { member, startsAt: toTimestamp(startsAtMs) },
    });
  }
}
