import { Injectable } from '@nestjs/common';
import { AlertStore } from '../../../alerts/alert-store.ts';
import type { Alert } from '../../../alerts/alert.ts';
import { StateCompleteness } from '../../../alerts/completeness/state-completeness.ts';
import { Clock } from '../../../base/clock.ts';
import { Scheduler } from '../../../base/scheduler.ts';
import { forEachInSteps, type Steps, TimeSlices } from '../../../base/time-slices.ts';
import { ActiveGroups } from '../../readers/active-groups.ts';
import { AlertHasher } from '../../../labels/alert-hash.ts';
import { mayShowFiring } from '../../../notify/log/delivery-state.ts';
import { decodeHashes, encodeHashes } from '../../../notify/log/hash-list.ts';
import type { LogEntry } from '../../../notify/log/log-entry.ts';
import { NotificationLog } from '../../../notify/log/notification-log.ts';
import { AckLinks, linkedGroup } from '../../acknowledgements/links.ts';
import type { RouteTree } from '../../../routing/tree/route.ts';

const CHECK_INTERVAL_MS = 15_000;

/** What was sent with the links of some groups. Alerts are identified by their `AlertHash`. */
export interface Notified {
  /** Omits the groups whose log entries have expired. */
  readonly groupKeys: ReadonlySet<string>;
  /** From `destinationOf`. */
  readonly destinations: ReadonlySet<string>;
  readonly hashes: ReadonlySet<bigint>;
  /** The alerts that no notification is known to have resolved. */
  readonly firing: ReadonlySet<bigint>;
}

/**
 * Finds the alerts that were notified under a group key, which a route edit can change. The notification log lists them, so a
 * link needs no list of its own. A log entry expires before its link, so the alerts that an edit has moved are stored too.
 */
@Injectable()
export class NotifiedGroups {
  readonly #checkedTrees = new WeakSet<RouteTree>();

  constructor(
    private readonly log: NotificationLog,
    private readonly links: AckLinks,
    private readonly store: AlertStore,
    private readonly groups: ActiveGroups,
    private readonly hasher: AlertHasher,
    private readonly completeness: StateCompleteness,
    private readonly clock: Clock,
    slices: TimeSlices,
    scheduler: Scheduler,
  ) {
    scheduler.every('moved alerts', CHECK_INTERVAL_MS, () => slices.run(this.#storeMovedAlerts()), {
      isOptional: () => true,
    });
  }

  /** `linked` come from `linkedGroup`. */
  *find(linked: ReadonlySet<string>): Steps<Notified> {
    const moved = [...linked].flatMap((group) => this.links.movedAlertsOf(group));
    const groupKeys = new Set<string>();
    const destinations = new Set<string>();
    const hashes = new Set(moved.flatMap(decodeHashes));
    const firing = new Set(hashes);
    yield* forEachInSteps(this.log.entries(), (entry) => {
      if (!linked.has(linkedGroup(entry.groupKey))) return;
      groupKeys.add(entry.groupKey);
      destinations.add(destinationOf(entry.receiver.groupName, entry.groupKey));
      for (const hash of hashesOf(entry)) {
        hashes.add(hash);
        if (mayShowFiring(entry.delivery, hash)) firing.add(hash);
      }
    });
    return { groupKeys, destinations, hashes, firing };
  }

  /** The keys of the groups to which a route edit has moved a notified alert, if they have the same receiver and group labels. */
  successorsOf({ labels }: Alert, { groupKeys, destinations }: Notified): readonly string[] {
    const current = this.groups.current.routes.tree.match(labels).map((route) => ({
      logName: route.stepId ?? route.options.receiver,
      key: route.groupKey(route.groupLabels(labels)),
    }));
    if (current.some(({ key }) => groupKeys.has(key))) return [];
    return current
      .filter(({ logName, key }) => destinations.has(destinationOf(logName, key)))
      .map(({ key }) => key);
  }

  hashOf({ labels }: Alert): bigint {
    return this.hasher.hash(labels);
  }

  /** Runs once per configuration, including the first, because the routes may have changed during a restart. */
  *#storeMovedAlerts(): Steps<void> {
    if (!this.links.areOn || !this.completeness.isInformed) return;
    const { tree } = this.groups.current.routes;
    if (this.#checkedTrees.has(tree)) return;
    this.#checkedTrees.add(tree);
    const stored = new Map<bigint, Alert>();
    yield* forEachInSteps(this.store.snapshot(), (alert) => stored.set(this.hashOf(alert), alert));
    const moved = new Map<string, string[]>();
    for (const entry of this.log.entries()) {
      const { groupKey } = entry;
      const hashes = moved.get(groupKey) ?? [];
      yield* forEachInSteps(hashesOf(entry), (hash) => {
        const alert = stored.get(hash);
        if (alert !== undefined && !groupKeysOf(alert, tree).includes(groupKey))
          hashes.push(encodeHashes([hash]));
      });
      if (hashes.length > 0) moved.set(groupKey, hashes);
    }
    yield* this.links.addMovedAlerts(moved, this.clock.now());
  }
}

/** Includes the alerts of requests with an unknown outcome, which only have a mark. */
function hashesOf({ firing, resolved, delivery }: LogEntry): readonly bigint[] {
  return [...firing, ...resolved, ...delivery.marks.keys()];
}

/** Identifies a group without the matchers of its route. */
function destinationOf(logName: string, groupKey: string): string {
  return `${logName}\n${groupLabelsText(groupKey)}`;
}

/** Incomplete if a label value contains the separator. */
export function groupLabelsText(groupKey: string): string {
  return groupKey.slice(groupKey.lastIndexOf('}:{') + 2);
}

export function groupKeysOf({ labels }: Alert, tree: RouteTree): readonly string[] {
  return tree.match(labels).map((route) => route.groupKey(route.groupLabels(labels)));
}
