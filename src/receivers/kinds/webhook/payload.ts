import { ZERO_TIME_MS } from '../../../alerts/alert.ts';
import { formatRfc3339Nano, TimeFormatter } from '../../../base/time/time-format.ts';
import { quoteMeta } from '../../../base/encoding/go-quote.ts';
import { JsonBytes } from '../../../base/encoding/json-bytes.ts';
import { finish, forEachInSteps, type Steps } from '../../../base/time-slices.ts';
import type { Pairs } from '../../../labels/pairs.ts';
import { writeJsonMap } from '../../../labels/pairs-json.ts';
import type { FlushedAlert, Notification } from '../../../notify/notifier.ts';
import { commonPairs } from '../../../labels/common-pairs.ts';

const NOT_ENDED = formatRfc3339Nano(ZERO_TIME_MS, undefined);

export interface PayloadOptions {
  /** 0 means no limit. */
  readonly maxAlerts: number;
  /** Without a trailing slash. */
  readonly externalUrl: string;
  /** 4 for webhooks. incident.io uses the same format as its version 1. */
  readonly version?: '1' | '4';
}

/** Shared by all webhooks, which is safe because `serialize` is synchronous. */
const OUT = new JsonBytes();

/** Serializes webhook bodies, byte for byte as Alertmanager does. */
export class WebhookPayload {
  readonly #options: PayloadOptions;
  readonly #starts = new TimeFormatter();
  readonly #ends = new TimeFormatter();

  constructor(options: PayloadOptions) {
    this.#options = options;
  }

  /**
   * `maxAlerts` applies first, so the status and common labels describe the remaining alerts. Only the first `shown` of
   * those are listed.
   */
  serialize(notification: Notification, shown = Infinity): Buffer {
    return finish(this.#write(OUT, notification, shown));
  }

  /** An interruptible `serialize`. */
  serializeInSteps(notification: Notification): Steps<Buffer> {
    return this.#write(new JsonBytes(), notification, Infinity);
  }

  *#write(out: JsonBytes, notification: Notification, shown: number): Steps<Buffer> {
    const { externalUrl, version = '4' } = this.#options;
    const all = notification.alerts;
    const { alerts } = this.limited(notification);
    const status = alerts.some((each) => each.status === 'firing') ? 'firing' : 'resolved';
    writeText(out, '{"receiver":', quoteMeta(notification.receiver));
    out.raw(`,"status":"${status}","alerts":`);
    const listed = alerts.slice(0, shown);
    yield* forEachInSteps(listed, (each, i) => this.#alert(out, i === 0 ? '[' : ',', each));
    writeText(out, '],"notification_reason":', notification.reason);
    writeMap(out, ',"groupLabels":', notification.groupLabels);
    writeMap(out, ',"commonLabels":', commonPairs(alerts.map(({ alert }) => alert.labels)));
    writeMap(
      out,
      ',"commonAnnotations":',
      commonPairs(alerts.map(({ alert }) => alert.annotations)),
    );
    writeMap(out, ',"routeLabels":', notification.routeLabels);
    writeText(out, ',"externalURL":', externalUrl);
    writeText(out, `,"version":"${version}","groupKey":`, notification.groupKey);
    out.raw(`,"truncatedAlerts":${all.length - listed.length}}\n`);
    return out.take();
  }

  /** Applies `maxAlerts`. */
  limited(notification: Notification): Notification {
    const { maxAlerts } = this.#options;
    const { alerts } = notification;
    if (maxAlerts === 0 || alerts.length <= maxAlerts) return notification;
    return { ...notification, alerts: alerts.slice(0, maxAlerts) };
  }

  #alert(out: JsonBytes, before: string, { alert, status }: FlushedAlert): void {
    out.raw(before);
    out.raw(status === 'firing' ? '{"status":"firing"' : '{"status":"resolved"');
    writeMap(out, ',"labels":', alert.labels);
    writeMap(out, ',"annotations":', alert.annotations);
    out.raw(',"startsAt":"');
    out.raw(this.#starts.nano(alert.startsAtMs, alert.startsAtDetail));
    out.raw('","endsAt":"');
    out.raw(status === 'firing' ? NOT_ENDED : this.#ends.nano(alert.endsAtMs, alert.endsAtDetail));
    writeText(out, '","generatorURL":', alert.generatorUrl);
    out.raw(',"fingerprint":"');
    out.hex(alert.labels.fingerprintHigh);
    out.hex(alert.labels.fingerprintLow);
    out.raw('"}');
  }
}

function writeText(out: JsonBytes, before: string, text: string): void {
  out.raw(before);
  out.string(text);
}

function writeMap(out: JsonBytes, before: string, pairs: Pairs): void {
  out.raw(before);
  writeJsonMap(out, pairs);
}
