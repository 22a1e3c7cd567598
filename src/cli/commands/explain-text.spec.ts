import { expect, it } from '@jest/globals';
import { stub } from '../../base/testing/stub.ts';
import type { ExplainResponse } from '../../contract/explain.ts';
import { formatInhibition, formatOutcome } from './explain-text.ts';

it.each([
  ['settled elsewhere', 'slack[0] sent by peer (all alerts resolved)'],
  ['unwanted', 'slack[0] not sent: send_resolved is false (all alerts resolved)'],
] as const)('the outcome that the API calls "%s" is printed as "%s"', (kind, text) => {
  const outcome = { integration: 'slack', index: 0, reason: 'all alerts resolved' } as const;
  expect(formatOutcome({ ...outcome, kind })).toBe(text);
});

it.each([
  [{ kind: 'sent', sentBy: 'am-1' }, 'slack[0] sent by am-1'],
  [{ kind: 'settled elsewhere', sentBy: 'am-1' }, 'slack[0] already sent by am-1'],
  [{ kind: 'skipped', alreadySent: true, sentBy: 'am-1' }, 'slack[0] already sent by am-1'],
  [{ kind: 'skipped', alreadySent: true }, 'slack[0] already sent'],
] as const)('names the sender of %j if it is known', (fields, text) => {
  expect(formatOutcome({ integration: 'slack', index: 0, reason: 'none', ...fields })).toBe(text);
});

it('prints an inhibit rule with its equal values and sources', () => {
  const rule = {
    index: 2,
    name: 'node-down',
    sourceMatchers: ['alertname="NodeDown"'],
    targetMatchers: ['severity="warning"'],
    equal: [
      { name: 'cluster', value: 'eu' },
      { name: 'nod', value: '' },
    ],
    sources: [{ fingerprint: '0f', title: 'NodeDown · db-1' }],
  };
  const inhibition = { active: true, rules: [rule], otherSources: 3 };
  expect(formatInhibition(stub<ExplainResponse>({ inhibition })).split('\n')).toEqual([
    'Inhibited by inhibit_rules[2] (node-down):',
    '  {alertname="NodeDown"} inhibits {severity="warning"}',
    '  equal: cluster="eu", nod (missing in both)',
    '  source: NodeDown · db-1 (fingerprint 0f)',
    '  and 3 other sources',
    '',
  ]);
});
