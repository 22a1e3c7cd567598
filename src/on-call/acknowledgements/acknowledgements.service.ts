import { Injectable } from '@nestjs/common';
import { AlertStore } from '../../alerts/alert-store.ts';
import type { Alert } from '../../alerts/alert.ts';
import { fingerprintFilter } from '../../alerts/fingerprint-filter.ts';
import { StateCompleteness } from '../../alerts/completeness/state-completeness.ts';
import { Clock } from '../../base/clock.ts';
import { CodedError, RejectedChange } from '../../base/errors.ts';
import type { Acknowledgement } from './acknowledgement.ts';
import {
  Acknowledgements,
  type AcknowledgeRequest,
  type UpdateResult,
} from './acknowledgements.ts';
import { coveredAlerts } from './activity.ts';
import type { UpdateRequest } from './updates.ts';

export interface AlertsByAcknowledgement {
  readonly open: readonly Alert[];
  /** Newest first. */
  readonly acknowledged: readonly (readonly [Acknowledgement, readonly Alert[]])[];
}

/** Applies acknowledgements to the alerts in the store. */
@Injectable()
export class AcknowledgementsService {
  constructor(
    private readonly acknowledgements: Acknowledgements,
    private readonly store: AlertStore,
    private readonly completeness: StateCompleteness,
    private readonly clock: Clock,
  ) {}

  /** Unknown fingerprints are skipped. */
  findAlerts(fingerprints: readonly string[]): readonly Alert[] {
    return Array.from(this.store.values()).filter(fingerprintFilter(fingerprints));
  }

  /** The firing alerts of each active acknowledgement, by its ID. One that includes new alerts may have none. */
  coveredAlerts(): ReadonlyMap<string, readonly Alert[]> {
    if (this.acknowledgements.size === 0) return new Map();
    return coveredAlerts(this.acknowledgements, this.store.values(), this.clock.now());
  }

  byAcknowledgement(alerts: readonly Alert[]): AlertsByAcknowledgement {
    const nowMs = this.clock.now();
    const grouped = Map.groupBy(alerts, (alert) => this.acknowledgements.of(alert, nowMs));
    const acknowledged = [...grouped].flatMap(([by, covered]) =>
      by === undefined ? [] : [[by, covered] as const],
    );
    return {
      open: grouped.get(undefined) ?? [],
      acknowledged: acknowledged.sort(([a], [b]) => b.atMs - a.atMs),
    };
  }

  hasEnded(id: string): boolean {
    return this.acknowledgements.record(id)?.endedAtMs !== undefined;
  }

  /** @throws CodedError `conflict`, `unavailable`, `LIMIT_EXCEEDED` */
  async acknowledge(request: AcknowledgeRequest): Promise<Acknowledgement> {
    const created = await this.acknowledgements.add(request, this.clock.now());
    if (created !== undefined) return created;
    if (this.completeness.defersToOwner)
      throw new CodedError(
        'unavailable',
        'this server is waiting for the data directory, and may lack these alerts; try again later',
      );
    throw new RejectedChange('conflict', 'none of these alerts is firing', { type: 'notFiring' });
  }

  /** @throws CodedError `not_found`, `LIMIT_EXCEEDED` */
  async update(id: string, request: UpdateRequest): Promise<UpdateResult> {
    const result = this.coveredAlerts().has(id)
      ? await this.acknowledgements.update(id, request, this.clock.now())
      : undefined;
    if (result === undefined) throw acknowledgementNotFound();
    return result;
  }

  /** With `alert`, ends it only for that alert. Resolves to undefined if it had already ended. */
  withdraw(id: string, alert?: Alert): Promise<Acknowledgement | undefined> {
    const nowMs = this.clock.now();
    return alert === undefined
      ? this.acknowledgements.withdraw(id, nowMs)
      : this.acknowledgements.withdrawAlert(id, alert, nowMs);
  }

  /** The IDs of the acknowledgements that cover only linked alerts, because a link must not affect other groups. */
  updatableByLink(linked: readonly Alert[]): ReadonlySet<string> {
    const labelSets = new Set(linked.map(({ labels }) => labels));
    const within = [...this.coveredAlerts()].filter(([, covered]) =>
      covered.every(({ labels }) => labelSets.has(labels)),
    );
    return new Set(within.map(([id]) => id));
  }
}

/** Undo reverts only the user's own acknowledgement through a link. After a takeover, extension or note, it would revert more. */
export function canUndoByLink({ via, by, updates }: Acknowledgement, name: string): boolean {
  return via === 'link' && by === name && updates === undefined;
}

export function acknowledgementNotFound(): CodedError {
  return new RejectedChange('not_found', 'active acknowledgement not found', {
    type: 'acknowledgementEnded',
  });
}
