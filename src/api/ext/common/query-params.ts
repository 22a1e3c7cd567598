// Schemas of query parameters. Each is a pipe from the raw values of a parameter to its documented type.
import * as z from 'zod/mini';
import { parseTimestamp } from '../../../base/time/timestamp.ts';
import { zoneProblem } from '../../../go/zones/zones.ts';
import { described } from '../../../contract/schema.ts';

const MAX_VALUES = 200;
const rawValues = z.optional(z.array(z.string()).check(z.maxLength(MAX_VALUES)));

/** The second half of the pipe is the schema in the OpenAPI document. */
export type QueryParam<Schema extends z.ZodMiniType = z.ZodMiniType> = z.ZodMiniPipe<
  z.ZodMiniType,
  Schema
>;

function param<Schema extends z.ZodMiniType>(
  schema: Schema,
  description: string,
  select: (values: readonly string[]) => unknown,
): QueryParam<Schema> {
  const selected: z.ZodMiniType = z.pipe(
    rawValues,
    z.transform((values) => select(values ?? [])),
  );
  return described(
    z.pipe<z.ZodMiniType, z.ZodMiniType>(selected, schema) as QueryParam<Schema>,
    description,
  );
}

/** The last value wins, and an empty value counts as absent. */
export function singleParam<Schema extends z.ZodMiniType>(
  schema: Schema,
  description: string,
): QueryParam<Schema> {
  return param(schema, description, lastValue);
}

export function textParam(description: string): QueryParam<z.ZodMiniType<string | undefined>> {
  return singleParam(z.optional(z.string()), description);
}

/** All values, including empty ones. */
export function listParam(description: string): QueryParam<z.ZodMiniType<string[]>> {
  return param(z._default(z.array(z.string()), []), description, (values) => values);
}

/** Yields undefined without a non-empty value. */
export function enumListParam<const Value extends string>(
  options: readonly Value[],
  description: string,
): QueryParam<z.ZodMiniType<Value[] | undefined>> {
  return param(z.optional(z.array(z.enum(options))), description, (values) => {
    const nonEmpty = values.filter((value) => value !== '');
    return nonEmpty.length === 0 ? undefined : nonEmpty;
  });
}

/** A non-negative integer. Values above `max` are lowered to it, not rejected. */
export function countParam(
  description: string,
  fallback: number,
  max?: number,
): QueryParam<z.ZodMiniType<number>> {
  const schema = z._default(z.int('expected a non-negative integer').check(z.minimum(0)), fallback);
  return param(
    schema,
    max === undefined ? description : `${description} Capped at ${max}.`,
    (values) => {
      const text = lastValue(values);
      return text !== undefined && /^\d{1,16}$/.test(text)
        ? Math.min(Number(text), max ?? Number.MAX_SAFE_INTEGER)
        : text;
    },
  );
}

/** Yields wall-clock milliseconds. */
export function timestampParam(description: string): QueryParam<z.ZodMiniType<number | undefined>> {
  const text = z.string().check(
    z.meta({ format: 'date-time' }),
    z.refine(
      (value) => parseTimestamp(value) !== undefined,
      'expected an existing date in RFC 3339, such as 2027-03-31T00:00:00Z',
    ),
  );
  return singleParam(
    z.optional(
      z.pipe(
        text,
        z.transform((value) => parseTimestamp(value)),
      ),
    ),
    description,
  );
}

/** Defaults to UTC. */
export function timeZoneParam(description: string): QueryParam<z.ZodMiniType<string>> {
  const name = z.string().check(
    z.maxLength(1024),
    z.refine(
      // `Local` would differ between replicas.
      (zone) => zone !== 'Local' && zoneProblem(zone) === undefined,
      'expected an IANA time zone, such as Europe/Berlin',
    ),
  );
  return singleParam(z._default(name, 'UTC'), description);
}

function lastValue(values: readonly string[]): string | undefined {
  const last = values.at(-1);
  return last === '' ? undefined : last;
}
