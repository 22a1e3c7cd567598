// JSON Lines: a header, then one firing per line.
import { createReadStream } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import * as z from 'zod/mini';
import { decodeText } from '../../../base/encoding/decode-text.ts';
import { DAY_MS } from '../../../base/duration.ts';
import { messageOf } from '../../../base/errors.ts';
import { HEAP_LIMIT_BYTES } from '../../../base/memory/heap-shares.ts';
import { toTimestamp } from '../../../base/time/time-format.ts';
import { parseTimestamp } from '../../../base/time/timestamp.ts';
import { jsonLine } from '../../../cli/text.ts';
import { MAX_FIRINGS, MAX_PERIOD_DAYS, MAX_RECORDING_MIB, tooLargeError } from '../limits.ts';
import { type Firing, normalizeFirings, type Recording } from './recording.ts';

const FORMAT = 'tocsin-replay';
const VERSION = 1;
const MIB = 2 ** 20;
const RECORD_AGAIN = 'run "tocsin replay record" again';
const NOT_A_RECORDING = 'expected the output of "tocsin replay record"';

const timestamp = z.pipe(
  z.transform((text) => (typeof text === 'string' ? parseTimestamp(text) : undefined)),
  z.number('expected an RFC 3339 timestamp'),
);

const headerSchema = z.object({
  format: z.literal(FORMAT),
  version: z.literal(VERSION, `expected ${VERSION}; upgrade Tocsin, or ${RECORD_AGAIN}`),
  source: z.enum(['prometheus', 'tocsin']),
  from: timestamp,
  to: timestamp,
  /** Detects a file that was truncated at the end of a line. */
  firings: z.int(),
  warnings: z.array(z.string()),
  ignoresRelabeling: z.boolean(),
});

const firingSchema = z.object({
  labels: z.record(z.string(), z.string('expected a string')),
  startsAt: timestamp,
  endsAt: z.optional(timestamp),
  evaluationIntervalMs: z.optional(z.int().check(z.positive())),
  pendingAgainAt: z.optional(timestamp),
});

export function formatRecording({ source, fromMs, toMs, firings, ...header }: Recording): string {
  const period = { from: toTimestamp(fromMs), to: toTimestamp(toMs) };
  const lines = [
    { format: FORMAT, version: VERSION, source, ...period, firings: firings.length, ...header },
    ...firings.map((firing) => ({
      labels: firing.labels,
      startsAt: toTimestamp(firing.startsAtMs),
      endsAt: optionalTimestamp(firing.endsAtMs),
      evaluationIntervalMs: firing.evaluationIntervalMs,
      pendingAgainAt: optionalTimestamp(firing.pendingAgainAtMs),
    })),
  ];
  return lines.map(jsonLine).join('');
}

export function optionalTimestamp(ms: number | undefined): string | undefined {
  return ms === undefined ? undefined : toTimestamp(ms);
}

/** `file` may be a pipe, whose size is unknown in advance. */
export async function readRecording(
  file: string,
  heapLimitBytes = HEAP_LIMIT_BYTES,
): Promise<Recording> {
  // The bytes, their text and the parsed firings are in memory together.
  const maxMib = Math.min(MAX_RECORDING_MIB, Math.floor(heapLimitBytes / 4 / MIB));
  const maxBytes = maxMib * MIB;
  const bytes = await buffer(createReadStream(file, { end: maxBytes })).catch((cause: unknown) => {
    throw new Error(`failed to read the recording ${file}: ${messageOf(cause)}`);
  });
  if (bytes.length > maxBytes)
    throw tooLargeError(
      maxMib,
      `MiB in ${file}${maxMib < MAX_RECORDING_MIB ? ', a quarter of the heap' : ''}`,
    );
  return parseRecording(decodeText(bytes, file), file);
}

export function parseRecording(text: string, file: string): Recording {
  // One line more than the header and the limit, to detect an excess.
  const [first = '', ...lines] = text.trimEnd().split('\n', MAX_FIRINGS + 2);
  if (first === '' && lines.length === 0)
    throw new Error(`${file}: empty recording; ${RECORD_AGAIN}`);
  if (!first.includes(FORMAT)) throw new Error(`${file}:1: invalid header: ${NOT_A_RECORDING}`);
  const header = parseLine(headerSchema, first, `${file}:1`);
  const { source, from: fromMs, to: toMs, warnings, ignoresRelabeling } = header;
  if (toMs <= fromMs) throw new Error(`${file}:1: invalid to: expected a time after from`);
  if (toMs - fromMs > MAX_PERIOD_DAYS * DAY_MS)
    throw tooLargeError(MAX_PERIOD_DAYS, `days in ${file}`);
  if (lines.length > MAX_FIRINGS) throw tooLargeError(MAX_FIRINGS, `firings in ${file}`);
  if (lines.length !== header.firings)
    throw new Error(
      `${file}: truncated or edited recording: expected ${header.firings} firings, found ${lines.length}; ${RECORD_AGAIN}`,
    );
  const given = lines.map((line, index) => parseFiring(line, `${file}:${index + 2}`));
  const firings = normalizeFirings(given, { fromMs, toMs });
  if (firings.length === 0)
    throw new Error(`${file}: no firings in the recorded period; record a longer one with --from`);
  return { source, fromMs, toMs, warnings, ignoresRelabeling, firings };
}

function parseFiring(line: string, location: string): Firing {
  const { startsAt, endsAt, pendingAgainAt, ...firing } = parseLine(firingSchema, line, location);
  if (endsAt !== undefined && endsAt < startsAt)
    throw new Error(`${location}: invalid endsAt: expected a time after startsAt`);
  if (Object.values(firing.labels).every((value) => value === ''))
    throw new Error(`${location}: invalid labels: expected at least one`);
  return { ...firing, startsAtMs: startsAt, endsAtMs: endsAt, pendingAgainAtMs: pendingAgainAt };
}

function parseLine<T>(schema: z.ZodMiniType<T>, line: string, location: string): T {
  let json: unknown;
  try {
    json = JSON.parse(line);
  } catch {
    throw new Error(`${location}: truncated or invalid JSON; ${RECORD_AGAIN}`);
  }
  const result = schema.safeParse(json, { error: () => NOT_A_RECORDING });
  if (result.success) return result.data;
  const { path = [], message = '' } = result.error.issues[0] ?? {};
  throw new Error(`${location}: invalid ${path.join('.') || 'line'}: ${message}`);
}
