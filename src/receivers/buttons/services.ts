import type { Secret } from '../../base/secret.ts';
import type { HttpConfig } from '../../go/http-client/config/schema.ts';
import type { SecretSource } from '../../go/http-client/config/secret-source.ts';

export interface NtfyButtons {
  /** Includes the access token. */
  readonly http: HttpConfig;
  readonly url: Secret;
  /** The answer topic, to which the apps publish. Redact it from responses: its messages reveal the topics of pages. */
  readonly topic: string;
  /** The answer topic's URL as the apps reach it. It is part of every message, so it has no credentials. */
  readonly answerUrl: string;
}

export interface ChatButtons {
  readonly http: HttpConfig;
  readonly apiUrl: string;
  /** Telegram's bot token, or Slack's app-level token. */
  readonly token: SecretSource;
}

/** The services from which Tocsin receives button presses. */
export interface ButtonServices {
  readonly ntfy?: NtfyButtons | undefined;
  readonly slack?: ChatButtons | undefined;
  readonly telegram?: ChatButtons | undefined;
}
