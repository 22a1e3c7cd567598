// What a group still owes its receiver. A flush takes the obligations of the previous one, and reports the next.
import type { LabelSet } from '../labels/label-set.ts';

export type Obligation = { readonly alerts: ReadonlySet<LabelSet> } & (
  | {
      /** They were due, but the integration failed, still waits in its queue, or belongs to a new owner. */
      readonly cause: 'undelivered';
      /** Such as `team/webhook[0]`. */
      readonly integration: string;
      /** Finds the integration after a reload has moved it. Not saved. */
      readonly address?: string;
      /** When the flush began that found them due. */
      readonly atMs: number;
    }
  | {
      /** They have expired while this server may have missed their resends. */
      readonly cause: 'held';
      /** The greatest `Hold.untilMs`, so that one notification reports them all. */
      readonly untilMs: number;
    }
  | {
      /** Their resolution waits for the end of a mute, or of the other alerts that a recipient was paged for. */
      readonly cause: 'deferred';
    }
);

export type Obligations = readonly Obligation[];
export type ObligationOf<Cause> = Extract<Obligation, { readonly cause: Cause }>;

/** A flush or its report. */
interface Owing {
  readonly obligations?: Obligations;
  readonly nowMs: number;
}

export function owedFor<Cause extends Obligation['cause']>(
  cause: Cause,
  obligations: Obligations = [],
): ObligationOf<Cause>[] {
  return obligations.filter((each): each is ObligationOf<Cause> => each.cause === cause);
}

export function undeliveredTo(
  integration: string,
  obligations: Obligations | undefined,
): ObligationOf<'undelivered'> | undefined {
  return owedFor('undelivered', obligations).find((each) => each.integration === integration);
}

/** Whether the group must keep the alert, although it has resolved. */
export function isOwed(labels: LabelSet, obligations: Obligations = []): boolean {
  return obligations.some(({ alerts }) => alerts.has(labels));
}

export function deferred(alerts: readonly LabelSet[]): Obligations {
  return alerts.length === 0 ? [] : [{ cause: 'deferred', alerts: new Set(alerts) }];
}

/** Replaces the alerts that are undelivered to an integration. All undelivered alerts of a flush have the same time. */
export function withUndelivered(
  { obligations = [], nowMs }: Owing,
  integration: string,
  alerts: Iterable<LabelSet>,
): Obligations {
  const atMs = owedFor('undelivered', obligations)[0]?.atMs ?? nowMs;
  const replaced = undeliveredTo(integration, obligations);
  const others = obligations.filter((each) => each !== replaced);
  return [...others, { cause: 'undelivered', integration, alerts: new Set(alerts), atMs }];
}

/** The same flush, which also owes these alerts to an integration. */
export function alsoUndelivered<T extends Owing>(
  flush: T,
  integration: string,
  alerts: readonly LabelSet[],
): T {
  const known = undeliveredTo(integration, flush.obligations)?.alerts ?? [];
  return { ...flush, obligations: withUndelivered(flush, integration, [...known, ...alerts]) };
}
