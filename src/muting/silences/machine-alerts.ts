// What the firing alerts say about a machine. Only `ownName` widens a silence; the rest narrows it or warns the user.
import { forEachInSteps, type Steps } from '../../base/time-slices.ts';
import { createMatcher, type Matcher, matchesAll } from '../../labels/matchers/matcher.ts';
import type { Pairs } from '../../labels/pairs.ts';
import {
  CLUSTER_LABEL,
  hostOf,
  isMachineName,
  type Machine,
  MACHINE_LABELS,
  shortNameOf,
} from './machine.ts';

/** The jobs whose `instance` is an address of the node that their alerts name. `node` is the node exporter's usual job. */
const NODE_JOB = /^(?!.*blackbox).*(kubelet|cadvisor|node[-_]?exporter)|^node$/;

export interface MachineAlerts<Labels> {
  /** The alerts that may belong to the machine. */
  readonly alerts: readonly Labels[];
  /** Whether they have its name in several domains, so that it is the name of several machines. */
  readonly isAmbiguous: boolean;
  /** Its name with a domain, as one of them has it. */
  readonly fullName: string | undefined;
  /** Its name with a domain, if the alerts that the user's matchers select have exactly one in `instance`. */
  readonly ownName: string | undefined;
}

export function* machineAlerts<Labels extends Pairs>(
  machine: Machine,
  firing: readonly Labels[],
): Steps<MachineAlerts<Labels>> {
  const context = machine.context.map(compile);
  // Other teams' alerts of the machine still notify, so the matchers of a grant must not hide them.
  const cluster = context.filter((each) => each.name === CLUSTER_LABEL);
  const inCluster: Labels[] = [];
  yield* forEachInSteps(firing, (labels) => {
    if (matchesAll(cluster, labels)) inCluster.push(labels);
  });
  const name = machine.name.toLowerCase();
  const alias = yield* aliasOf(name, inCluster);
  const alerts: Labels[] = [];
  const qualified = new Set<string>();
  yield* forEachInSteps(inCluster, (labels) => {
    const names = MACHINE_LABELS.map((label) => nameIn(labels, label));
    const longer = names.filter((each) => each !== name && shortNameOf(each) === name);
    if (matchesAll(context, labels)) for (const each of longer) qualified.add(each);
    if (longer.length > 0 || [name, shortNameOf(name), alias].some((each) => names.includes(each)))
      alerts.push(labels);
  });
  const ownName = yield* ownNameOf(machine, alerts);
  return { alerts, isAmbiguous: qualified.size > 1, fullName: [...qualified][0], ownName };
}

/** An alert that has the full name alone proves nothing, because it may belong to a machine in another domain. */
function* ownNameOf(
  { name, matcher, context }: Machine,
  alerts: readonly Pairs[],
): Steps<string | undefined> {
  const own = [matcher, ...context].map(compile);
  const names = new Set<string>();
  yield* forEachInSteps(alerts, (labels) => {
    const host = hostOf(labels.get('instance'));
    if (host !== name && shortNameOf(host) === name && matchesAll(own, labels)) names.add(host);
  });
  const [only, ...others] = names;
  return only !== undefined && others.length === 0 && isMachineName(only) ? only : undefined;
}

function compile({ operator, name, value }: Machine['matcher']): Matcher {
  return createMatcher(operator, name, value);
}

/** The address of a node, or the node of an address, if a kubelet or node exporter has both. Otherwise `name`. */
function* aliasOf(name: string, alerts: readonly Pairs[]): Steps<string> {
  const links = new Map<string, Set<string>>();
  const link = (from: string, to: string): unknown =>
    links.set(from, (links.get(from) ?? new Set<string>()).add(to));
  yield* forEachInSteps(alerts, (labels) => {
    if (!labels.has('node') || !NODE_JOB.test(labels.get('job'))) return;
    const [node, host] = [nameIn(labels, 'node'), nameIn(labels, 'instance')];
    if (!isMachineName(node) || !isMachineName(host)) return;
    link(node, host);
    link(host, node);
  });
  // An address that reports on several nodes, such as a proxy's, belongs to none of them.
  const [alias = name, ...others] = links.get(name) ?? [];
  return others.length === 0 && links.get(alias)?.size === 1 ? alias : name;
}

/** Also reads an Erlang node such as `rabbit@db-1`, and a probed URL. */
function nameIn(labels: Pairs, label: string): string {
  const value = labels.get(label);
  return (
    value && hostOf(value.replace(/^(\w+:\/\/|[\w-]+@)/, '').replace(/\/.*/, '')).toLowerCase()
  );
}
