import { Injectable } from '@nestjs/common';
import { UNREPORTED_CALL_HINT } from '../../contract/call-outcomes.ts';
import { Calls } from '../../notify/calls/calls.ts';
import { type Integration, type Notifier, withNotify } from '../../notify/notifier.ts';
import { ContactHealth } from './contact-health.ts';

const UNREPORTED_CALL = {
  code: 'other',
  detail: `the outcome of an earlier call never arrived: ${UNREPORTED_CALL_HINT}`,
} as const;

/** Records the requests to contact methods and phones. It wraps their notifiers, because notices and tests bypass the pipeline. */
@Injectable()
export class ContactTracker {
  constructor(
    private readonly calls: Calls,
    private readonly health: ContactHealth,
  ) {}

  notifierOf(integration: Integration): Notifier {
    const { notifier, contact, phoneLine } = integration;
    if (contact === undefined) return notifier;
    return withNotify(notifier, async (notification, signal) => {
      const result = await notifier.notify(notification, signal);
      // A shutdown says nothing about the contact method.
      if (result.kind === 'sent' || result.reason !== 'contextCanceled')
        this.health.record(contact, result);
      // Last, because the health depends on the line's previous call.
      if (phoneLine !== undefined && result.kind === 'sent' && result.callId !== undefined)
        this.calls.recordCall(phoneLine, result.callId);
      if (notification.kind !== 'test' || result.kind !== 'sent') return result;
      if (this.health.unreportedCall(contact) === undefined) return result;
      return { ...result, warnings: [...(result.warnings ?? []), UNREPORTED_CALL] };
    });
  }
}
