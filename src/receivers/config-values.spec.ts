import { expect, it } from '@jest/globals';
import { goDuration, url } from '../base/schema/formats.ts';
import { bool, list, map, nonEmptyText, object, secret, text } from '../base/schema/schema.ts';
import { valuesConverter } from './config-values.ts';

it('names the keys of the shape in camel case, in its order, and durations with their unit', () => {
  const toValues = valuesConverter({ icon_url: text(), retry_after: goDuration() });
  const values = toValues({ send_resolved: true, retry_after: 5, icon_url: 'icon' });
  expect(JSON.stringify(values)).toBe('{"iconUrl":"icon","retryAfterMs":5}');
});

it('gives an absent key the value of an explicit null, or an empty collection', () => {
  const toValues = valuesConverter({
    title: text(),
    html: bool(),
    timeout: goDuration(),
    tags: list(text()),
    details: map(text()),
    file: nonEmptyText(),
    token: secret(),
    url: url(),
    props: object({ card: text() }),
  });
  expect(toValues({})).toEqual({ title: '', html: false, timeoutMs: 0, tags: [], details: {} });
});
