import { describe, expect, it } from '@jest/globals';
import { fc } from '../../base/testing/properties.ts';
import { goJson } from '../../base/encoding/go-json.ts';
import { plainValue } from '../../base/schema/scalar.ts';
import { readYaml } from '../../go/yaml/document.ts';
import { renderData } from './rendered-data.ts';

function render(value: unknown): string {
  const upper = (text: string): string => text.replaceAll('{{x}}', 'X');
  return goJson(renderData(value, { key: upper, value: upper, readYaml }));
}

describe('renderData', () => {
  it('keeps every digit of a configured 64-bit integer', () => {
    const written = '[1234567890123456789,-9223372036854775808]';
    expect(render(plainValue(readYaml(written).tree ?? []))).toBe(written);
  });

  it.each<[string, unknown, string]>([
    ['a text', 'a {{x}}', '"a X"'],
    ['a number', '{{ x }}12', '"{{ x }}12"'],
    ['a whole number', '12', '12'],
    ['a number too large for a double', '12345678901234567890', '12345678901234567890'],
    ['nothing', '', 'null'],
    ['a YAML null', 'null\n', 'null'],
    ['a YAML boolean', 'yes', 'true'],
    ['a quoted number as a string', '"12"', '"12"'],
    ['a quoted number in a map', { field: { id: '"15129"' } }, '{"field":{"id":"15129"}}'],
    ['a single-quoted boolean as a string', "'true'\n", '"true"'],
    ['a quoted empty string', '""', '""'],
    ['the escapes of a quoted string', '"a: \\"b\\"\\n"', '"a: \\"b\\"\\n"'],
    ['a date as a string', '2026-01-02', '"2026-01-02"'],
    ['JSON', '[{"b":"{{x}}","a":1.50}]', '[{"a":1.5,"b":"X"}]'],
    ['YAML of several lines', 'b: 1\na:\n- ~', '{"a":[null],"b":1}'],
    ['invalid YAML', 'a: b: c', '"a: b: c"'],
    ['an escape that YAML does not know', '{"a":"\\/"}', '"{\\"a\\":\\"\\\\/\\"}"'],
    ['lists and maps of the configuration', { k: [1, true, null, '7'] }, '{"k":[1,true,null,7]}'],
    [
      'digits in texts',
      '[{"a":"1234567890123456","b":"12e345"}]',
      '[{"a":"1234567890123456","b":"12e345"}]',
    ],
    ['many digits', '[{"a":12345678901234567890}]', '[{"a":12345678901234567890}]'],
    ['a large exponent', '[{"a": -1.5e400}]', render('- a: -1.5e400')],
    ['keys', { '{{x}}': 'a' }, '{"X":"a"}'],
    ['templates in rendered data only once', '{"a":"12"}', '{"a":"12"}'],
  ])('renders %s as Alertmanager does', (_name, value, expected) => {
    expect(render(value)).toBe(expected);
  });

  it.each(['disk #2 is full', '"db" # "primary"', 'a\nb\n', '"a\nb"', ' a ', '!important text'])(
    'keeps the text %j, which YAML would shorten or fold',
    (text) => {
      expect(JSON.parse(render(text))).toBe(text);
    },
  );

  it.each([
    '%LINK-3-UPDOWN: Gi0/7',
    '\n%CPU\n---\na: 1',
    ': disk full',
    '...\nlast line',
    '#alerts',
  ])('keeps the text %j, which YAML would drop or take for a map', (text) => {
    expect(JSON.parse(render(text))).toBe(text);
  });

  it('parses toJson output identically on the fast path and as YAML', async () => {
    await fc.assert(
      fc.property(fc.jsonValue({ maxDepth: 3 }), (value) => {
        const text = JSON.stringify([value]);
        // The YAML parser rejects this key, to prevent prototype pollution.
        fc.pre(!text.includes('__proto__'));
        // A comment is invalid JSON, so it forces the YAML path.
        expect(render(text)).toBe(render(`${text} # `));
      }),
    );
  });
});
