import type { Alert } from '../../alerts/alert.ts';
import { forEachInSteps, type Steps } from '../../base/time-slices.ts';
import type { OutOfScope } from '../../contract/scope.ts';
import { assigneeTest } from '../../explain/reassignments.ts';
import type { EscalationView } from '../../on-call/escalation/escalation-view.ts';
import type { Permissions } from '../../access/permissions.ts';
import type { Caller } from './caller.ts';

interface Marked {
  readonly outOfScope?: OutOfScope;
}

/** Tells one client which alerts the scope checks would reject. Its results must stay out of the caches that clients share. */
export class ScopeMarker {
  readonly #scope: Permissions;
  readonly #isAssignee: (alert: Alert) => boolean;

  private constructor(scope: Permissions, isAssignee: (alert: Alert) => boolean) {
    this.#scope = scope;
    this.#isAssignee = isAssignee;
  }

  /** Undefined unless the client is a responder with a scope. */
  static for(
    caller: Caller | undefined,
    escalation: EscalationView | undefined,
  ): ScopeMarker | undefined {
    const scope = caller?.responderScope;
    return scope && new ScopeMarker(scope, assigneeTest(caller.identity?.person, escalation));
  }

  alert(alert: Alert): Marked {
    if (this.#scope.coversAlert(alert.labels)) return {};
    if (!this.#isAssignee(alert)) return { outOfScope: {} };
    const owner = this.#scope.ownerOf(alert.labels);
    return { outOfScope: { canRespond: true, ...(owner !== '' && { owner }) } };
  }

  /** An action on a group affects only the permitted alerts, so the most permissive one decides. */
  *group(members: Iterable<{ readonly alert: Alert }>): Steps<Marked> {
    let isCovered = false as boolean;
    let assigned: Alert | undefined;
    yield* forEachInSteps(members, ({ alert }) => {
      isCovered ||= this.#scope.coversAlert(alert.labels);
      if (!isCovered && assigned === undefined && this.#isAssignee(alert)) assigned = alert;
    });
    if (isCovered) return {};
    return assigned === undefined ? { outOfScope: {} } : this.alert(assigned);
  }
}
