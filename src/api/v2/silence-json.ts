import { formatRfc3339Millis } from '../../base/time/time-format.ts';
import { type GoJson, goJson } from '../../base/encoding/go-json.ts';
import { type MatcherRecord, nsToMs } from '../../state/records/records.ts';
import type { SilenceView } from '../../muting/silences/query.ts';
import { CHUNK_BYTES, type ResponseChunks } from '../http/stream-response.ts';

/** The silences as a JSON array, in the order given. */
export function* printSilences(silences: readonly SilenceView[]): ResponseChunks {
  let text = '[';
  for (const [i, silence] of silences.entries()) {
    text += `${i === 0 ? '' : ','}${goJson(silenceJson(silence))}`;
    if (text.length < CHUNK_BYTES) continue;
    yield Buffer.from(text);
    text = '';
  }
  return Buffer.from(`${text}]\n`);
}

/** One silence as a JSON object. */
export function printSilence(silence: SilenceView): Buffer {
  return Buffer.from(`${goJson(silenceJson(silence))}\n`);
}

/**
 * Keys are in the order of Alertmanager's Go structs. A silence with several matcher sets, which Alertmanager's API
 * cannot represent, lists them in an additional `matcherSets` field.
 */
function silenceJson({ record, state }: SilenceView): GoJson {
  const { id, comment, createdBy } = record;
  const annotations = new Map(Object.entries(record.annotations));
  const matcherSets = record.matcherSets.map((matchers) => matchers.map(matcherJson));
  return {
    id,
    status: { state },
    updatedAt: timeText(record.updatedAtNs),
    annotations: annotations.size === 0 ? undefined : annotations,
    comment,
    createdBy,
    endsAt: timeText(record.endsAtNs),
    matchers: matcherSets[0] ?? [],
    matcherSets: matcherSets.length > 1 ? matcherSets : undefined,
    startsAt: timeText(record.startsAtNs),
  };
}

function matcherJson({ operator, name, value }: MatcherRecord): GoJson {
  return { isEqual: operator.startsWith('='), isRegex: operator.endsWith('~'), name, value };
}

function timeText(ns: bigint): string {
  return formatRfc3339Millis(nsToMs(ns), undefined);
}
