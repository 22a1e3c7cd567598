import type { LabelSet } from '../../../labels/label-set.ts';
import { hasNotified } from '../../../notify/flush-trace.ts';
import type { Integration } from '../../../notify/notifier.ts';
import type { AggregationGroup } from '../../../routing/dispatch/aggregation-group.ts';
import type { GroupReader } from '../../../on-call/readers/group-reader.ts';

type AlertTest = (labels: LabelSet) => boolean;

/** Selects the alerts whose groups address a person now, and those that the person got in an earlier shift. */
export function personFilter(person: string | undefined, groups: GroupReader): AlertTest {
  if (person === undefined) return () => true;
  const isOwn = (integration: Integration): boolean => integration.person === person;
  const testOf = (group: AggregationGroup): AlertTest => {
    const { route, key } = group;
    if (groups.integrationsOf(route).some(isOwn)) return () => true;
    const entries = groups.evidence(route, key).filter(({ integration }) => isOwn(integration));
    return (labels) => {
      const alert = group.get(labels);
      return alert !== undefined && entries.some((entry) => hasNotified(entry, alert));
    };
  };
  const tests = new Map<AggregationGroup, AlertTest>();
  return (labels) =>
    groups.of(labels).some(({ group }) => {
      const test = tests.get(group) ?? testOf(group);
      tests.set(group, test);
      return test(labels);
    });
}
