import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it, jest } from '@jest/globals';
import { alertmanagerProgram, startServer, subjectProgram } from '../support/servers.ts';
import type { ServerProgram } from '../support/servers.ts';
import { amtoolProgram, AmtoolSession } from './amtool.ts';
import type { AmtoolOutcome } from './amtool.ts';
import { FILES, PLAIN_CONFIG, STEPS, WEBHOOK_CONFIG, WEBHOOK_STEPS } from './amtool-steps.ts';
import type { AmtoolStep } from './amtool-steps.ts';
import { reportMissingProgram } from '../support/prerequisites.ts';

jest.setTimeout(480_000);

/**
 * The output of Debian's amtool 0.25 against Alertmanager 0.35.1. To record it again, set `UPDATE_GOLDEN=1` and point
 * `TOCSIN_SUBJECT` at that binary.
 */
const FILE = join(import.meta.dirname, 'golden/amtool.json');

type Outcomes = ReadonlyMap<string, AmtoolOutcome>;

const SUITES = [
  { title: 'no hidden URLs', config: PLAIN_CONFIG, steps: numbered(STEPS) },
  { title: 'a hidden URL', config: WEBHOOK_CONFIG, steps: numbered(WEBHOOK_STEPS) },
] as const;

function numbered(steps: readonly AmtoolStep[]): readonly (readonly [string, AmtoolStep])[] {
  return steps.map((step, i) => [`${i + 1}: amtool ${step.args.join(' ')}`, step]);
}

const amtool = amtoolProgram();
const original = alertmanagerProgram();

if (amtool === undefined || original === undefined) {
  reportMissingProgram('amtool against both servers', 'prometheus-alertmanager');
} else {
  const recorded = JSON.parse(readFileSync(FILE, 'utf8')) as Record<
    string,
    Record<string, AmtoolOutcome>
  >;

  describe.each(SUITES)('amtool and a server whose configuration has $title', (suite) => {
    let ours: Outcomes = new Map();
    let theirs: Outcomes = new Map();
    const real = (name: string): AmtoolOutcome | undefined => recorded[suite.title]?.[name];

    beforeAll(async () => {
      ours = await outcomes(subjectProgram(), suite);
      theirs = await outcomes(original, suite);
      if (process.env['UPDATE_GOLDEN'] === '1') {
        recorded[suite.title] = Object.fromEntries(ours);
        writeFileSync(FILE, `${JSON.stringify(recorded, null, 2)}\n`);
      }
    });

    async function outcomes(
      program: ServerProgram,
      { config, steps }: typeof suite,
    ): Promise<Outcomes> {
      const server = await startServer({ program, config });
      const session = await AmtoolSession.open(amtool ?? '', server.url, FILES);
      const found = new Map<string, AmtoolOutcome>();
      try {
        for (const [name, step] of steps) found.set(name, await session.take(step));
      } finally {
        await session.close();
        await server.stop();
      }
      return found;
    }

    it.each(suite.steps)('%s: as with 0.35', (name) => {
      expect(ours.get(name)).toEqual(real(name));
    });

    it.each(suite.steps)(
      '%s: as with 0.25, or not where a newer version differs',
      (name, { since }) => {
        if (since === undefined) expect(ours.get(name)).toEqual(theirs.get(name));
        else expect(theirs.get(name)).not.toEqual(real(name));
      },
    );
  });
}
