import { expect, it } from '@jest/globals';
import type { AuditedState } from '../../contract/audit.ts';
import { loggedState } from './logged-state.ts';

const SILENCE: AuditedState = {
  matcherSets: [[{ name: 'alertname', operator: '=', value: 'DiskFull' }]],
  createdBy: 'ann',
  comment: '',
  annotations: {},
};

it('logs a silence without quotes in logfmt', () => {
  expect(loggedState(SILENCE, 'logfmt')).toBe('matchers: {alertname=DiskFull}, createdBy: ann');
});

it('quotes a text that could be mistaken for further fields', () => {
  expect(loggedState({ comment: 'x, by: bob' }, 'logfmt')).toBe('comment: "x, by: bob"');
});

it('logs JSON in the JSON format', () => {
  expect(JSON.parse(loggedState(SILENCE, 'json'))).toEqual(SILENCE);
});
