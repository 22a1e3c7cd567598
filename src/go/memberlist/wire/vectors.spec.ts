import { describe, expect, it } from '@jest/globals';
import { finish } from '../../../base/time-slices.ts';
import { compressed } from './compression.ts';
import type { PacketMessage, StreamMessage } from './messages.ts';
import { decodePacket, encodePacket } from './packet.ts';
import { encodeStream } from './stream.ts';
import { StreamDecoder } from './stream-decoder.ts';
import {
  hex,
  toHex,
  vectors,
  type VectorBody,
  type VectorBytes,
  type VectorMeaning,
} from './testing/vectors.ts';
import { encodeMessage } from './write-message.ts';

const { wire, msgpack_v2 } = vectors();
const packets = wire.filter(({ transport }) => transport === 'udp');
const streams = wire.filter(
  ({ transport, name }) => transport.startsWith('tcp-stream') || name === 'tls-stream-body-join',
);

/**
 * Vectors that deliberately encode differently from the capture: the old codec writes empty metadata and empty
 * payloads as nil, and the new codec writes signed lengths.
 */
const OTHER_BYTES = new Set([
  'udp-crc-alive',
  'udp-alive-nil-meta',
  'udp-compound-ack-alive-or-user',
  'label-udp-haslabel-compress-compound',
  'label-udp-haslabel-hascrc-compress-compound',
  'label-udp-haslabel-ackresp',
  'tcp-pushpull-full-state-request',
  'tcp-pushpull-full-state-response',
  'tcp-pushpull-with-left-node-response',
  'tcp-pushpull-state-dead-request',
  'label-tcp-haslabel-compress-pushpull',
  'label-tcp-compress-pushpull',
  'label-tcp-haslabel-compress-user',
]);

function addressOf(value: unknown): string {
  return (value as VectorBytes).ip ?? '';
}

/** Converts a message to the notation of the vectors. */
function meaningOf(message: PacketMessage | StreamMessage): unknown {
  switch (message.kind) {
    case 'ping':
    case 'indirect ping': {
      const { seqNo, node, source } = message;
      const from = source && {
        SourceAddr: source.host,
        SourcePort: source.port,
        SourceNode: source.node,
      };
      if (message.kind === 'ping') return { type: 'ping', SeqNo: seqNo, Node: node, ...from };
      const { nack, target } = message;
      return {
        type: 'indirectPing',
        SeqNo: seqNo,
        Node: node,
        Nack: nack,
        Target: target.host,
        Port: target.port,
        ...from,
      };
    }
    case 'ack':
      return { type: 'ackResp', SeqNo: message.seqNo, Payload: toHex(message.payload) };
    case 'nack':
      return { type: 'nackResp', SeqNo: message.seqNo };
    case 'suspect':
    case 'dead': {
      const { kind, incarnation, node, from } = message;
      return { type: kind, Incarnation: incarnation, Node: node, From: from };
    }
    case 'alive': {
      const { incarnation, node, endpoint, meta, versions } = message;
      const where = { Addr: endpoint.host, Port: endpoint.port };
      const rest = { Meta: toHex(meta), Vsn: versions };
      return { type: 'alive', Incarnation: incarnation, Node: node, ...where, ...rest };
    }
    case 'user':
      return { type: 'user' };
    case 'error':
      return { type: 'err', Error: message.error };
    case 'push/pull': {
      const { join, members, userState } = message;
      return {
        type: 'pushPull',
        Join: join,
        UserStateLen: userState.length,
        nodes: members.map(({ name, endpoint, incarnation, state, meta, versions }) => ({
          Name: name,
          Addr: endpoint.host,
          Port: endpoint.port,
          Incarnation: incarnation,
          State: ['alive', 'suspect', 'dead', 'left'].indexOf(state),
          Meta: toHex(meta),
          Vsn: versions,
        })),
      };
    }
  }
}

/** Normalizes the fields of a vector: addresses as text, bytes as hex, nil as empty. */
function bodyOf(body: VectorBody): Record<string, unknown> {
  const fields = Object.entries(body).map(([name, value]) => {
    if (name === 'Meta' || name === 'Payload')
      return [name, (value as VectorBytes | null)?.hex ?? ''];
    return [name, /Addr$|^Target$/.test(name) ? addressOf(value) : value];
  });
  return Object.fromEntries(fields) as Record<string, unknown>;
}

/** The unwrapped messages that a vector describes. */
function meant(meaning: VectorMeaning): unknown[] {
  if (meaning.inner) return meant(meaning.inner);
  if (meaning.parts) return meaning.parts.flatMap(meant);
  const { type, body, header, nodes } = meaning;
  if (type === 'user') return [{ type }];
  if (type !== 'pushPull') return [{ type, ...bodyOf(body ?? {}) }];
  const { Join, UserStateLen } = header ?? {};
  return [{ type, Join, UserStateLen, nodes: nodes?.map(bodyOf) }];
}

function wrappers(meaning: VectorMeaning): string[] {
  return [meaning.type, ...(meaning.inner ? wrappers(meaning.inner) : [])];
}

