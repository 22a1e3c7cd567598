import { it } from '@jest/globals';
import { expectReportOnNewReplica } from '../support/on-call-report.ts';
import { Postgres } from '../support/postgres.ts';
import { withPostgres } from '../support/with-postgres.ts';

withPostgres(() => {
  it('a new replica reports the hours and pages that another has recorded', async () => {
    const postgres = await Postgres.start();
    try {
      await expectReportOnNewReplica([`--storage.url=${postgres.url()}`]);
    } finally {
      await postgres.stop();
    }
  }, 300_000);
});
