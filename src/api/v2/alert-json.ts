import type { Alert } from '../../alerts/alert.ts';
import { TimeFormatter } from '../../base/time/time-format.ts';
import { JsonBytes } from '../../base/encoding/json-bytes.ts';
import type { Pairs } from '../../labels/pairs.ts';
import { writeJsonMap } from '../../labels/pairs-json.ts';
import type { AlertStatus } from './alert-status.ts';
import { CHUNK_BYTES } from '../http/stream-response.ts';

/**
 * Serializes alerts byte for byte like Alertmanager, with keys in the order of its Go structs. Handwritten for speed,
 * because alert lists are most of the API's output.
 */
export class AlertJson {
  readonly #out = new JsonBytes();
  // One formatter per field, because each caches the last second that it formatted.
  readonly #starts = new TimeFormatter();
  readonly #ends = new TimeFormatter();
  readonly #updates = new TimeFormatter();

  /** Appends ASCII text without escaping. */
  raw(text: string): void {
    this.#out.raw(text);
  }

  /** `mutedBy` are the names of intervals that mute the alert's group. */
  alert(
    alert: Alert,
    { inhibitedBy, silencedBy }: AlertStatus,
    receivers: readonly string[],
    mutedBy: readonly string[],
  ): void {
    const out = this.#out;
    const { labels, generatorUrl: url } = alert;
    out.raw('{"annotations":');
    writeJsonMap(out, alert.annotations);
    out.raw(',"endsAt":"');
    out.raw(this.#ends.millis(alert.endsAtMs, alert.endsAtDetail));
    out.raw('","fingerprint":"');
    out.hex(labels.fingerprintHigh);
    out.hex(labels.fingerprintLow);
    out.raw('","receivers":[');
    for (const [i, name] of receivers.entries()) {
      if (i > 0) out.raw(',');
      this.receiver(name);
    }
    out.raw('],"startsAt":"');
    out.raw(this.#starts.millis(alert.startsAtMs, alert.startsAtDetail));
    out.raw('","status":{"inhibitedBy":');
    this.#texts(inhibitedBy);
    out.raw(',"mutedBy":');
    this.#texts(mutedBy);
    out.raw(',"silencedBy":');
    this.#texts(silencedBy);
    const isActive = inhibitedBy.length + silencedBy.length + mutedBy.length === 0;
    out.raw(isActive ? ',"state":"active"' : ',"state":"suppressed"');
    out.raw('},"updatedAt":"');
    out.raw(this.#updates.millis(alert.updatedAtMs, undefined));
    if (url !== '') {
      out.raw('","generatorURL":');
      out.string(url);
    } else out.raw('"');
    out.raw(',"labels":');
    writeJsonMap(out, labels);
    out.raw('}');
  }

  /** An object, names in bytewise order. */
  pairs(pairs: Pairs): void {
    writeJsonMap(this.#out, pairs);
  }

  /** `{"name":"a"}`. */
  receiver(name: string): void {
    this.#out.raw('{"name":');
    this.#out.string(name);
    this.#out.raw('}');
  }

  /** Whether there is enough output to send a chunk. */
  get hasFullChunk(): boolean {
    return this.#out.length >= CHUNK_BYTES;
  }

  /** Takes the output since the last chunk. Valid until the next write. */
  part(): Buffer {
    return this.#out.part();
  }

  #texts(texts: readonly string[]): void {
    this.#out.raw('[');
    for (let i = 0; i < texts.length; i++) {
      if (i > 0) this.#out.raw(',');
      this.#out.string(texts[i] ?? '');
    }
    this.#out.raw(']');
  }
}
