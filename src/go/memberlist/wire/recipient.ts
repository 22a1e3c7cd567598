import { crc32 } from 'node:zlib';
import type { PacketMessage } from './messages.ts';
import { encodeMessage } from './write-message.ts';

/** Sequence numbers of pings start at 1. */
const RECIPIENT_SEQ_NO = 0;
const CHECKSUM_BYTES = 4;
/** Length prefix of a part of a compound message. */
const PART_OVERHEAD = 2;

/** Space that `encodeRecipient` takes in a packet, for any name. */
export const RECIPIENT_BYTES = encodeRecipient('').length + PART_OVERHEAD;

/**
 * Encodes the message that names the recipient of a packet, for which memberlist has no field. It is an ack that
 * matches no ping, so Alertmanager ignores it. Its payload is the CRC-32 of the name.
 */
export function encodeRecipient(name: string): Uint8Array {
  return encodeMessage({ kind: 'ack', seqNo: RECIPIENT_SEQ_NO, payload: checksumOf(name) });
}

/** Whether a ping or a recipient message shows that the packet is for a previous owner of this address. */
export function isForAnotherMember(messages: readonly PacketMessage[], name: string): boolean {
  return messages.some((message) => {
    if (message.kind === 'ping') return message.node !== '' && message.node !== name;
    if (message.kind !== 'ack' || message.seqNo !== RECIPIENT_SEQ_NO) return false;
    return message.payload.length === CHECKSUM_BYTES && !checksumOf(name).equals(message.payload);
  });
}

function checksumOf(name: string): Buffer {
  const checksum = Buffer.alloc(CHECKSUM_BYTES);
  checksum.writeUInt32BE(crc32(name));
  return checksum;
}
