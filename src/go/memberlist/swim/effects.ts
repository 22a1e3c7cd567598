import type { Endpoint } from '../../../base/endpoint.ts';
import type { LogFields, LogLevel } from '../../../base/logger.ts';
import type { PacketMessage, Ping, PushPullMember } from '../wire/messages.ts';
import type { Member } from './member.ts';

/** An event for the state machine. */
export type SwimInput =
  /** Must be the first input. */
  | { readonly kind: 'start' }
  /** Sent when `Swim.due` is reached; harmless at any other time. */
  /** `lateSince`: when the tick was due, if the process was paused or starved. */
  | { readonly kind: 'tick'; readonly lateSince?: number | undefined }
  | {
      readonly kind: 'packet';
      readonly messages: readonly PacketMessage[];
      readonly from: Endpoint;
    }
  /** Member list from a push/pull whose protocol versions are compatible. */
  | { readonly kind: 'state'; readonly members: readonly PushPullMember[] }
  /** A `stream ping` was acknowledged. */
  | { readonly kind: 'stream ack'; readonly seqNo: number }
  /** A user message to gossip. */
  | {
      readonly kind: 'broadcast';
      readonly data: Uint8Array;
      /** Member to skip. */
      readonly receivedFrom?: Endpoint | undefined;
    }
  | { readonly kind: 'leave' };

/** An action requested by the state machine. Effects are performed in order. */
export type SwimEffect =
  /** Send these encoded messages in a packet, with a checksum if the receiver supports it. */
  | {
      readonly kind: 'send';
      readonly to: Endpoint;
      /** Name of the member that is expected at `to`. Absent from pings, which contain it, and from replies. */
      readonly recipient?: string;
      readonly parts: readonly Uint8Array[];
      readonly crc: boolean;
    }
  /** Ping over a stream, and report the ack as a `stream ack` input. */
  | {
      readonly kind: 'stream ping';
      readonly to: Endpoint;
      readonly ping: Ping;
      readonly timeoutMs: number;
    }
  /** Exchange the full state with this member. */
  | { readonly kind: 'push/pull'; readonly member: Member }
  /** Pass a received user message to the application. */
  | { readonly kind: 'deliver'; readonly data: Uint8Array; readonly from: Endpoint }
  | { readonly kind: 'joined' | 'left' | 'updated'; readonly member: Member }
  | { readonly kind: 'pinged'; readonly member: Member; readonly roundTripMs: number }
  /** A probe was acknowledged over a stream, but not in a packet. */
  | { readonly kind: 'stream only'; readonly member: Member }
  | { readonly kind: 'conflict'; readonly known: Member; readonly other: Member }
  /** The leave announcement is fully retransmitted. */
  | { readonly kind: 'leave sent' }
  | {
      readonly kind: 'log';
      readonly level: LogLevel;
      readonly message: string;
      readonly fields: LogFields;
    };

export class Effects {
  #list: SwimEffect[] = [];

  push(effect: SwimEffect): void {
    this.#list.push(effect);
  }

  log(level: LogLevel, message: string, fields: LogFields = {}): void {
    this.#list.push({ kind: 'log', level, message, fields });
  }

  /** Returns and clears the collected effects. */
  take(): readonly SwimEffect[] {
    const taken = this.#list;
    this.#list = [];
    return taken;
  }
}
