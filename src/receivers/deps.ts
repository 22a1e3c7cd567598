import type { Clock } from '../base/clock.ts';
import type { Random } from '../base/random.ts';
import type { TimeSlices } from '../base/time-slices.ts';
import type { ButtonDeps } from './buttons/deps.ts';
import type { CallDeps } from './calls/call.ts';
import type { Deliveries } from './kinds/email/deliveries.ts';
import type { SmtpConfig, SmtpSender } from './kinds/email/smtp-sender.ts';
import type { RequestRenderer } from './kinds/http/request-renderer.ts';
import type { ReadText } from '../go/http-client/file-texts.ts';
import type { HttpSender } from '../go/http-client/http-sender.ts';
import type { HttpConfig } from '../go/http-client/config/schema.ts';
import type { ReadYaml } from './payload/rendered-data.ts';
import type { Templating } from './templating.ts';

export interface MailDeps {
  readonly createSender: (config: SmtpConfig) => SmtpSender;
  /** Used in Message-ID headers. */
  readonly hostname: string;
  readonly random: Random;
  /** Survives reloads. */
  readonly deliveries: Deliveries;
}

export interface ReceiverDeps {
  readonly clock: Clock;
  readonly slices: TimeSlices;
  readonly readText: ReadText;
  /** See `createHttpSender`. @throws CodedError */
  readonly createHttpSender: (config: HttpConfig) => HttpSender;
  /** `--web.external-url`, without a trailing slash. */
  readonly externalUrl: string;
  readonly templating: Templating;
  /** Shared by the `http_configs` of a configuration, because a contact method has the same templates for everyone. */
  readonly requests: RequestRenderer;
  readonly calls: CallDeps;
  /** A definition's `build` gets it only for an integration that has buttons. */
  readonly buttons?: ButtonDeps | undefined;
  readonly readYaml: ReadYaml;
  /** Supplies cloud credentials. */
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly mail: MailDeps;
}
