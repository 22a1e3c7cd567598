import { expect, it } from '@jest/globals';
import { Pairs } from '../../labels/pairs.ts';
import { ZH } from '../../templates/translations/zh.ts';
import { withEscalationLabels } from './escalation-labels.ts';

function labelFor(requestedBy: string): string {
  const cause = { from: 'db', unless: 'acknowledged', afterMs: 0, requestedBy } as const;
  return withEscalationLabels(Pairs.empty, cause).get('follow_up');
}

it.each(['王芳', "Zoë O'Neil", 'ada.l_b@example.org', 'alice (via karma)', 'R&D'])(
  'keeps the ordinary name %j',
  (name) => {
    expect(labelFor(name)).toBe(`requested by ${name}`);
  },
);

it.each([
  ['<!channel> bob', 'requested by ‹!channel› bob'],
  ['<@42> <at id=all></at>', 'requested by ‹@|42› ‹at id=all›‹/at›'],
  ['@channel bob@everyone', 'requested by @|channel bob@|everyone'],
  ['[bob](https://example.org)', 'requested by (bob)(https:|//example.org)'],
  ['bob\r\n# *Resolved*\u001b\u202e', 'requested by bob # ∗Resolved∗ \ufffd'],
])('neutralizes the syntax in the name %j', (name, expected) => {
  expect(labelFor(name).replaceAll('\u200b', '|')).toBe(expected);
});

it.each([
  [{ unless: 'acknowledged' }, '15m 内未确认'],
  [{ unless: 'delivered' }, '15m 内未送达'],
  [{ unless: 'acknowledged', requestedBy: '王芳' }, '王芳 手动升级'],
] as const)('writes a reason that has a Chinese translation for %j', (cause, text) => {
  const labels = withEscalationLabels(Pairs.empty, { from: 'db', afterMs: 900_000, ...cause });
  expect(ZH.escalation.from('db', labels.get('follow_up'))).toBe(`由 db 升级：${text}`);
});
