import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { expect, it } from '@jest/globals';
import { readTeams } from './read.ts';

it('lists a team file without a YAML suffix as skipped, but no secret, backup or documentation', async () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), 'teams-'));
  const team = '# Owned by the database team.\r\nroute:\r\n  receiver: db\r\n';
  const files = {
    'web.yml': team,
    'db.txt': team,
    'db.json': '{ "route": { "receiver": "db" } }',
    api: '\ufeffroute: { receiver: api }',
    'db.bak': team,
    'README.md': team,
    'slack-url.txt': 'https://slack.example.org/hook',
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory.path, name), text);
  mkdirSync(join(directory.path, 'secrets'));
  const { skipped } = await readTeams(directory.path);
  expect(skipped.map(({ file }) => basename(file))).toEqual(['api', 'db.json', 'db.txt']);
});
