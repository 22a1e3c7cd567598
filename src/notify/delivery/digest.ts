import type { LabelSet } from '../../labels/label-set.ts';
import { Pairs } from '../../labels/pairs.ts';
import type { FlushedAlert, Notification, SendResult } from '../notifier.ts';
import type { AttemptResult } from '../dependencies.ts';
import { combinedKey } from '../attempts/idempotency.ts';

/** Sends a notification within the flush of one digest member. */
export type Send = (notification: Notification) => Promise<SendResult>;

interface Member {
  readonly notification: Notification;
  readonly send: Send;
  readonly resolve: (result: AttemptResult) => void;
}

/**
 * One message that covers several groups. Each group either joins with its current notification or withdraws. Once all
 * have decided, the message is sent and each member receives the result.
 */
export class Digest {
  readonly #members: Member[] = [];
  readonly #onEmpty: () => void;
  #undecided: number;

  /** `onEmpty` is called if all groups withdraw. */
  constructor(groups: number, onEmpty: () => void) {
    this.#undecided = groups;
    this.#onEmpty = onEmpty;
  }

  join(notification: Notification, send: Send): Promise<AttemptResult> {
    return new Promise((resolve) => {
      this.#members.push({ notification, send, resolve });
      this.#onDecision();
    });
  }

  withdraw(): void {
    this.#onDecision();
  }

  #onDecision(): void {
    if (--this.#undecided > 0) return;
    const [first, ...others] = this.#members;
    if (first === undefined) this.#onEmpty();
    else void this.#send(first, others);
  }

  /**
   * Sends the digest in the flush that started last, because its deadline is the latest. If the message is full, the groups
   * that it omits get no result, and wait for the next one. Spec: digest.spec.ts.
   */
  async #send(first: Member, others: readonly Member[]): Promise<void> {
    const { notification, send } = others.reduce(
      (last, each) => (each.notification.nowMs > last.notification.nowMs ? each : last),
      first,
    );
    const groups = this.#members.length;
    if (groups === 1) {
      first.resolve({ result: await send(notification), groups });
      return;
    }
    // A message may have several texts; the one that lists the most groups counts.
    let named: ReadonlySet<Notification> = new Set();
    const all = digestOf(
      this.#members.map((each) => each.notification),
      (shown) => void (named = shown.length > named.size ? new Set(shown) : named),
    );
    const result = await send(all);
    for (const each of this.#members) {
      const isNamed = named.size === 0 || named.has(each.notification);
      each.resolve({ result: isNamed || result.kind === 'failed' ? result : undefined, groups });
    }
  }
}

/** Merges notifications: their common labels and their deduplicated alerts. */
function digestOf(
  digest: readonly Notification[],
  named: (groups: readonly Notification[]) => void,
): Notification {
  const reasons = new Set(digest.map(({ reason }) => reason));
  const [reason = 'unknown'] = reasons;
  const requesters = new Set(digest.map(({ requestedBy }) => requestedBy));
  const receiver = digest[0]?.receiver ?? '';
  const idempotencyKey = combinedKey(digest);
  return {
    kind: 'alerts',
    receiver,
    ...(requesters.size === 1 && { requestedBy: digest[0]?.requestedBy }),
    ...(idempotencyKey !== undefined && { idempotencyKey }),
    // Cannot collide with a group key, which starts with a brace. Constant, so that emails form one thread.
    groupKey: `tocsin-digest/${receiver}`,
    groupLabels: commonLabels(digest.map(({ groupLabels }) => groupLabels)),
    routeLabels: commonLabels(digest.map(({ routeLabels }) => routeLabels)),
    reason: reasons.size === 1 ? reason : 'unknown',
    alerts: alertsOf(digest),
    acknowledged: new Set(digest.flatMap(({ acknowledged = [] }) => [...acknowledged])),
    nowMs: digest.reduce((last, { nowMs }) => Math.max(last, nowMs), 0),
    addWarning: (warning) => digest.forEach(({ addWarning }) => addWarning?.(warning)),
    digest,
    named,
  };
}

/** The distinct alerts of all groups, firing ones first. */
function alertsOf(digest: readonly Notification[]): readonly FlushedAlert[] {
  const all = digest.flatMap(({ alerts }) => alerts);
  const found = new Map<LabelSet, FlushedAlert>();
  for (const wanted of ['firing', 'resolved'])
    for (const each of all)
      if (each.status === wanted && !found.has(each.alert.labels))
        found.set(each.alert.labels, each);
  return [...found.values()];
}

function commonLabels([first = Pairs.empty, ...others]: readonly Pairs[]): Pairs {
  const shared = [...first.entries()].filter(([name, value]) =>
    others.every((each) => each.has(name) && each.get(name) === value),
  );
  return Pairs.of(Object.fromEntries(shared));
}