describe('captured packets', () => {
  it.each(packets)('$name decodes as expected', ({ hex: text, decoded }) => {
    const messages = decodePacket(hex(text), { label: decoded.label ?? '' });
    expect(messages.map(meaningOf)).toEqual(meant(decoded));
  });

  it.each(packets.filter(({ name }) => !OTHER_BYTES.has(name)))(
    '$name encodes to its bytes',
    ({ hex: text, decoded }) => {
      const label = decoded.label ?? '';
      const around = wrappers(decoded);
      const parts = decodePacket(hex(text), { label }).map(encodeMessage);
      const options = { label, compress: around.includes('compress') };
      const encoded = encodePacket(parts, { ...options, crc: around.includes('hasCrc') });
      expect(encoded.map(toHex)).toEqual([text]);
    },
  );

  it.each(packets.filter(({ name }) => OTHER_BYTES.has(name)))(
    '$name encodes to equivalent bytes',
    ({ hex: text, decoded }) => {
      const messages = decodePacket(hex(text), { label: decoded.label ?? '' });
      const [again = hex('')] = encodePacket(messages.map(encodeMessage), {
        label: '',
        compress: true,
        crc: true,
      });
      expect(toHex(again)).not.toBe(text);
      expect(decodePacket(again, { label: '' })).toEqual(messages);
    },
  );
});

describe('captured streams', () => {
  it.each(streams)('$name decodes as expected', ({ hex: text, decoded }) => {
    const message = finish(new StreamDecoder({ label: decoded.label ?? '' }).push(hex(text)));
    expect(message && [meaningOf(message)]).toEqual(meant(decoded));
  });

  it.each(streams)('$name decodes the same byte by byte', ({ hex: text, decoded }) => {
    const bytes = hex(text);
    const label = decoded.label ?? '';
    const whole = finish(new StreamDecoder({ label }).push(bytes));
    const decoder = new StreamDecoder({ label });
    for (let i = 0; i < bytes.length - 1; i++)
      expect(finish(decoder.push(bytes.subarray(i, i + 1)))).toBeUndefined();
    expect(finish(decoder.push(bytes.subarray(-1)))).toEqual(whole);
  });

  it.each(streams.filter(({ name }) => !OTHER_BYTES.has(name)))(
    '$name encodes to its bytes',
    ({ hex: text }) => {
      const message = finish(new StreamDecoder().push(hex(text)));
      if (message === undefined) throw new Error('no message');
      const plain = finish(encodeStream(message, { compress: false }));
      // Alertmanager compresses whether or not that helps.
      const asSent = text.startsWith('09') ? finish(compressed(plain, { always: true })) : plain;
      expect(toHex(asSent)).toBe(text);
    },
  );

  it.each(streams.filter(({ name }) => OTHER_BYTES.has(name)))(
    '$name encodes to equivalent bytes',
    ({ hex: text, decoded }) => {
      const message = finish(new StreamDecoder({ label: decoded.label ?? '' }).push(hex(text)));
      if (message === undefined) throw new Error('no message');
      const again = finish(encodeStream(message, { compress: true }));
      expect(text).not.toContain(toHex(again));
      expect(finish(new StreamDecoder().push(again))).toEqual(message);
    },
  );
});

describe('the newer codec', () => {
  /** Message types of the kinds that can appear in a packet. */
  const types: Readonly<Record<string, number>> = {
    ping: 0,
    indirectPing: 1,
    ackResp: 2,
    ack: 2,
    suspect: 3,
    alive: 4,
    dead: 5,
    nack: 11,
  };
  const kindOf = (name: string): number | undefined => types[name.split(' ', 1)[0] ?? ''];

  it.each(msgpack_v2.filter(({ name }) => kindOf(name) !== undefined))(
    '$name decodes as expected, and encodes to equivalent bytes',
    ({ name, hex: text, decoded }) => {
      const bytes = Uint8Array.of(kindOf(name) ?? 0, ...hex(text));
      const [message] = decodePacket(bytes, { label: '' });
      expect(message && meaningOf(message)).toEqual({
        ...bodyOf(decoded),
        type: expect.any(String) as unknown,
      });
      if (message && !name.includes('nil') && name !== 'ack seq 70000')
        expect(toHex(encodeMessage(message))).toBe(toHex(bytes));
    },
  );

  it.each(msgpack_v2.filter(({ name }) => name.startsWith('userMsgHeader')))(
    '$name decodes with any length encoding',
    ({ hex: text, decoded }) => {
      const length = Number(decoded['UserMsgLen']);
      const bytes = Uint8Array.of(8, ...hex(text), ...new Uint8Array(length).fill(7));
      const message = finish(new StreamDecoder().push(bytes));
      expect(message).toEqual({ kind: 'user', data: new Uint8Array(length).fill(7) });
      if (message === undefined) return;
      const written = finish(encodeStream(message, { compress: false }));
      expect(written).not.toEqual(bytes);
      expect(finish(new StreamDecoder().push(written))).toEqual(message);
    },
  );

  it.each(msgpack_v2.filter(({ name }) => name.startsWith('ppHeader')))(
    '$name decodes with any length encodings',
    ({ hex: text, decoded }) => {
      const { Join, Nodes, UserStateLen } = decoded;
      const node = hex(msgpack_v2.find(({ name }) => name === 'pushNodeState')?.hex ?? '');
      const nodes = Array.from({ length: Number(Nodes) }, () => [...node]).flat();
      const state = new Uint8Array(Number(UserStateLen)).fill(1);
      const message = finish(
        new StreamDecoder().push(Uint8Array.of(6, ...hex(text), ...nodes, ...state)),
      );
      expect(message).toMatchObject({ kind: 'push/pull', join: Join, userState: state });
      expect(message?.kind === 'push/pull' && message.members).toHaveLength(Number(Nodes));
    },
  );
});
