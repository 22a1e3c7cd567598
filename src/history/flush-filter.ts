import { parseTexts } from '../labels/pairs-json.ts';
import { textPattern } from '../go/regexp/text-pattern.ts';
import type { FlushQuery, RecordedFiring } from './history-store.ts';
import { labelFilter } from './label-filter.ts';

/** Limits on the alerts shown per flush and per page of flushes. */
const MAX_SHOWN = 20;
export const MAX_SHOWN_PER_PAGE = 2000;
export const FINGERPRINT_BYTES = 8;
/** Limit on the alerts by which a flush can be found. */
export const MAX_LISTED_ALERTS = 10_000;

/** Labels and annotations of an alert, as JSON objects. */
export type Texts = Pick<RecordedFiring, 'labels' | 'annotations'>;
export const NO_TEXTS: Texts = { labels: '{}', annotations: '{}' };

/** Fields of a flush that the filter reads. */
export interface FilteredFlush {
  readonly receiver: string;
  /** Fingerprints, 8 bytes each. */
  readonly alerts: Buffer;
}

/**
 * Builds the filter for a query's fingerprint, matchers and search terms. `textsOf` returns an alert's latest texts.
 */
export function flushFilter(
  { fingerprint, conditions, texts }: Pick<FlushQuery, 'fingerprint' | 'conditions' | 'texts'>,
  textsOf: (fingerprint: string) => Texts,
): (flush: FilteredFlush) => boolean {
  const passes = labelFilter(conditions);
  const matchesLabels = memoize((each) => passes(textsOf(each).labels));
  const tests = texts.map((text) => textFilter(text, textsOf));
  if (fingerprint !== undefined) {
    const wanted = Buffer.from(fingerprint, 'hex');
    tests.push(({ alerts }) => has(alerts, wanted) && matchesLabels(fingerprint));
  } else if (conditions.length > 0) tests.push(({ alerts }) => someAlert(alerts, matchesLabels));
  return (flush) => tests.every((test) => test(flush));
}

/** Fingerprints of the alerts shown with a flush. */
export function shownFingerprints(alerts: Buffer): readonly string[] {
  return fingerprintsOf(alerts.subarray(0, MAX_SHOWN * FINGERPRINT_BYTES));
}

/** Converts the result of SQL's byte search, which counts from 1 and returns 0 for no match. */
export function positionOf(byte: number): number | undefined {
  return byte === 0 ? undefined : Math.floor((byte - 1) / FINGERPRINT_BYTES);
}

export function fingerprintsOf(alerts: Buffer): readonly string[] {
  return Array.from({ length: alerts.length / FINGERPRINT_BYTES }, (_, i) =>
    fingerprintAt(alerts, i),
  );
}

function textFilter(
  text: string,
  textsOf: (fingerprint: string) => Texts,
): (flush: FilteredFlush) => boolean {
  const pattern = textPattern(text);
  const containsText = memoize((fingerprint) => {
    const { labels, annotations } = textsOf(fingerprint);
    return [labels, annotations].some((json) =>
      Object.values(parseTexts(json)).some((value) => pattern.test(value)),
    );
  });
  return ({ alerts, receiver }) => pattern.test(receiver) || someAlert(alerts, containsText);
}

function memoize(test: (fingerprint: string) => boolean): (fingerprint: string) => boolean {
  const known = new Map<string, boolean>();
  return (each) => {
    let found = known.get(each);
    if (found === undefined) known.set(each, (found = test(each)));
    return found;
  };
}

function fingerprintAt(alerts: Buffer, i: number): string {
  return alerts.toString('hex', i * FINGERPRINT_BYTES, (i + 1) * FINGERPRINT_BYTES);
}

function someAlert(alerts: Buffer, test: (fingerprint: string) => boolean): boolean {
  for (let i = 0; i < alerts.length / FINGERPRINT_BYTES; i++)
    if (test(fingerprintAt(alerts, i))) return true;
  return false;
}

function has(alerts: Buffer, wanted: Buffer): boolean {
  let at = alerts.indexOf(wanted);
  while (at >= 0 && at % FINGERPRINT_BYTES !== 0) at = alerts.indexOf(wanted, at + 1);
  return at >= 0;
}
