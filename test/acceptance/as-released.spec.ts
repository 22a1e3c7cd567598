import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from '@jest/globals';
import { play, type Recorded } from './as-released/play.ts';

const FILE = join(import.meta.dirname, 'golden/as-released.json');
const RECORDED = JSON.parse(readFileSync(FILE, 'utf8')) as readonly Recorded[];

// Recorded with commit 380c217, except that a muted group keeps its entry and gets its resolution, and that a removed
// integration's entry closes with its group. After an intended change, copy the new value from the failure output.
it.each(RECORDED.map((recorded, i) => [i + 1, recorded] as const))(
  'without extensions timeline %i leads to the notifications and log entries of the first release',
  async (seed, recorded) => {
    expect(await play(seed)).toEqual(recorded);
  },
);
