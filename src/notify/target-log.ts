import type { LogReceiverRecord } from '../state/records/records.ts';
import type { IntegrationLog, IntegrationLogs, SlotLog } from './dependencies.ts';
import { later, type LoggedNotification } from './log/latest-notifications.ts';
import type { LogEntry } from './log/log-entry.ts';
import { type EntryOwner, NOTES } from './log/notes.ts';
import type { SentNotification } from './log/receiver-log.ts';
import { assignSlots, isUnmoved } from './log/slots.ts';
import type { UnconfirmedAttempt, UndeliveredAlerts, WriteAhead } from './log/unconfirmed.ts';

/** One integration's entries in the notification log, in whichever slot each group has it. See `log/slots.ts`. */
export class TargetLog {
  readonly #logs: IntegrationLogs;
  /** The slot of the integration's position. */
  readonly #home: IntegrationLog;
  readonly #owner: EntryOwner;
  /** The receiver's integrations of this type, including this one. */
  readonly #list: readonly EntryOwner[];
  #otherSlots: Map<number, IntegrationLog> | undefined;
  #receiverLogs: readonly SlotLog[] | undefined;
  #slots: readonly SlotLog[] = [];

  constructor(logs: IntegrationLogs, receiver: LogReceiverRecord, list: readonly EntryOwner[]) {
    const position = receiver.index;
    this.#logs = logs;
    this.#home = logs.of(receiver);
    this.#owner = list.find((each) => each.position === position) ?? { position, digest: '' };
    this.#list = list;
  }

  /** The name of the receiver, or the ID of the escalation step. */
  get groupName(): string {
    return this.#home.receiver.groupName;
  }

  get retentionMs(): number {
    return this.#home.retentionMs;
  }

  /** The same integration's entries under another `groupName`. */
  under(groupName: string): TargetLog {
    return new TargetLog(this.#logs, { ...this.#home.receiver, groupName }, this.#list);
  }

  /** The log that has the group's entry, or will have it. A new entry of any integration in the list can change it. */
  slotOf(groupKey: string): IntegrationLog {
    const slots = this.#knownSlots();
    if (this.#list.length === 1 && slots.length === 1) return this.#home;
    const { position } = this.#owner;
    const home = slots.find(({ receiver }) => receiver.index === position);
    if (isUnmoved(home?.peek(groupKey), this.#owner)) return this.#home;
    const entries = slots.flatMap((each) => each.peek(groupKey) ?? []);
    const index = assignSlots(this.#list, entries).get(position) ?? position;
    if (index === position) return this.#home;
    const log = this.#otherSlots?.get(index) ?? this.#logs.of({ ...this.#home.receiver, index });
    (this.#otherSlots ??= new Map()).set(index, log);
    return log;
  }

  query(groupKey: string): LogEntry | undefined {
    return this.slotOf(groupKey).query(groupKey);
  }

  /** The latest notification of any group to this position. */
  lastNotification(sendResolved: boolean): LoggedNotification | undefined {
    return this.#knownSlots()
      .flatMap((each) => each.lastNotification(sendResolved, this.#owner.position) ?? [])
      .reduce<LoggedNotification | undefined>(later, undefined);
  }

  /** `position` is the integration's at the time of the notification, under which the history has its request. */
  record(
    groupKey: string,
    sent: SentNotification,
    nowMs: number,
    position = this.#owner.position,
  ): Promise<void> {
    const notes = { ...sent.notes, owner: { ...this.#owner, position } };
    const saved = this.slotOf(groupKey).record(groupKey, { ...sent, notes }, nowMs);
    if (sent.firing.length === 0) this.#closeOrphans(groupKey, sent, nowMs);
    return saved;
  }

  /**
   * Closes the entries of removed integrations with their group. They would swallow its next page once their integration is added
   * again, or after a rollback. In a cluster, their marks still let a replica that has the integration send its resolution.
   */
  #closeOrphans(groupKey: string, { expiryMs, retention }: SentNotification, nowMs: number): void {
    const slots = this.#knownSlots();
    if (slots.length === 1) return;
    const entries = slots.flatMap((each) => each.peek(groupKey) ?? []);
    const assigned = new Set(assignSlots(this.#list, entries).values());
    for (const entry of entries) {
      // Without an owner, it may be an Alertmanager's, which has no marks.
      const owner = NOTES.owner.read(entry);
      if (assigned.has(entry.receiver.index) || entry.firing.length === 0 || !owner) continue;
      const closed = { firing: [], resolved: [], receiverData: entry.receiverData, expiryMs };
      const sent = { ...closed, notes: { owner }, ...(retention && { retention }) };
      void this.#logs.of(entry.receiver).record(groupKey, sent, nowMs);
    }
  }

  markUnconfirmed(groupKey: string, attempt: UnconfirmedAttempt, nowMs: number): Promise<void> {
    return this.slotOf(groupKey).markUnconfirmed(groupKey, this.#owned(attempt), nowMs);
  }

  writeAhead(groupKey: string, attempt: UnconfirmedAttempt, nowMs: number): WriteAhead | undefined {
    return this.slotOf(groupKey).writeAhead(groupKey, this.#owned(attempt), nowMs);
  }

  markUndelivered(groupKey: string, alerts: UndeliveredAlerts, nowMs: number): Promise<void> {
    return this.slotOf(groupKey).markUndelivered(groupKey, this.#owned(alerts), nowMs);
  }

  renew(groupKey: string, expiryMs: number, atMs: number): Promise<void> {
    return this.slotOf(groupKey).renew(groupKey, expiryMs, atMs);
  }

  prolong(groupKey: string, expiryMs: number, nowMs: number): void {
    this.slotOf(groupKey).prolong(groupKey, expiryMs, nowMs);
  }

  #owned<T>(change: T): T & { readonly owner: EntryOwner } {
    return { ...change, owner: this.#owner };
  }

  #knownSlots(): readonly SlotLog[] {
    const { groupName, integration } = this.#home.receiver;
    const logs = this.#logs.allOf(groupName);
    if (logs !== this.#receiverLogs) {
      this.#receiverLogs = logs;
      this.#slots = logs.filter(({ receiver }) => receiver.integration === integration);
    }
    return this.#slots;
  }
}
