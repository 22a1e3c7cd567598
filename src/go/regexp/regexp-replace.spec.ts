import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from '@jest/globals';
import { messageOf } from '../../base/errors.ts';
import { compileReplacer } from './regexp-replace.ts';

/** Results from Go's `regexp`; see test/conformance/labels/README.md. */
interface Case {
  readonly pattern: string;
  readonly template: string;
  readonly text: string;
  readonly result?: string;
  readonly error?: string;
}

const cases = readFileSync(
  join(import.meta.dirname, '../../../test/conformance/labels/replace.jsonl'),
  'utf8',
)
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as Case);

function replace({ pattern, template, text }: Case): string {
  try {
    return compileReplacer(pattern).replaceAll(text, template);
  } catch (error) {
    return messageOf(error);
  }
}

it.each(cases.map((each) => [each.pattern, each.template, each.text, each] as const))(
  'replaces what %j matches by %j in %j as Go does',
  (_pattern, _template, _text, each) => {
    expect(replace(each)).toBe(each.result ?? each.error);
  },
);

it('stops as soon as the result is too long', () => {
  const replacer = compileReplacer('a');
  const text = 'a'.repeat(100);
  expect(replacer.replaceAll(text, 'bcd', 300)).toHaveLength(300);
  expect(() => replacer.replaceAll(text, 'bcd', 299)).toThrow(
    new RangeError('text of more than 299 characters'),
  );
  // The full result would exceed the maximum string length.
  expect(() => replacer.replaceAll(text, 'b'.repeat(2 ** 24), 1000)).toThrow(
    'more than 1000 characters',
  );
});
