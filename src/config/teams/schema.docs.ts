import { type KeysDocs, required } from '../../base/schema/key-docs.ts';
import { DEFAULT_TEAM_LABEL } from './schema.ts';

export const extensionKeys: KeysDocs = {
  teams: {
    text: '[One file for each team](../guides/many-teams.md), with its routes, receivers and schedules.',
    section: {
      keys: {
        directory: required('Directory of the team files. `db.yml` is the file of the team `db`.'),
        label: {
          text: 'A team owns the alerts in which this label has its name.',
          defaultText: `\`${DEFAULT_TEAM_LABEL}\``,
        },
        matchers: 'Matchers by team name, for the teams that `label` does not identify.',
      },
    },
  },
};
