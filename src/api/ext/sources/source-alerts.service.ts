import { Injectable } from '@nestjs/common';
import type { Alert } from '../../../alerts/alert.ts';
import { SourceIntake } from '../../../alerts/sources/source-intake.ts';
import type { Caller } from '../../access/caller.ts';
import { Audit } from '../../../audit/audit.ts';

@Injectable()
export class SourceAlertsService {
  constructor(
    private readonly intake: SourceIntake,
    private readonly audit: Audit,
  ) {}

  /** The alert must be firing and either recovered or from an alert source, and the client authorized. */
  async resolve(
    alert: Alert,
    { by, comment }: Readonly<Record<'by' | 'comment', string>>,
    caller: Caller,
  ): Promise<void> {
    await this.intake.resolve(alert);
    await this.audit.record(caller, {
      action: 'alert resolved',
      target: alert.labels.fingerprint,
      claimedUser: by,
      after: { labels: alert.labels.toRecord(), comment },
    });
  }
}
