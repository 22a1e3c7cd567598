import type { AlertView } from '../../contract/alert-view.ts';
import { LOCATION_LABELS } from '../alerts/location.ts';
import { matchersOf, sameMatcher, type Matcher } from '../base/matchers.ts';

/** A preset for how broadly to silence. */
export interface Scope {
  readonly kind: 'alert' | 'group' | 'similar' | 'name' | 'node' | 'instance';
  /** The alert name, node or instance, for the kinds that cover all of its alerts. */
  readonly name?: string;
  readonly matchers: readonly Matcher[];
}

/** The labels that similar alerts share. Such a silence outlasts a pod, but not a change of severity. */
const SIMILAR_LABELS = ['alertname', 'severity', 'priority', ...LOCATION_LABELS];

/** The labels that identify a machine, in order of preference. */
const MACHINE_LABELS = [
  ['node', ['exported_node', 'node', 'host', 'hostname']],
  ['instance', ['exported_instance', 'instance']],
] as const;

interface ScopeOptions {
  /** The labels of the alert that the user came from. */
  readonly labels?: AlertView['labels'] | undefined;
  /** Any alert that has the linked labels. Without one, a machine cannot be told from the exporter that reports on it. */
  readonly example?: Pick<AlertView, 'reporterLabels'> | undefined;
}

/**
 * The available scopes, without duplicates: the alert itself, the `linked` matchers that the form starts with, similar
 * alerts, all alerts with its name, and all alerts of its node or instance.
 */
export function scopesOf(
  linked: readonly Matcher[],
  { labels, example }: ScopeOptions = {},
): readonly Scope[] {
  const name = linked.find((one) => one.name === 'alertname' && one.operator === '=');
  const similar = linked.filter((one) => SIMILAR_LABELS.includes(one.name));
  const scopes: Scope[] = [];
  if (labels !== undefined) scopes.push({ kind: 'alert', matchers: matchersOf(labels) });
  scopes.push({ kind: 'group', matchers: linked });
  if (name !== undefined) {
    if (similar.length > 1) scopes.push({ kind: 'similar', matchers: similar });
    scopes.push({ kind: 'name', name: name.value, matchers: [name] });
  }
  if (example !== undefined) scopes.push(...machineScopes(linked, example.reporterLabels));
  return scopes.filter(
    ({ matchers }, index) =>
      !scopes.slice(0, index).some((one) => sameMatchers(one.matchers, matchers)),
  );
}

/**
 * The scopes for the node and the instance. They keep `cluster`, because node names and addresses repeat between clusters.
 * Skips the `reporterLabels`: the `instance` of kube-state-metrics is on the alerts of every node.
 */
function machineScopes(
  linked: readonly Matcher[],
  reporterLabels: readonly string[] = [],
): readonly Scope[] {
  const cluster = linked.filter(({ name }) => name === 'cluster');
  const own = linked.filter(
    ({ name, operator, value }) =>
      // A plain number is a NUMA node or a member ID, which every machine may have.
      operator === '=' && /\D/.test(value) && !reporterLabels.includes(name),
  );
  return MACHINE_LABELS.flatMap(([kind, names]) => {
    const [machine] = names.flatMap((name) => own.filter((one) => one.name === name));
    return machine === undefined
      ? []
      : [{ kind, name: machine.value, matchers: [...cluster, machine] }];
  });
}

/** The label names among `names` that no matcher restricts, sorted. */
export function unrestrictedNames(
  matchers: readonly Matcher[],
  names: readonly string[],
): readonly string[] {
  return [...new Set(names)].filter((name) => !matchers.some((one) => one.name === name)).sort();
}

/** Compares matcher lists, ignoring order. */
export function sameMatchers(a: readonly Matcher[], b: readonly Matcher[]): boolean {
  return a.length === b.length && a.every((one) => b.some((other) => sameMatcher(one, other)));
}
