import { describe, expect, it } from '@jest/globals';
import { DAY_MS } from '../base/duration.ts';
import { createMatcher } from '../labels/matchers/matcher.ts';
import { violatedRule } from './silence-rules.ts';

const RULES = {
  maxDurationMs: undefined,
  commentPattern: { source: 'OPS-', test: (comment: string) => comment.includes('OPS-') },
  requireOneOf: ['alertname'],
};
const WINDOW = {
  matcherSets: [[createMatcher('=', 'team', 'db')]],
  comment: 'patching',
  startsAtMs: 0,
  plannedEndMs: 1000,
};

describe('extending a running maintenance window', () => {
  it('is exempt from the comment and matcher rules until a day after the planned end', () => {
    expect(violatedRule(RULES, { ...WINDOW, endsAtMs: 1000 + DAY_MS }, 0)).toBeUndefined();
  });

  it('cannot be repeated to keep the window active', () => {
    expect(violatedRule(RULES, { ...WINDOW, endsAtMs: 1001 + DAY_MS }, DAY_MS)?.message).toContain(
      'expected at most 1d after the planned end',
    );
  });
});
