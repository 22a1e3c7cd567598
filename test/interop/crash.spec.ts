import { describe, expect, it } from '@jest/globals';
import type { Replica } from '../support/replica.ts';
import { InteropCluster } from './cluster.ts';
import type { Kind } from './replica.ts';

const LIMIT_MS = 200_000;
/**
 * Alertmanager 0.25 gossips a log entry three times, to random members, and all three can go to the dead one. It sends
 * one more for every two `--cluster.peer` flags above six, even repeated ones.
 */
const PEER_FLAG_REPEATS = 16;
/**
 * Alertmanager 0.25 accepts a push/pull before it has loaded its silences, and drops the state ("unknown state key").
 * The next one would take up to two minutes.
 */
const RESTART_FLAGS: Readonly<Record<Kind, readonly string[]>> = {
  alertmanager: ['--cluster.pushpull-interval=5s'],
  tocsin: [],
};

/** Starts a replica that joins the running ones, and whose log entries reach every survivor of a crash. */
function join(cluster: InteropCluster, kind: Kind): Promise<Replica> {
  const repeats = kind === 'alertmanager' ? PEER_FLAG_REPEATS : 1;
  const peers = cluster.replicas.flatMap(({ gossip }) => Array<string>(repeats).fill(gossip));
  return cluster.start(kind, { peers });
}

/** Kills the oldest replica, which is first in Alertmanager's order, while a notification is pending. */
async function killFirst(cluster: InteropCluster): Promise<Replica> {
  const [first] = cluster.replicas;
  if (first === undefined) throw new Error('there is none');
  await cluster.post(['During']);
  await cluster.kill(first);
  await cluster.together();
  await cluster.notifiedOnce('firing', ['During']);
  return first;
}

describe('a replica that is killed', () => {
  it.concurrent.each<[victim: Kind, second: Kind, third: Kind]>([
    ['tocsin', 'alertmanager', 'tocsin'],
    ['alertmanager', 'tocsin', 'alertmanager'],
  ])(
    '%s, beside %s and %s: is found dead, stands in nobody’s way, and comes back to the state that is',
    (...kinds) =>
      InteropCluster.with(async (cluster) => {
        const [victim] = kinds;
        const storage = cluster.storage('first');
        await cluster.start(victim, { storage });
        for (const kind of kinds.slice(1)) await join(cluster, kind);
        await cluster.together();
        const before = await cluster.silenceFrom(0);
        await cluster.notifyOnce(['Before']);
        const { gossip } = await killFirst(cluster);
        const meanwhile = [await cluster.silenceFrom(0), await cluster.silenceFrom(1)];
        const flags = [...cluster.flags, ...RESTART_FLAGS[victim]];
        // It has no peers configured, so the others must reconnect to its previous address.
        await cluster.start(victim, { storage, gossip, flags, peers: [] });
        await cluster.together();
        await cluster.allHave('active', [before, ...meanwhile]);
        await cluster.post(['During']);
        await cluster.notifyOnce(['After']);
        expect(cluster.notified('firing')).toEqual(['After', 'Before', 'During']);
        expect(cluster.notified('resolved')).toEqual(['After', 'Before']);
      }),
    LIMIT_MS,
  );
});
