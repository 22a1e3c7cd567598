import type { StorageFault } from '../../../src/state/testing/storage-faults.ts';
import type { SeededRandom } from '../engine/seeded-random.ts';

const SECOND = 1000;
const HOUR = 3600 * SECOND;

type ReplicaNumber = number;

export type Fault = { readonly atMs: number; readonly forMs: number } &
  /** The process is killed, and restarts with its disk. */
  (
    | { readonly kind: 'crash'; readonly replica: ReplicaNumber }
    /** Graceful restart. */
    | { readonly kind: 'restart'; readonly replica: ReplicaNumber }
    /** The process is paused. */
    | { readonly kind: 'freeze'; readonly replica: ReplicaNumber }
    /** The process runs for a moment each second, and reads each client request `backlogMs` late. */
    | { readonly kind: 'starvation'; readonly replica: ReplicaNumber; readonly backlogMs: number }
    /** The process is paused again and again, for a random time in this range, as on an overloaded host. */
    | {
        readonly kind: 'lag';
        readonly replica: ReplicaNumber;
        readonly pauseMs: readonly [minMs: number, maxMs: number];
      }
    /** The replica's requests neither reach a receiver nor get a response. */
    | { readonly kind: 'receiver hangs'; readonly replica: ReplicaNumber }
    /** The wall clock is skewed. */
    | { readonly kind: 'clock'; readonly replica: ReplicaNumber; readonly offsetMs: number }
    /** An undefined `replica` affects all replicas. */
    | {
        readonly kind: 'receiver fails' | 'receiver responses are lost' | 'receiver is slow';
        readonly replica: ReplicaNumber | undefined;
      }
    /** Each integration accepts one request per `everyMs`, with short bursts. */
    | { readonly kind: 'receiver is rate limited'; readonly everyMs: number }
    /** A fraction of the alert posts is lost. */
    | {
        readonly kind: 'posts are lost';
        readonly replica: ReplicaNumber | undefined;
        readonly rate: number;
      }
    | { readonly kind: 'packet loss'; readonly rate: number }
    | { readonly kind: 'packet duplication'; readonly rate: number }
    /** Random latency up to `maxMs`, which reorders packets. */
    | { readonly kind: 'network is slow'; readonly maxMs: number }
    /** Separates `side` from the other replicas. A one-way partition drops only the packets from `side`. */
    | { readonly kind: 'partition'; readonly side: readonly ReplicaNumber[] }
    | { readonly kind: 'one-way partition'; readonly side: readonly ReplicaNumber[] }
    /** An undefined `replica` affects all replicas. */
    | {
        readonly kind: 'database is down' | 'database hangs';
        readonly replica: ReplicaNumber | undefined;
      }
    | { readonly kind: 'database is slow'; readonly maxMs: number }
    /** An undefined `replica` affects all replicas. A replacement disk has the same fault. */
    | {
        readonly kind: 'disk fault';
        readonly replica: ReplicaNumber | undefined;
        readonly fault: StorageFault;
      }
    | { readonly kind: 'database fault'; readonly fault: StorageFault }
    /** When the fault ends, the database loses everything written since it began. */
    | { readonly kind: 'database rolls back' }
    /** The replicas reload their configuration one after the other. */
    | { readonly kind: 'reload'; readonly variant: number }
  );

/** Related faults that a seed enables together. */
export type FaultClass =
  | 'crash'
  | 'restart'
  | 'freeze'
  | 'clock'
  | 'receiver'
  | 'posts'
  | 'datagrams'
  | 'partition'
  | 'reload'
  | 'database';

export const FAULT_CLASSES: readonly FaultClass[] = [
  'crash',
  'restart',
  'freeze',
  'clock',
  'receiver',
  'posts',
  'datagrams',
  'partition',
  'reload',
  'database',
];

interface Environment {
  readonly replicas: number;
  readonly database: boolean;
  readonly activeMs: number;
  readonly only: readonly FaultClass[] | undefined;
}

