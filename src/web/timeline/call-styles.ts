import type { CallOutcome } from '../../contract/call-outcomes.ts';
import type { IconName } from '../ui/icons.tsx';

/** Only an acknowledgement shows that a person heard the call, so no other outcome gets a check mark. */
export const CALL_STYLES = {
  queued: ['soft', 'clock'],
  failed: ['bad', 'close'],
  busy: ['bad', 'close'],
  unanswered: ['warning', 'alert'],
  answered: ['warning', 'question'],
  acknowledged: ['good', 'check'],
} as const satisfies Record<CallOutcome, readonly [tone: string, icon: IconName]>;
