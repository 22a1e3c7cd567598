import { describe, expect, it } from '@jest/globals';
import { eventually } from '../support/eventually.ts';
import { InteropCluster } from './cluster.ts';
import { type Kind, WAIT_MS } from './replica.ts';

/** Each wait has its own limit. Creating the silences has none, and can take minutes on a busy machine. */
const LIMIT_MS = 600_000;
const SILENCES = 5000;
/** Leaves only the push/pull of the join. */
const NO_PERIODIC_SYNC = '--cluster.pushpull-interval=24h';

describe(`a replica that joins one with ${SILENCES} silences`, () => {
  it.concurrent.each<[newcomer: Kind, known: Kind]>([
    ['tocsin', 'alertmanager'],
    ['alertmanager', 'tocsin'],
  ])(
    '%s gets them all of %s at once',
    (newcomer, known) =>
      InteropCluster.with(async (cluster) => {
        cluster.flags = [...cluster.flags, NO_PERIODIC_SYNC];
        const first = await cluster.start(known);
        const ids = await first.silenceMany(SILENCES);
        const late = await cluster.start(newcomer);
        await eventually(
          async () => {
            return (await late.silences('active')).length === SILENCES;
          },
          `${SILENCES} silences`,
          WAIT_MS,
        );
        expect(await late.silences('active')).toEqual([...ids].sort());
        // In the other direction, Alertmanager queues a new silence behind the gossip of the existing 5,000.
        await cluster.together();
        const another = await late.silence('team', 'x');
        await cluster.allHave('active', [another]);
      }),
    LIMIT_MS,
  );
});
