// Free of zod, so that the web UI can import it.

/** Ordered by how far the call got. If reports about one call conflict, the later value in this list wins. */
export const CALL_OUTCOMES = [
  'queued',
  'failed',
  'busy',
  'unanswered',
  'answered',
  'acknowledged',
] as const;
export type CallOutcome = (typeof CALL_OUTCOMES)[number];

/** Whether the phone is known not to have rung. */
export function isUndeliveredCall(outcome: CallOutcome | undefined): outcome is 'failed' | 'busy' {
  return outcome === 'failed' || outcome === 'busy';
}

/** How long a call without an outcome holds its line, before it is reported. Twilio rings for up to 60 seconds, and the text is read three times. */
export const MAX_CALL_MS = 120_000;

export const UNREPORTED_CALL_HINT =
  'the provider probably cannot reach the /ack/ path of --web.external-url, so a key press cannot acknowledge';

export const CALL_ERRORS = {
  failed: 'the provider could not connect the call',
  busy: 'the line was busy',
} as const;
