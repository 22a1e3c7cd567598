import type { Report } from '../../base/schema/schema.ts';
import type { Secret } from '../../base/secret.ts';
import type { Notification, Notifier, RateLimit } from '../../notify/notifier.ts';
import { attempt, type Attempt } from './attempt.ts';
import type { ReceiverDeps } from '../deps.ts';
import { Corrector } from './corrector.ts';
import { type DestinationParts, destinationsOf } from './destination.ts';
import { readSecret } from './read-secret.ts';
import { HttpNotifier, type SendFunction } from './http-notifier.ts';
import { atMostOne } from '../../go/http-client/config/rules.ts';
import type { HttpConfig } from '../../go/http-client/config/schema.ts';
import { type GivenSettings, hasAny } from '../kind-schema.ts';
import type { Texts } from '../templating.ts';
import { withQuery } from '../../go/http-client/url-parts.ts';

/** A chat webhook's URL. Exactly one field is set. */
export interface WebhookAddress {
  readonly webhookUrl: Secret | undefined;
  /** Read and trimmed for every notification. */
  readonly webhookUrlFile: string | undefined;
}

/** Requires the URL or its file, for types that cannot inherit one. */
export function needsWebhookUrl(given: GivenSettings, report: Report): void {
  if (!hasAny(given, 'webhook_url', 'webhook_url_file')) {
    report('one of webhook_url or webhook_url_file must be configured');
  }
  atMostOne(given, ['webhook_url', 'webhook_url_file'], '', report);
}

/** Builds a request body. */
export type PayloadOf<Config> = (
  config: Config,
  notification: Notification,
  texts: Texts,
) => string;

/** Service-specific behavior of a chat webhook. */
export interface WebhookOptions extends Pick<Attempt, 'interpret'> {
  /** Additional query parameters. */
  readonly query?: Readonly<Record<string, string>>;
  readonly rateLimit?: RateLimit;
}

/** Posts each notification to a chat webhook. The destination is rate limited and read by people, so digests apply. */
export function webhookNotifier<Config extends WebhookAddress & { readonly http: HttpConfig }>(
  kind: string,
  config: Config,
  deps: ReceiverDeps,
  payload: PayloadOf<Config>,
  { query, rateLimit, ...options }: WebhookOptions = {},
): Notifier {
  const { http, webhookUrl, webhookUrlFile } = config;
  const { templating, readText } = deps;
  const corrector = new Corrector(templating);
  const notify: SendFunction = async (sender, notification, signal) => {
    const given = await readSecret('webhook_url', webhookUrl, webhookUrlFile, readText);
    const url = query === undefined ? given : withQuery(given, query);
    return corrector.send(
      notification,
      (texts) => payload(config, notification, texts),
      (body) => attempt(sender, { url, body, signal, ...options }),
    );
  };
  const destination: DestinationParts = {
    parts: [webhookUrl, webhookUrlFile],
    readBy: 'people',
    ...(rateLimit && { rateLimit }),
  };
  return new HttpNotifier(http, deps, notify, destinationsOf(kind, destination, templating));
}
