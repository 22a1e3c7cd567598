/** The offset and abbreviation of a time zone at a given time. */
export interface ZoneAt {
  /** The abbreviation: `CET`, `+03`; empty for a bare offset. */
  readonly abbreviation: string;
  /** Seconds east of UTC. */
  readonly offsetSeconds: number;
  readonly isDst: boolean;
}

/** A time zone: Go's `time.Location`. */
export interface Location {
  /** As Go prints it: `UTC`, `Local`, the IANA name, or empty for a bare offset. */
  readonly name: string;
  at(unixSeconds: number): ZoneAt;
}

/** Go's `time.FixedZone`. */
export function fixedZone(name: string, offsetSeconds: number): Location {
  const zone: ZoneAt = { abbreviation: name, offsetSeconds, isDst: false };
  return { name, at: () => zone };
}

export const UTC = fixedZone('UTC', 0);
