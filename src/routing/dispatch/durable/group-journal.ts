import type { Alert } from '../../../alerts/alert.ts';
import type { Logger } from '../../../base/logger.ts';
import type { LabelSet } from '../../../labels/label-set.ts';
import type { Change, StoredState } from '../../../state/change.ts';
import { groupOf, groupRow } from './group-rows.ts';
import type { PartlyNotified, SavedGroup, SavedGroups } from './saved-group.ts';

/** Changes serialized per event loop turn. */
const PAGE_SIZE = 500;

/** A group whose state the journal reads at write time. */
export interface JournaledGroup {
  /** Undefined if the group was deleted. */
  saved(): SavedGroup | undefined;
}

/** Receives the dispatcher changes that must survive a restart. */
export interface DispatchJournal {
  /** A group was created or deleted, its next flush was moved forward, or a flush had a new outcome. */
  changed(group: JournaledGroup): void;
  /** Only the group's flush times have advanced. They wait for the next commit: stale ones make it flush early. */
  rescheduled(group: JournaledGroup): void;
  /** A group has notified the resolution of an alert that another group still holds. */
  partlyNotified(alert: Alert, route: string): void;
  /** No group holds these alerts any longer: their resolution has been notified. */
  released(labels: readonly LabelSet[]): void;
}

interface PendingChanges {
  readonly groups: Set<JournaledGroup>;
  /** Row IDs to delete. */
  readonly deleted: number[];
  /** Keyed by fingerprint. */
  readonly parts: Map<string, PartlyNotified>;
}

const noChanges = (): PendingChanges => ({ groups: new Set(), deleted: [], parts: new Map() });

/** Tracks which groups differ from their rows on disk; a `ChangeSource` for the write queue. */
export class GroupJournal implements DispatchJournal {
  readonly #logger: Logger;
  /** Row IDs of the groups on disk. */
  readonly #written = new Map<JournaledGroup, number>();
  readonly #parts = new Map<LabelSet, PartlyNotified>();
  #pending = noChanges();
  #inFlight = noChanges();
  /** False while the pending groups were only rescheduled. */
  #hasChangedGroups = false;
  #nextId = 1;
  /** No row from this ID on is on disk. */
  #firstUnwrittenId = 1;
  /** The first write deletes the previous process's rows. Restored groups get new rows. */
  #hasStaleRows = true;

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  /** Parses the rows of the previous process. */
  restore({ groups, parts }: Pick<StoredState, 'groups' | 'parts'>): SavedGroups {
    const saved = groups.flatMap((row) => {
      try {
        return [groupOf(row)];
      } catch (error) {
        const fields = { id: row.id, err: error };
        this.#logger.error('failed to read stored aggregation group; skipping it', fields);
        return [];
      }
    });
    const partlyNotified = parts.map(({ fingerprint, updated: updatedAtMs, routes }) => {
      return [fingerprint, { fingerprint, updatedAtMs, routes }] as const;
    });
    return { groups: saved, partlyNotified: new Map(partlyNotified) };
  }

  changed(group: JournaledGroup): void {
    this.#pending.groups.add(group);
    this.#hasChangedGroups = true;
  }

  rescheduled(group: JournaledGroup): void {
    this.#pending.groups.add(group);
  }

  partlyNotified({ labels, updatedAtMs }: Alert, route: string): void {
    const existing = this.#parts.get(labels);
    const earlier = existing?.updatedAtMs === updatedAtMs ? existing.routes : [];
    const routes = [...new Set([...earlier, route])];
    this.#setPart(labels, { fingerprint: labels.fingerprint, updatedAtMs, routes });
  }

  released(labels: readonly LabelSet[]): void {
    if (this.#parts.size === 0) return;
    for (const each of labels) {
      const existing = this.#parts.get(each);
      if (existing === undefined) continue;
      this.#setPart(each, { ...existing, routes: [] });
      this.#parts.delete(each);
    }
  }

  #setPart(labels: LabelSet, part: PartlyNotified): void {
    this.#parts.set(labels, part);
    this.#pending.parts.set(part.fingerprint, part);
  }

  get hasPendingChanges(): boolean {
    const { deleted, parts } = this.#pending;
    return this.#hasStaleRows || this.#hasChangedGroups || deleted.length + parts.size > 0;
  }

  take(): Iterable<readonly Change[]> {
    this.#inFlight = this.#pending;
    this.#pending = noChanges();
    this.#hasChangedGroups = false;
    return this.#pages(this.#inFlight);
  }

  settled(isWritten: boolean): void {
    const { groups, deleted, parts } = this.#inFlight;
    this.#inFlight = noChanges();
    if (isWritten) {
      this.#hasStaleRows = false;
      this.#firstUnwrittenId = this.#nextId;
      return;
    }
    for (const group of groups) this.changed(group);
    for (const id of deleted) if (id < this.#firstUnwrittenId) this.#pending.deleted.push(id);
    for (const [fingerprint, part] of parts)
      if (!this.#pending.parts.has(fingerprint)) this.#pending.parts.set(fingerprint, part);
  }

  compact(): void {
    const { groups, deleted, parts } = this.#pending;
    for (const group of groups) {
      if (group.saved() !== undefined) continue;
      this.#change(group, deleted);
      groups.delete(group);
    }
    // A row that stays behind names a version of an alert that no group holds, so it has no effect.
    for (const [fingerprint, { routes }] of parts)
      if (routes.length === 0) parts.delete(fingerprint);
  }

  lost(): void {
    for (const group of this.#written.keys()) this.changed(group);
    for (const part of this.#parts.values()) this.#pending.parts.set(part.fingerprint, part);
  }

  *#pages({ groups, deleted, parts }: PendingChanges): Generator<readonly Change[]> {
    if (this.#hasStaleRows) yield [{ kind: 'groups-gone' }];
    let page: Change[] = deleted.map((id) => ({ kind: 'group-gone', id }));
    for (const group of groups) {
      const change = this.#change(group, deleted);
      if (change !== undefined) page.push(change);
      if (page.length < PAGE_SIZE) continue;
      yield page;
      page = [];
    }
    for (const { fingerprint, updatedAtMs: updated, routes } of parts.values())
      page.push({ kind: 'part', row: { fingerprint, updated, routes } });
    if (page.length > 0) yield page;
  }

  /**
   * Builds the write for a group. Adds a deleted row's ID to `deleted`, so that it can be retried.
   */
  #change(group: JournaledGroup, deleted: number[]): Change | undefined {
    const saved = group.saved();
    const existing = this.#written.get(group);
    if (saved !== undefined) {
      const id = existing ?? this.#nextId++;
      this.#written.set(group, id);
      return { kind: 'group', row: groupRow(id, saved) };
    }
    if (existing === undefined) return undefined;
    this.#written.delete(group);
    deleted.push(existing);
    return { kind: 'group-gone', id: existing };
  }
}
