import { copyFileSync, existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { CodedError } from '../../base/errors.ts';
import { ALERTMANAGER_FILES, readAlertmanagerFiles } from '../../state/alertmanager-files.ts';
import { defineCommand, UsageError } from '../command.ts';
import { STORAGE_PATH_FLAG } from '../common-flags.ts';

/** `tocsin import`. */
export const importCommand = defineCommand({
  summary: "Import Alertmanager's silences and notification log.",
  description:
    'Validates the files and copies them to the data directory. Tocsin merges them at its next startup: the newer version of a silence wins. After a downtime longer than --data.retention, silences that the files lack are expired.',
  args: [{ syntax: '<directory>', description: "Alertmanager's --storage.path." }],
  flags: {
    'storage.path': STORAGE_PATH_FLAG,
    force: { description: 'Overwrite the files of a previous import.' },
  },
  run: async ({ 'storage.path': to, force }, [from = ''], { io }) => {
    if (from === '') throw new UsageError('the directory must not be empty');
    io.out(importFiles(from, to, force));
    return 0;
  },
});

/** Copies nothing unless every file is fully readable. */
function importFiles(from: string, to: string, force: boolean): string {
  const { silences, log, problems } = readAlertmanagerFiles(from);
  const [problem] = problems;
  if (problem !== undefined) throw new CodedError('import-file', problem);
  const names = Object.values(ALERTMANAGER_FILES).filter((name) => existsSync(join(from, name)));
  if (names.length === 0)
    throw new CodedError('import-empty', `no "silences" or "nflog" file found in ${from}`);
  const existing = names.map((name) => join(to, name)).find((file) => existsSync(file));
  if (existing !== undefined && !force)
    throw new CodedError('import-exists', `${existing} exists; --force overwrites it`);
  mkdirSync(to, { recursive: true });
  for (const name of names) copyFileSync(join(from, name), join(to, name));
  return `Copied ${silences.length} silences and ${log.length} notification log entries to ${to}; Tocsin loads them at its next startup\n`;
}
