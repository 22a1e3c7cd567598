import { it } from '@jest/globals';
import { Postgres } from '../support/postgres.ts';
import { expectSignOutOnEveryReplica } from '../support/sessions.ts';
import { withPostgres } from '../support/with-postgres.ts';

withPostgres(() => {
  it('a sign-out applies to every replica immediately, and after a crash of all', async () => {
    const postgres = await Postgres.start();
    try {
      await expectSignOutOnEveryReplica([`--storage.url=${postgres.url()}`]);
    } finally {
      await postgres.stop();
    }
  }, 180_000);
});
