import { Injectable } from '@nestjs/common';
import { Calls } from '../notify/calls/calls.ts';
import { Destinations } from '../notify/delivery/destinations.ts';
import { type Integration, type Notifier, withNotify } from '../notify/notifier.ts';
import { finalFailure } from '../receivers/http/retry.ts';
import { ContactHealth } from './contact-health.ts';

const LINE_IN_USE =
  'test call not placed: a call to this phone is in progress, waiting or within min_interval; try again in a minute';

/** Records the requests to contact methods and phones. It wraps their notifiers, because notices and tests bypass the pipeline. */
@Injectable()
export class ContactTracker {
  constructor(
    private readonly calls: Calls,
    private readonly health: ContactHealth,
    private readonly destinations: Destinations,
  ) {}

  notifierOf(integration: Integration): Notifier {
    const { notifier, contact, phoneLine } = integration;
    if (contact === undefined) return notifier;
    return withNotify(notifier, async (notification, signal) => {
      const isTestCall = phoneLine !== undefined && notification.kind === 'test';
      if (isTestCall && !this.destinations.isIdle(integration, notification))
        return finalFailure(LINE_IN_USE);
      const result = await notifier.notify(notification, signal);
      // A shutdown says nothing about the contact method.
      if (result.kind === 'sent' || result.reason !== 'contextCanceled')
        this.health.record(contact, result);
      // Last, because the health depends on the line's previous call.
      if (phoneLine !== undefined && result.kind === 'sent' && result.callId !== undefined)
        this.calls.recordCall(phoneLine, result.callId);
      return result;
    });
  }
}
