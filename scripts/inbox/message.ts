// The types that the inbox shares with its page.

export interface MessageSummary {
  readonly id: string;
  readonly receivedAtMs: number;
  readonly kind: 'email' | 'webhook';
  /** The recipients of an email, or the path of a webhook. */
  readonly to: string;
  /** The name of the sending server. Undefined if the message does not contain its external URL. */
  readonly sender: string | undefined;
  /** The subject of an email, or the alert counts and group labels of a webhook. */
  readonly title: string;
  /** The alerts or custom payload of a webhook, truncated. May be empty. */
  readonly detail: string;
  readonly format: 'html' | 'text';
}

export interface Message extends MessageSummary {
  readonly body: string;
}
