import type { PeerPosition } from '../peer-wait.ts';

/** A member of a cluster that is first for every group, and never waits for its peers. */
export const FIRST_REPLICA: PeerPosition = {
  settled: () => Promise.resolve(),
  isInformed: () => true,
  hasPeers: () => true,
  waitMs: () => 0,
  wait: () => Promise.resolve(),
  isUpToDate: () => true,
  catchUp: () => Promise.resolve(),
  lease: () => ({
    isUncontested: () => true,
    hasPeerAttemptedRecently: () => false,
    acquire: () => Promise.resolve(true),
    waitForTurn: () => Promise.resolve(),
    begin: () => undefined,
    end: () => undefined,
  }),
};
