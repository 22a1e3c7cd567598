import { hash } from 'node:crypto';
import type { Recipient } from '../contract/recipients.ts';
import type { Integration } from '../notify/notifier.ts';
import type { RecipientReader, StepSummary } from '../on-call/readers/recipient-reader.ts';

const STEP_ID_LENGTH = 12;

/** Replaces the generated receiver of a step with its team, person and method. */
export function recipientView(
  receiver: string,
  step: StepSummary | undefined,
  member?: string,
): Recipient {
  const person = member ?? step?.person;
  // Without a person, the first step notifies the team's own integrations instead.
  const method = person === undefined && step?.isFirst === true ? undefined : step?.method;
  return {
    receiver: step?.team ?? receiver,
    ...(step && { step: hash('sha256', step.id).slice(0, STEP_ID_LENGTH) }),
    ...(step?.via !== undefined && { via: step.via }),
    ...(person !== undefined && { person }),
    ...(method !== undefined && { method }),
  };
}

/** Whom a receiver of the current configuration notifies at a time. */
export function recipientAt(
  recipients: RecipientReader,
  receiver: string,
  atMs: number,
): Recipient {
  return recipientView(receiver, recipients.stepOf(receiver), recipients.memberAt(receiver, atMs));
}

/** Empty for a receiver's own integration. */
export function personView(
  { person }: Pick<Integration, 'person'>,
  step: StepSummary | undefined,
): Pick<Recipient, 'person' | 'method'> {
  if (person === undefined) return {};
  return { person, ...(step?.method !== undefined && { method: step.method }) };
}

/** The pipeline starts an error with the name of the receiver, which is generated for a step. */
export function errorView(message: string, step: StepSummary | undefined): string {
  return step && message.startsWith(`${step.id}/`)
    ? step.team + message.slice(step.id.length)
    : message;
}
