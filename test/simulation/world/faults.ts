import type { StorageFault } from '../../../src/state/testing/storage-faults.ts';

/** What a replica connects to. `senders` includes all other clients. */
export type Connection = 'peers' | 'senders' | 'database' | 'receivers';

/** Where `replica` is optional, a fault without it affects all replicas. */
export type Fault = { readonly atMs: number; readonly forMs: number } &
  /** The process is paused. */
  (
    | { readonly kind: 'freeze'; readonly replica: number }
    /** The process runs for a moment each second, and reads each client request `backlogMs` late. */
    | { readonly kind: 'starvation'; readonly replica: number; readonly backlogMs: number }
    /** An overloaded host pauses all processes again and again, and one of them for longer. */
    | { readonly kind: 'lag'; readonly slowest: number }
    /** Under a CPU limit, the process decodes its peers' messages slowly, so they queue up. */
    | { readonly kind: 'throttling'; readonly replica?: number; readonly msPerKib: number }
    /** The wall clock is wrong. */
    | { readonly kind: 'clock'; readonly replica: number; readonly offsetMs: number }
    /** Requests neither reach a receiver nor get a response. */
    | { readonly kind: 'receiver hangs'; readonly replica?: number; readonly integration?: string }
    /** Status 503, or the permanent error 400. Without `integration`, all integrations return it. */
    | {
        readonly kind: 'receiver fails' | 'receiver rejects';
        readonly replica?: number;
        readonly integration?: string;
        /** The connection fails, so the replica gets an error without a status. */
        readonly isUnreachable?: boolean;
      }
    | {
        readonly kind: 'receiver responses are lost' | 'receiver is slow';
        readonly replica?: number;
      }
    /** Each integration accepts one request per `everyMs`, with short bursts. */
    | { readonly kind: 'receiver is rate limited'; readonly everyMs: number }
    /** Clients cannot reach the replica. */
    | { readonly kind: 'posts are lost'; readonly replica: number }
    | { readonly kind: 'packet loss' | 'packet duplication'; readonly rate: number }
    /** Random latency up to `maxMs`, which reorders packets. */
    | { readonly kind: 'network is slow'; readonly maxMs: number }
    /** Separates `side` from the other replicas. A one-way partition drops only the packets from `side`. */
    | { readonly kind: 'partition' | 'one-way partition'; readonly side: readonly number[] }
    /** The replica loses these connections together, which counts as one fault. */
    | { readonly kind: 'cut-off'; readonly replica: number; readonly from: readonly Connection[] }
    | {
        readonly kind: 'database is down' | 'database hangs' | 'database is slow';
        readonly replica?: number;
      }
    /** A replacement disk has the same fault. */
    | { readonly kind: 'disk fault'; readonly replica?: number; readonly fault: StorageFault }
    | {
        readonly kind: 'database fault';
        readonly fault: Exclude<StorageFault, { kind: 'unmounted' }>;
      }
    /** When the fault ends, the database loses everything written since it began. */
    | { readonly kind: 'database rolls back' }
  );

export type CutOff = Extract<Fault, { readonly kind: 'cut-off' }>;

/** How long a client waits for a mail server that hangs, also after its flush has timed out. Source: RFC 5321 4.5.3.2. */
export const SMTP_TIMEOUT_MS = 5 * 60_000;

/** The range of a lagging process's pauses. */
export const LAG_MS = { slowest: [2000, 4000], others: [300, 1500] } as const;

/** A fault, followed by the faults that it consists of. */
export function withParts(fault: Fault): Fault[] {
  if (fault.kind !== 'cut-off') return [fault];
  const { atMs, forMs, replica, from } = fault;
  const parts: Record<Connection, Fault> = {
    peers: { kind: 'partition', atMs, forMs, side: [replica] },
    senders: { kind: 'posts are lost', atMs, forMs, replica },
    database: { kind: 'database hangs', atMs, forMs, replica },
    receivers: { kind: 'receiver fails', atMs, forMs, replica, isUnreachable: true },
  };
  return [fault, ...from.map((each) => parts[each])];
}

export function loses({ from }: CutOff, connection: Connection): boolean {
  return from.includes(connection);
}

export function affects(fault: Fault, replica: number): boolean {
  return !('replica' in fault) || fault.replica === replica;
}

export function affectsIntegration(fault: Fault, integration: string): boolean {
  return !('integration' in fault) || fault.integration === integration;
}
