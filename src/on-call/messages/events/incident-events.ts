import { Injectable } from '@nestjs/common';
import { AlertStore } from '../../../alerts/alert-store.ts';
import { fingerprintFilter } from '../../../alerts/fingerprint-filter.ts';
import { Clock } from '../../../base/clock.ts';
import { MINUTE_MS } from '../../../base/duration.ts';
import { toTimestamp } from '../../../base/time/time-format.ts';
import { type Acknowledgement, namedAlerts } from '../../acknowledgements/acknowledgement.ts';
import { Acknowledgements } from '../../acknowledgements/acknowledgements.ts';
import type { Reassignment } from '../../escalation/reassignment-kind.ts';
import { Reassignments } from '../../escalation/reassignments.ts';
import { parseTarget } from '../../escalation/targets.ts';
import { EventQueue, type NewEvent } from './event-queue.ts';

const MAX_LISTED_ALERTS = 20;
/** Per alert, as JSON. Larger labels are omitted, because the event must fit into a record. */
const MAX_LABELS_LENGTH = 4096;
/** Each version of an acknowledgement repeats its history. The queue remembers an event for at least an hour. */
const MAX_AGE_MS = 15 * MINUTE_MS;

/** Queues an event together with the change that causes it, so that both are stored and replicated at the same time. */
@Injectable()
export class IncidentEvents {
  constructor(
    acknowledgements: Acknowledgements,
    reassignments: Reassignments,
    private readonly queue: EventQueue,
    private readonly store: AlertStore,
    clock: Clock,
  ) {
    acknowledgements.onChange((record) => {
      // A record keeps the clock of the replica that created it.
      const aheadMs = record.atMs - (acknowledgements.get(record.id) ?? record).atMs;
      for (const event of eventsOf(record))
        if (event.atMs - aheadMs > clock.now() - MAX_AGE_MS) this.#add(event, namedAlerts(record));
    });
    reassignments.onLocalChange((records) => {
      for (const action of Map.groupBy(
        records,
        (each) => `${each.digest} ${each.isHome}`,
      ).values()) {
        const [first] = action;
        const fingerprints = action.map(({ fingerprint }) => fingerprint).sort();
        if (first !== undefined) this.#add(reassignedEvent(first, fingerprints), fingerprints);
      }
    });
  }

  #add(event: NewEvent, fingerprints: readonly string[]): void {
    if (this.queue.subscriptionsTo(event.fields.type).length === 0) return;
    const listed = fingerprints.slice(0, MAX_LISTED_ALERTS);
    const stored = Iterator.from(this.store.values()).filter(fingerprintFilter(listed));
    const labels = new Map(
      stored
        .map((each) => [each.labels.fingerprint, each.labels.toRecord()] as const)
        .filter(([, record]) => JSON.stringify(record).length <= MAX_LABELS_LENGTH),
    );
    const alerts = listed.map((fingerprint) => ({
      fingerprint,
      labels: labels.get(fingerprint) ?? {},
    }));
    const truncatedAlerts = fingerprints.length - alerts.length;
    this.queue.add({ ...event, fields: { ...event.fields, alerts, truncatedAlerts } });
  }
}

function* eventsOf(record: Acknowledgement): Generator<NewEvent> {
  const { id, splitFrom, original = record, updates = [], untilMs, endedAtMs } = record;
  const acknowledgement = splitFrom ?? id;
  const subject = `acknowledgement ${acknowledgement}`;
  const until = untilMs === undefined ? undefined : toTimestamp(untilMs);
  const owners = [
    { atMs: record.atMs, by: original.by, comment: record.comment, takenOverFrom: undefined },
    ...updates.filter(({ takenOverFrom }) => takenOverFrom !== undefined),
  ];
  for (const { atMs, by, comment, takenOverFrom: previous } of splitFrom ? [] : owners)
    yield {
      identity: [id, atMs, by],
      subject,
      atMs,
      fields: { type: 'acknowledged', acknowledgement, by, comment, until, previous },
    };
  if (endedAtMs !== undefined)
    yield {
      identity: [id],
      subject,
      atMs: Math.max(endedAtMs, ...owners.map(({ atMs }) => atMs + 1)),
      fields: { type: 'unacknowledged', acknowledgement, previous: record.by },
    };
}

/** The alerts of one reassignment can return at different times, so they are part of the identity. */
function reassignedEvent(record: Reassignment, fingerprints: readonly string[]): NewEvent {
  const { atMs, by, note, hasReturned, isHome, changedAtMs } = record;
  const { kind, name } = parseTarget(record.target);
  const isUnanswered = hasReturned && !isHome;
  return {
    identity: [atMs, record.target, `${hasReturned}`, ...fingerprints],
    subject: `reassignment ${fingerprints[0]}`,
    atMs: changedAtMs,
    fields: {
      type: 'reassigned',
      ...(isUnanswered ? { previous: name } : { [kind]: name, by, comment: note }),
    },
  };
}
