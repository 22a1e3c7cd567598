import { byUrgency } from '../../../alerts/urgency.ts';
import { goJson } from '../../../base/encoding/go-json.ts';
import { Pairs } from '../../../labels/pairs.ts';
import type { FlushedAlert, Notification } from '../../../notify/notifier.ts';
import { withinBytes } from '../../payload/fits.ts';
import { mostThatFit } from '../../texts/most-that-fit.ts';
import { type TruncateValue, withValuesThatFit } from '../../texts/truncate-values.ts';
import { WebhookPayload } from '../webhook/payload.ts';

/** In bytes. Source: incident.io's alert source documentation. */
const BODY_LIMIT = 512 * 1024;

/** The rendered `metadata` setting. */
export type Metadata = Readonly<Record<string, string>>;

interface Serialized {
  readonly body: Buffer;
  readonly listed: readonly FlushedAlert[];
}

const BODY_END = '}\n';

/** Serializes the webhook payload within incident.io's size limit. */
export class IncidentioPayload {
  readonly #payload: WebhookPayload;

  constructor(options: { readonly maxAlerts: number; readonly externalUrl: string }) {
    this.#payload = new WebhookPayload({ ...options, version: '1' });
  }

  /** Metadata that would take more than half of the body is omitted, so that it cannot displace the alerts. */
  serialize(notification: Notification, metadata?: Metadata): Serialized {
    const field = Buffer.from(metadata === undefined ? '' : `,"metadata":${goJson(metadata)}`);
    if (field.length === 0 || field.length > BODY_LIMIT / 2)
      return this.#within(BODY_LIMIT, notification);
    const { body, listed } = this.#within(BODY_LIMIT - field.length, notification);
    const parts = [body.subarray(0, -BODY_END.length), field, Buffer.from(BODY_END)];
    return { body: Buffer.concat(parts), listed };
  }

  /** An oversized payload lists as many alerts as fit, most urgent first, and always at least one. */
  #within(limit: number, notification: Notification): Serialized {
    const body = this.#payload.serialize(notification);
    if (body.length <= limit) return { body, listed: this.#payload.limited(notification).alerts };
    const { alerts } = notification;
    const sorted = { ...notification, alerts: byUrgency(notification) };
    const shorter = (shown: number): Buffer => this.#payload.serialize(sorted, shown);
    const fits = ({ length }: Buffer): boolean => length <= limit;
    const fitting = mostThatFit(alerts.length, shorter, fits);
    return {
      body: fitting?.value ?? this.#truncate(limit, sorted, body.length),
      listed: this.#payload.limited(sorted).alerts.slice(0, fitting?.count ?? 1),
    };
  }

  /** Lists only the first alert, with truncated annotations. Labels are kept, because they identify the alert. */
  #truncate(limit: number, notification: Notification, maxLength: number): Buffer {
    const serialize = (truncate: TruncateValue): string => {
      const alerts = notification.alerts.map(({ alert, status }) => {
        const entries = Array.from(
          alert.annotations.entries(),
          ([name, value]) => [name, truncate(value, name)] as const,
        );
        return { alert: { ...alert, annotations: Pairs.of(Object.fromEntries(entries)) }, status };
      });
      return this.#payload.serialize({ ...notification, alerts }, 1).toString();
    };
    const body = withValuesThatFit(maxLength, serialize, withinBytes(limit));
    return body === undefined ? this.#payload.serialize(notification, 1) : Buffer.from(body);
  }
}