/** Picks zero or more fault classes, and faults of each. All faults end by `activeMs`. */
export function planFaults(
  random: SeededRandom,
  { replicas, database, activeMs, only }: Environment,
): { readonly classes: readonly FaultClass[]; readonly faults: readonly Fault[] } {
  const possible = FAULT_CLASSES.filter(
    (each) =>
      (replicas > 1 || (each !== 'datagrams' && each !== 'partition')) &&
      (database || each !== 'database'),
  );
  const count = random.pick([0, 1, 1, 2, 2, 3, 5]);
  const classes = only ?? random.shuffled(possible).slice(0, count);
  const faults = classes.flatMap((each) =>
    Array.from({ length: random.integer(1, 3) }, () => {
      // Machines often boot with a wrong clock.
      const isFromStart = each === 'clock' && random.chance(0.3);
      const atMs = isFromStart ? 0 : random.between(5 * SECOND, activeMs * 0.8);
      const forMs = Math.min(random.between(SECOND, 90 * SECOND), activeMs - atMs);
      return faultsOf(each, random, replicas, { atMs, forMs });
    }).flat(),
  );
  return { classes, faults: faults.sort((a, b) => a.atMs - b.atMs) };
}

function faultsOf(
  kind: FaultClass,
  random: SeededRandom,
  replicas: number,
  when: { readonly atMs: number; readonly forMs: number },
): Fault[] {
  const replica = random.integer(0, replicas - 1);
  switch (kind) {
    case 'crash':
      return [{ ...when, kind, replica }];
    case 'restart':
      return restarts(random, replicas, when.atMs);
    case 'freeze':
      return [{ ...when, forMs: Math.min(when.forMs, 45 * SECOND), kind, replica }];
    case 'clock':
      return [{ ...when, kind, replica, offsetMs: clockError(random) }];
    case 'receiver': {
      const what = random.pick([
        'receiver fails',
        'receiver fails',
        'receiver responses are lost',
        'receiver is slow',
        'receiver is rate limited',
      ] as const);
      if (what === 'receiver is rate limited')
        return [{ ...when, kind: what, everyMs: random.pick([1, 5, 15]) * SECOND }];
      return [{ ...when, kind: what, replica: random.chance(0.5) ? replica : undefined }];
    }
    case 'posts': {
      const rate = random.pick([0.3, 0.7, 1]);
      return [
        {
          ...when,
          kind: 'posts are lost',
          replica: random.chance(0.7) ? replica : undefined,
          rate,
        },
      ];
    }
    case 'datagrams':
      return random.pick<Fault[]>([
        [{ ...when, kind: 'packet loss', rate: random.between(0.05, 0.5) }],
        [{ ...when, kind: 'packet duplication', rate: random.between(0.05, 0.5) }],
        [{ ...when, kind: 'network is slow', maxMs: random.between(20, 800) }],
      ]);
    case 'partition': {
      const order = random.shuffled(Array.from({ length: replicas }, (_, i) => i));
      const side = order.slice(0, random.integer(1, Math.max(1, replicas - 1)));
      return [{ ...when, kind: random.pick(['partition', 'one-way partition']), side }];
    }
    case 'database': {
      const what = random.pick(['is down', 'hangs', 'is slow', 'rolls back'] as const);
      if (what === 'is slow')
        return [{ ...when, kind: `database ${what}`, maxMs: random.between(100, 3000) }];
      if (what === 'rolls back')
        return [{ ...when, forMs: Math.min(when.forMs, 10 * SECOND), kind: `database ${what}` }];
      return [
        { ...when, kind: `database ${what}`, replica: random.chance(0.3) ? replica : undefined },
      ];
    }
    case 'reload':
      return [{ ...when, forMs: 0, kind, variant: random.integer(0, 2) }];
  }
}

/** Seconds of skew, or hours, as with a wrong time zone or a suspended machine. */
function clockError(random: SeededRandom): number {
  const [most, unit] = random.pick([
    [10, SECOND],
    [3, HOUR],
  ] as const);
  return Math.round(random.between(-most, most) * unit);
}

/** A restart of one replica, or a rolling restart of all. */
function restarts(random: SeededRandom, replicas: number, atMs: number): Fault[] {
  const isRolling = random.chance(0.5);
  const forMs = random.between(0.5, 15) * SECOND;
  const gapMs = forMs + random.between(15, 30) * SECOND;
  const order = random.shuffled(Array.from({ length: replicas }, (_, i) => i));
  return order
    .slice(0, isRolling ? replicas : 1)
    .map((replica, i) => ({ kind: 'restart', replica, atMs: atMs + i * gapMs, forMs }));
}
