import type { Alert } from '../../alerts/alert.ts';
import type { ButtonService } from '../../contract/buttons.ts';
import type { OutgoingCall } from '../calls/call-links.ts';
import type { ButtonServices } from './services.ts';

/** Connects a button to acknowledgements. Implemented by `AnswerLinks`. */
export interface ButtonTokens {
  /** At most 64 bytes without a recipient. Undefined if the alerts cannot be acknowledged. */
  buttonTokenOf(service: ButtonService, call: OutgoingCall): string | undefined;
  isAcknowledged(alert: Alert): boolean;
}

export interface ButtonDeps {
  readonly services: ButtonServices;
  readonly tokens: ButtonTokens;
}
