// Which alerts escalate together.
import type { Interval } from '../intervals.ts';
import { groupsByCluster, INCIDENT_ALERT_NAME } from '../plan/incidents.ts';
import type { AlertHistory, Periods } from './alert-history.ts';
import type { Evidence } from './evidence.ts';

export interface Member {
  readonly alert: AlertHistory;
  /** When it belongs to the incident. The replicas apply a route edit at different times. */
  readonly belongs: { readonly [Bound in keyof Periods]: Interval };
}

/**
 * An aggregation group, followed through a route edit: the alerts of one group before the edit, and those of one group
 * after it. Alerts bring their incident's progress along, so every pair of groups that shares an alert is one.
 */
export interface Incident {
  readonly name: string;
  readonly members: readonly Member[];
}

export function incidentsOf({ alerts, plan, conditions }: Evidence): Incident[] {
  const [editMs, editedMs] = conditions.routeEdit ?? [Infinity, Infinity];
  const groupOf = ({ id }: AlertHistory, isEdited: boolean): string => {
    const [name = '', cluster] = id.split('/');
    const isSplit = name !== INCIDENT_ALERT_NAME || groupsByCluster(plan.routeEdit, isEdited);
    return isSplit ? `${name}/${cluster}` : name;
  };
  const escalating = alerts.filter(({ escalates }) => escalates);
  const pairs = new Map(
    escalating.map((alert) => {
      const [before, after] = [groupOf(alert, false), groupOf(alert, true)];
      return [before === after ? before : `${before} → ${after}`, { before, after }];
    }),
  );
  return Array.from(pairs, ([name, { before, after }]) => ({
    name,
    members: escalating.flatMap((alert): Member[] => {
      const [wasMember, isMember] = [
        groupOf(alert, false) === before,
        groupOf(alert, true) === after,
      ];
      if (!wasMember && !isMember) return [];
      const certainly: Interval = [wasMember ? 0 : editedMs, isMember ? Infinity : editMs];
      const possibly: Interval = [wasMember ? 0 : editMs, isMember ? Infinity : editedMs];
      return [{ alert, belongs: { certainly, possibly } }];
    }),
  }));
}
