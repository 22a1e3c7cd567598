import type { Alert } from '../../alerts/alert.ts';
import { reassignedToOf, type Route } from '../../routing/tree/route.ts';
import type { EscalationDeps } from './deps.ts';
import { parseTarget } from './targets.ts';

/** Who acts on alerts. A link, button or call has no verified user, but was sent for the groups of some chains. */
export type Responder =
  | { readonly kind: 'user'; readonly name: string | undefined }
  | { readonly kind: 'recipient'; readonly groupKeys: readonly string[] };

/** The name of the holder of each alert that is not the responder's. */
export type HeldByOthers = ReadonlyMap<Alert, string>;

/** An alert's holder is the target of its reassignment, or else its own team. */
export class Holders {
  readonly #deps: EscalationDeps;

  constructor(deps: EscalationDeps) {
    this.#deps = deps;
  }

  /** If false, every alert is every responder's. */
  get hasReassignments(): boolean {
    return !this.#deps.reassignments.isEmpty;
  }

  /** Undefined while the alert is with its own team. */
  targetOf(alert: Alert): string | undefined {
    const record = this.#deps.reassignments.currentOf(alert);
    return record?.hasReturned === false ? record.target : undefined;
  }

  /** The route of the alert's own team. Undefined for an alert without escalation. */
  originOf({ labels }: Alert): Route | undefined {
    return this.#deps.chains.originOf(labels);
  }

  ownTeamOf(alert: Alert): string | undefined {
    const origin = this.originOf(alert);
    return origin && this.#deps.targets.nameOf(origin.options.receiver);
  }

  nameOf(alert: Alert): string | undefined {
    const target = this.targetOf(alert);
    return target === undefined ? this.ownTeamOf(alert) : parseTarget(target).name;
  }

  /** Selects the alerts whose escalation is another team's or person's, which an action must not stop unasked. */
  heldByOthers(alerts: readonly Alert[], responder: Responder): HeldByOthers {
    const others = new Map<Alert, string>();
    if (!this.hasReassignments) return others;
    const isOwn =
      responder.kind === 'user'
        ? this.#userTest(responder.name, alerts)
        : this.#recipientTest(responder.groupKeys);
    for (const alert of alerts) {
      const holder = isOwn(alert) ? undefined : this.nameOf(alert);
      if (holder !== undefined) others.set(alert, holder);
    }
    return others;
  }

  #recipientTest(groupKeys: readonly string[]): (alert: Alert) => boolean {
    const targets = new Set(groupKeys.length === 0 ? [undefined] : groupKeys.map(reassignedToOf));
    return (alert) => targets.has(this.targetOf(alert));
  }

  /**
   * A user holds the alerts whose chain can page them. Anybody may stand in for an alert's own team, except a user who is
   * there because some of the alerts were reassigned to them.
   */
  #userTest(name: string | undefined, alerts: readonly Alert[]): (alert: Alert) => boolean {
    const { reassignments } = this.#deps;
    const known = new Map<string, boolean>();
    const canPage = (alert: Alert, target: string | undefined): boolean => {
      const origin = this.originOf(alert);
      if (name === undefined || origin === undefined) return false;
      const key = `${origin.index} ${target ?? ''}`;
      const isPaged = known.get(key) ?? this.#canPage(name, origin, target);
      known.set(key, isPaged);
      return isPaged;
    };
    const isAssignee = alerts.some((alert) =>
      reassignments.allOf(alert).some(({ target, isHome }) => !isHome && canPage(alert, target)),
    );
    return (alert) => {
      const target = this.targetOf(alert);
      return (target === undefined && !isAssignee) || canPage(alert, target);
    };
  }

  #canPage(name: string, origin: Route, target: string | undefined): boolean {
    const { chains, targets, directory } = this.#deps;
    const chain =
      target === undefined ? chains.find(origin)?.chain : chains.preview(origin, target);
    return (chain ?? [])
      .flatMap(({ route }) => targets.peopleAt(route.options.receiver))
      .some((person) => directory.isAuthor(person, name));
  }
}
