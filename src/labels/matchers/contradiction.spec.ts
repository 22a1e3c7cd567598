import { describe, expect, it } from '@jest/globals';
import { findContradiction } from './contradiction.ts';
import { createMatcherParser } from './matcher-parser.ts';
import type { Matcher } from './matcher.ts';

function parse(text: string): readonly Matcher[] {
  return createMatcherParser('fallback').parseMatchers(text, 'api');
}

describe('findContradiction', () => {
  it.each([
    ['a=x,a=y', 'a', 'a=~"x|y"'],
    ['b=z,a=x,a=y,a=x', 'a', 'a=~"x|y"'],
    ['a=~"x|y",a=z', 'a', 'a=~"x|y|z"'],
    ['a=~"Kube.*",a=~"Node.*"', 'a', 'a=~"Kube.*|Node.*"'],
    ['主机=甲,主机=乙', '主机', '主机=~"甲|乙"'],
    ['a=x,a!=x', 'a', undefined],
    ['a!~".*"', 'a', undefined],
  ])('reports {%s}', (text, label, suggestion) => {
    expect(findContradiction(parse(text))).toEqual({ label, suggestion });
  });

  it.each(['a=x,b=y', 'a=x,a=x', 'a!=x,a!=y', 'a=~"x.*",a!=xy', 'a=~"x|y",a=~"y|z"'])(
    'accepts {%s}',
    (text) => {
      expect(findContradiction(parse(text))).toBeUndefined();
    },
  );

  it('suggests a matcher for exactly the listed values', () => {
    const { suggestion = '' } = findContradiction(parse('a="10.0.0.1",a="c|d"')) ?? {};
    const [matcher] = parse(suggestion);
    const values = ['10.0.0.1', 'c|d', '10x0.0.1', 'c'];
    expect(values.filter((value) => matcher?.matchesValue(value))).toEqual(['10.0.0.1', 'c|d']);
  });
});
