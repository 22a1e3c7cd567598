import { NEVER_NS } from '../../../state/records/encoded-record.ts';
import { recordKind } from '../../../state/records/record-kind.ts';

export interface Note {
  readonly id: string;
  readonly version: number;
  readonly text: string;
}

export function aNote(id: string, version = 1, text = '磁盘已满'): Note {
  return { id, version, text };
}

export const NOTE_KIND = recordKind<Note>({
  name: 'note',
  key: ({ id }) => id,
  versionNs: ({ version }) => BigInt(version),
  expiresAtNs: () => NEVER_NS,
  encode: (note) => Buffer.from(JSON.stringify(note)),
  decode: (bytes) => JSON.parse(Buffer.from(bytes).toString()) as Note,
  durability: 'disk',
});
