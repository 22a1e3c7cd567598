import { fromNanoseconds, parseGoDuration, parsePromDuration } from '../duration.ts';
import { CodedError, messageOf } from '../errors.ts';
import { Secret, SECRET_TOKEN } from '../secret.ts';
import { checkHttpUrl, hostAndPort } from './go-url.ts';
import { Scalar } from './scalar.ts';
import { optional, fromNode, readWith, text, transform } from './schema.ts';
import type { Schema } from './schema.ts';
import { withScalarType } from './value-type.ts';

/** The unit lets derived names carry it, as in `timeoutMs`. */
export type DurationSchema = Schema<number> & { readonly unit: 'ms' };

/** A Prometheus duration (`5m`, `1d12h`), in milliseconds. Null is 0. */
export function promDuration(): DurationSchema {
  return withScalarType('duration', inMs(duration(parsePromDuration)));
}

/**
 * A Go duration (`1h30m`, `1.5s`), in fractional milliseconds. A bare number is nanoseconds, as in Go's YAML package.
 * Null is 0.
 */
export function goDuration(): DurationSchema {
  const fromText = goDurationText();
  const parser = fromNode((node, report) => {
    if (!(node instanceof Scalar)) return readWith(fromText, node, report);
    const { value } = node;
    if (typeof value !== 'number') return readWith(fromText, node, report);
    return fromNanoseconds(BigInt(Math.trunc(value)));
  });
  return withScalarType('Go duration', inMs(parser));
}

/** A Go duration that requires a unit. Null is 0. */
export function goDurationText(): DurationSchema {
  return withScalarType('Go duration', inMs(duration(parseGoDuration)));
}

function duration(parse: (text: string) => number): Schema<number> {
  return transform(optional(text()), (given) => (given === undefined ? 0 : parse(given)));
}

function inMs(schema: Schema<number>): DurationSchema {
  return Object.assign(schema, { unit: 'ms' } as const);
}

/** An http or https URL, as written. */
export function url(): Schema<string | undefined> {
  const parser = optional(
    transform(text(), (given) => {
      checkHttpUrl(given);
      return given;
    }),
  );
  return withScalarType('URL', parser);
}

/** A secret http or https URL. Also accepts `<secret>`, so that a printed configuration loads again. */
export function secretUrl(): Schema<Secret | undefined> {
  const parser = optional(
    transform(text(), (given) => {
      if (given !== SECRET_TOKEN) checkHttpUrl(given);
      return new Secret(given);
    }),
  );
  return withScalarType('secret URL', parser);
}

/** Like `secretUrl`, but a value with templates is not validated. Empty is undefined. */
export function secretTemplateUrl(): Schema<Secret | undefined> {
  const parser = transform(text(), (given) => {
    if (given === '') return undefined;
    if (given !== SECRET_TOKEN && !given.includes('{{')) {
      try {
        checkHttpUrl(given);
      } catch (error) {
        throw new CodedError('bad_url', `invalid URL: ${messageOf(error)}`);
      }
    }
    return new Secret(given);
  });
  return withScalarType('secret URL', parser);
}

/** A `host:port` string; empty is undefined. */
export function hostPort(): Schema<string | undefined> {
  const parser = transform(text(), (given) => {
    if (given === '') return undefined;
    hostAndPort(given);
    return given;
  });
  return withScalarType('host:port', parser);
}
