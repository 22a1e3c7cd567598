import type { ArgumentMetadata, PipeTransform } from '@nestjs/common';
import type * as z from 'zod/mini';
import { messageOf } from '../../../base/errors.ts';
import { ApiError } from '../../http/api-error.ts';
import { invalid } from './errors.ts';

/**
 * Validates an argument with its zod schema, after parsing a body as JSON. Nest's `StandardSchemaValidationPipe` would
 * drop labels named `constructor` or `prototype`, and cannot pass an error map to zod.
 */
export class SchemaPipe implements PipeTransform {
  transform(value: unknown, { schema, type, data }: ArgumentMetadata): unknown {
    if (schema === undefined) return value;
    return validate(
      schema as z.ZodMiniType,
      type === 'body' ? parseJson(value) : value,
      data ?? type,
    );
  }
}

/** @throws ApiError 400 naming the first invalid field, or `name` if the value as a whole is invalid */
export function validate<T>(schema: z.ZodMiniType<T>, value: unknown, name: string): T {
  const result = schema.safeParse(value, { jitless: true, error: expectation });
  if (result.success) return result.data;
  const [issue] = result.error.issues;
  throw invalid(issue?.path.join('.') || name, issue?.message ?? 'unexpected value');
}

function parseJson(body: unknown): unknown {
  if (typeof body !== 'string' || body === '') throw ApiError.withCode(400, 'missing request body');
  try {
    return JSON.parse(body);
  } catch (error) {
    throw ApiError.withCode(400, `invalid JSON in request body: ${messageOf(error)}`);
  }
}

const MAX_QUOTED_LENGTH = 100;
const TYPE_NAMES: Readonly<Record<string, string>> = {
  array: 'an array',
  int: 'an integer',
  object: 'an object',
  record: 'an object',
};
const UNITS: Readonly<Record<string, string>> = { array: ' item', string: ' character' };

function expectation(issue: z.core.$ZodRawIssue): string {
  if (issue.code === 'invalid_type')
    return `expected ${TYPE_NAMES[issue.expected] ?? `a ${issue.expected}`}`;
  if (issue.code === 'invalid_value') return `expected one of ${issue.values.join(', ')}`;
  if (issue.code === 'too_small')
    return `expected at least ${quantity(issue.minimum, issue.origin)}`;
  if (issue.code === 'too_big') return `expected at most ${quantity(issue.maximum, issue.origin)}`;
  if (issue.code === 'invalid_key') return issue.issues[0]?.message ?? 'unexpected key';
  if (issue.code === 'unrecognized_keys')
    return `unknown field ${JSON.stringify(issue.keys[0]?.slice(0, MAX_QUOTED_LENGTH))}`;
  return 'unexpected value';
}

function quantity(count: number | bigint, type: string): string {
  const unit = UNITS[type];
  return unit === undefined ? String(count) : `${count}${unit}${count === 1 ? '' : 's'}`;
}
