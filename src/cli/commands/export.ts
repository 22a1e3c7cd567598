import { mkdirSync } from 'node:fs';
import { exportState } from '../../state/export-state.ts';
import { defineCommand, UsageError } from '../command.ts';
import { STORAGE_PATH_FLAG } from '../common-flags.ts';

const ACCESS_WARNING =
  'this server uses access control, which Alertmanager does not support. ' +
  'With basic_auth_users, Alertmanager rejects alerts sent with a bearer token; without them, it is open to everyone. ' +
  'Before a rollback, switch Prometheus and other senders to basic_auth. See "Rollback with access control" in the migration guide.';

export const exportCommand = defineCommand({
  summary: 'Export silences and the notification log for Alertmanager.',
  description:
    'Writes the "silences" and "nflog" files that Alertmanager reads from its --storage.path. The server may keep running.',
  flags: {
    output: { valueName: 'directory', description: 'Output directory.', required: true },
    'storage.path': STORAGE_PATH_FLAG,
    force: { description: 'Overwrite existing files.' },
  },
  run: async ({ 'storage.path': from, output: to, force }, _args, { io }) => {
    if (to === '') throw new UsageError('--output must not be empty');
    mkdirSync(to, { recursive: true });
    const unread = (record: string): void =>
      io.err(`tocsin: warning: skipped unreadable record: ${record}\n`);
    const { silences, log, hasAccessControl } = await exportState({ from, to, force, unread });
    io.out(`Wrote ${silences} silences and ${log} notification log entries to ${to}\n`);
    if (hasAccessControl) io.err(`tocsin: warning: ${ACCESS_WARNING}\n`);
    return 0;
  },
});
