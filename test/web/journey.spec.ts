import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from '@jest/globals';
import { runIsolated } from '../support/namespaces.ts';
import { describeWithProgram } from '../support/prerequisites.ts';
import type { Outcome } from './journey-scenario.ts';
import { browserPath } from './webdriver.ts';

const LIMIT_S = 300;
const PROGRAMS = [
  ['firefox', 'firefox-esr and geckodriver'],
  ['webkit', 'webkit2gtk-driver and xvfb'],
] as const;

for (const [engine, programs] of PROGRAMS)
  describeWithProgram(`the web UI in ${engine}`, programs, browserPath(engine), () => {
    it(
      'lists alerts, schedules a silence, acknowledges from the list and from a link, and signs in and out',
      async () => {
        // Removed out here, because the browser writes to it until its namespace ends.
        using directory = mkdtempDisposableSync(join(tmpdir(), 'tocsin-journey-'));
        const script = join(import.meta.dirname, 'journey-scenario.ts');
        const outcome = (await runIsolated(script, [engine, directory.path], LIMIT_S)) as Outcome;
        expect(outcome.silences).toMatchObject([
          {
            matchers: expect.arrayContaining([expect.objectContaining({ value: 'BackupLate' })]),
            // The server moves a start that has just passed to the present.
            startsAt: expect.stringMatching(/T21:/),
            endsAt: expect.stringMatching(/T06:08:00/),
            createdBy: 'grace',
          },
        ]);
        expect(outcome.sessionStatuses).toEqual([200, 401]);
        expect(outcome.acknowledgements).toMatchObject({
          acknowledgements: [
            { by: 'grace', page: [{ labels: { alertname: 'DiskFull' } }] },
            { by: 'linus', page: [{ labels: { alertname: 'HostDown' } }] },
          ],
        });
      },
      (LIMIT_S + 10) * 1000,
    );
  });
