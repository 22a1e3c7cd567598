import type { LogEntry, ReceiverData } from './log-entry.ts';

/** Receiver data key: the time of an inherited entry. The next notification's entry has another time. */
const INHERITED_AT = 'tocsin_inherited';
/** Receiver data key: the `groupName` that it was inherited from. */
const INHERITED_FROM = 'tocsin_inherited_from';
/** Receiver data key: set if it combines several entries. */
const COMBINED = 'tocsin_combined';

/** The origin of an entry that was copied from other entries, without a notification. */
interface Inheritance {
  readonly inheritedFrom: string;
  readonly isCombined: boolean;
}

export function withInheritance(
  data: ReceiverData,
  { inheritedFrom, isCombined }: Inheritance,
  atMs: number,
): ReceiverData {
  const noted = new Map(data);
  if (isCombined) noted.set(COMBINED, 1n);
  return noted.set(INHERITED_AT, BigInt(Math.ceil(atMs))).set(INHERITED_FROM, inheritedFrom);
}

export function inheritanceOf({
  receiverData,
  notifiedAtMs,
  timestampMs,
}: LogEntry): Inheritance | undefined {
  const isInherited = Number(receiverData.get(INHERITED_AT)) >= (notifiedAtMs ?? timestampMs);
  if (!isInherited) return undefined;
  return {
    inheritedFrom: String(receiverData.get(INHERITED_FROM)),
    isCombined: receiverData.has(COMBINED),
  };
}
