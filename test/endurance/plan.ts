export interface Plan {
  readonly days: number;
  /** A multiple of the usual size: 500 firing alerts and 5,000 notifications a day. */
  readonly rate: number;
  /** The length of a clock jump. A divisor of 60. */
  readonly stepMinutes: number;
  readonly hasDatabase: boolean;
  readonly flags: readonly string[];
  readonly dist: string;
}

export interface Sample {
  readonly day: number;
  /** After a full garbage collection. */
  readonly heapBytes: number;
  /** The highest since the start, measured every hour. */
  readonly residentBytes: number;
  readonly storedBytes: number;
  readonly series: number;
}

export interface Result {
  readonly samples: readonly Sample[];
  readonly notificationsPerDay: number;
  /** Whether the history and the audit log reach back a day. */
  readonly hasLastDay: boolean;
  /** The silences that the audit log lacks, of those within the retention that were created while it was writable. */
  readonly unaudited: number;
  /** The storage problems that the status API reports at the end, as JSON. */
  readonly problems: string;
}

export const PLANS: Readonly<Record<string, Omit<Plan, 'hasDatabase' | 'dist'>>> = {
  // The retention is scaled too, or expired silences would outlast the run.
  days: { days: 4, rate: 1, stepMinutes: 30, flags: ['--data.retention=12h'] },
  month: { days: 30, rate: 1, stepMinutes: 30, flags: [] },
  year: { days: 365, rate: 0.1, stepMinutes: 60, flags: [] },
};
