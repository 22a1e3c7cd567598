import { defineCommand, UsageError } from '../command.ts';
import { pluralize } from '../text.ts';
import { localTime } from '../times.ts';

/** `tocsin state copy`. */
export const stateCopy = defineCommand({
  summary: 'Back up, restore, or copy state between data directories and PostgreSQL.',
  description:
    'Copies all shared records, such as silences, the notification log and acknowledgements, then history and the audit log. Between directories, it also copies manual pages. A store is a --storage.path directory or a --storage.url. A directory that no server has run on, such as a backup, is replaced once the copy is complete. Any other store keeps its records, and the newer version wins; run the command again to resume an interrupted copy. Servers may keep running, except on a destination directory.',
  flags: {
    from: { valueName: 'store', description: 'Source store.', required: true },
    to: { valueName: 'store', description: 'Destination store.', required: true },
  },
  examples: [
    'tocsin state copy --from=/var/lib/tocsin --to=/var/backups/tocsin',
    'tocsin state copy --from=data/ --to=postgres://tocsin@db:5432/tocsin',
  ],
  run: async ({ from, to }, _args, { io, copyState }) => {
    if (from === '' || to === '') throw new UsageError('--from and --to must not be empty');
    if (from === to) throw new UsageError('--from and --to must be different stores');
    const { records, keptNewer, history } = await copyState({
      from,
      to,
      unread: (record) => io.err(`tocsin: warning: skipped unreadable record: ${record}\n`),
      reached: (table, atMs) =>
        io.err(`history: ${table} up to ${localTime(new Date(atMs).toISOString())}\n`),
    });
    io.out(`Found ${records.found} records; copied ${records.copied}\n`);
    io.out(`Found ${history.found} history entries; copied ${history.copied}\n`);
    if (keptNewer > 0)
      io.out(
        `Kept ${pluralize(keptNewer, 'newer record')} in the destination. To undo later changes, such as expiring a silence, copy into an empty store.\n`,
      );
    return 0;
  },
});
