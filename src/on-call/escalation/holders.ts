import type { Alert } from '../../alerts/alert.ts';
import { reassignedToOf, type Route } from '../../routing/tree/route.ts';
import type { EscalationDeps } from './deps.ts';
import { notifiesAuthor } from './requester.ts';
import { parseTarget } from './targets.ts';

/** A link, button or call has no verified user, but was sent for the groups of some chains. */
export interface Recipient {
  readonly kind: 'recipient';
  readonly groupKeys: readonly string[];
  /** The person called, or the chat user who pressed the button. */
  readonly name?: string;
}

/** A user of the API or web UI, or the recipient of a notification. */
export type Responder = { readonly kind: 'user'; readonly name: string | undefined } | Recipient;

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
        : this.#recipientTest(responder);
    for (const alert of alerts) {
      const holder = isOwn(alert) ? undefined : this.nameOf(alert);
      if (holder !== undefined) others.set(alert, holder);
    }
    return others;
  }

  /** Whoever the holder pages first can also answer an earlier page, or one in a shared chat. */
  #recipientTest({ groupKeys, name }: Recipient): (alert: Alert) => boolean {
    const targets = new Set(groupKeys.length === 0 ? [undefined] : groupKeys.map(reassignedToOf));
    const isFirst = this.#chainTest((steps) => this.#isOnCall(name, steps.slice(0, 1)));
    return (alert) => targets.has(this.targetOf(alert)) || isFirst(alert, this.targetOf(alert));
  }

  /**
   * A user holds the alerts whose chain can page them. Anybody may stand in for an alert's own team, except a user who is
   * there because some of the alerts were reassigned to them. If that user is in several teams, their shift decides.
   */
  #userTest(name: string | undefined, alerts: readonly Alert[]): (alert: Alert) => boolean {
    const { reassignments } = this.#deps;
    const isMember = this.#chainTest((steps) => this.#isMember(name, steps));
    const isAssignee = alerts.some((alert) =>
      reassignments.allOf(alert).some(({ target, isHome }) => !isHome && isMember(alert, target)),
    );
    if (!isAssignee) return (alert) => this.targetOf(alert) === undefined;
    const isOnCall = this.#chainTest((steps) => this.#isOnCall(name, steps));
    const holds = alerts.some((alert) => isOnCall(alert, this.targetOf(alert)))
      ? isOnCall
      : isMember;
    return (alert) => holds(alert, this.targetOf(alert));
  }

  /** Runs `test` once per chain. Without a target, the chain is that of the alert's own team. */
  #chainTest(
    test: (steps: readonly Route[]) => boolean,
  ): (alert: Alert, target: string | undefined) => boolean {
    const known = new Map<string, boolean>();
    return (alert, target) => {
      const origin = this.originOf(alert);
      if (origin === undefined) return false;
      const key = `${origin.index} ${target ?? ''}`;
      const result = known.get(key) ?? test(this.#stepsOf(origin, target));
      known.set(key, result);
      return result;
    };
  }

  #stepsOf(origin: Route, target: string | undefined): readonly Route[] {
    const { chains } = this.#deps;
    const chain =
      target === undefined ? chains.find(origin)?.chain : chains.preview(origin, target);
    return (chain ?? []).map(({ route }) => route);
  }

  #isMember(name: string | undefined, steps: readonly Route[]): boolean {
    const { targets, directory } = this.#deps;
    return steps
      .flatMap(({ options }) => targets.peopleAt(options.receiver))
      .some((person) => name !== undefined && directory.isAuthor(person, name));
  }

  #isOnCall(name: string | undefined, steps: readonly Route[]): boolean {
    return steps.some((route) => notifiesAuthor(route, name, this.#deps));
  }
}
