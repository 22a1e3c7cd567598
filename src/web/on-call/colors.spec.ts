import { expect, it } from '@jest/globals';
import { assignHues } from './colors.ts';

it('gives the members of each team different hues, also when teams share a member', () => {
  const teams = ['a b c d e f g h i j'.split(' '), ['k', 'a', 'l']];
  const hues = assignHues(teams);
  expect(teams.map((team) => new Set(team.map((name) => hues.get(name))).size)).toEqual([10, 3]);
});
