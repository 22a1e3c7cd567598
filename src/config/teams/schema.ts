import { map, nonEmptyText, object, type Schema, transform } from '../../base/schema/schema.ts';
import type { MatcherParser } from '../../labels/matchers/matcher-parser.ts';
import { createMatcher, type Matcher } from '../../labels/matchers/matcher.ts';
import { matcherList } from '../../labels/schema.ts';
import type { ExtensionSection } from '../extension-section.ts';

export const DEFAULT_TEAM_LABEL = 'team';

export interface TeamsConfig {
  readonly directory: string;
  readonly label: string;
  /** By team name. They replace the matcher on `label`. */
  readonly matchers: ReadonlyMap<string, readonly Matcher[]>;
}

export const teamsSection: ExtensionSection<TeamsConfig> = {
  key: 'teams',
  schema: teamsSchema,
  resolve: (teams, { join }) => teams && { ...teams, directory: join(teams.directory) },
};

/** The matchers of the alerts that a team owns. */
export function scopeOf(team: string, { label, matchers }: TeamsConfig): readonly Matcher[] {
  return matchers.get(team) ?? [createMatcher('=', label, team)];
}

function teamsSchema(parser: MatcherParser): Schema<TeamsConfig> {
  // An empty value, such as from a failed template, must not give a team all alerts.
  const scope = transform(matcherList(parser), (matchers = [], report) => {
    if (matchers.length === 0) report('invalid matchers: expected at least one');
    return matchers;
  });
  const shape = { directory: nonEmptyText(), label: nonEmptyText(), matchers: map(scope) };
  return transform(object(shape), (given, report) => {
    const { directory = '', label = DEFAULT_TEAM_LABEL, matchers = {} } = given ?? {};
    if (directory === '') report('missing required field "directory"', { code: 'missing' });
    if (!parser.isValidLabelName(label))
      report(`invalid label name ${JSON.stringify(label)}`, {
        code: 'bad_label_name',
        path: ['label'],
      });
    return { directory, label, matchers: new Map(Object.entries(matchers)) };
  });
}
