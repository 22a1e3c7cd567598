// Alerts name a machine by its node or by its address. One silence cannot match either label, so the form offers a second.
import type { AlertView } from '../../contract/alert-view.ts';
import type { Matcher } from '../base/matchers.ts';

/** The labels that name a node. `exported_node` is absent, because the `instance` beside it is the exporter's. */
const NODE_LABELS = ['node', 'host', 'hostname'];

/** A silence of all alerts of one node or instance. */
export interface MachineSilence {
  readonly machine: Matcher;
  /** The cluster, and the matchers that the user's grant requires. */
  readonly context: readonly Matcher[];
}

/** A silence of the same machine by its other label. */
export interface SecondSilence {
  readonly kind: 'node' | 'instance';
  /** The node's name, or its addresses. */
  readonly name: string;
  readonly matchers: readonly Matcher[];
  /** Selects the alerts that only this silence mutes. */
  readonly added: readonly Matcher[];
}

type LinkingAlert = Pick<AlertView, 'labels' | 'reporterLabels'>;

/** Undefined unless the matchers select a whole machine. `grantedNames` are the label names in the user's grants. */
export function machineSilenceOf(
  matchers: readonly Matcher[],
  grantedNames: readonly string[],
): MachineSilence | undefined {
  const isContext = ({ name }: Matcher): boolean =>
    name === 'cluster' || grantedNames.includes(name);
  const [machine, ...others] = matchers.filter((each) => !isContext(each));
  if (machine?.operator !== '=' || machine.value === '' || others.length > 0) return undefined;
  if (machine.name !== 'instance' && !NODE_LABELS.includes(machine.name)) return undefined;
  return { machine, context: matchers.filter(isContext) };
}

/** Selects the alerts that may have both of the machine's labels. */
export function linkMatchers({ machine, context }: MachineSilence): readonly Matcher[] {
  return [...context, machine.name === 'instance' ? anyPort([hostOf(machine.value)]) : machine];
}

/** The second silence if the host in `instance` is the node's name, as in kube-prometheus without Helm. */
export function sameNameSilence(first: MachineSilence): SecondSilence {
  const { name, value } = first.machine;
  return name === 'instance' ? byNode(first, 'node', hostOf(value)) : byInstance(first, [value]);
}

/**
 * Finds the machine's other address in the `alerts` of `linkMatchers`. `hasSameName` is whether `sameNameSilence` would mute
 * further alerts.
 */
export function secondSilenceOf(
  first: MachineSilence,
  alerts: readonly LinkingAlert[],
  hasSameName: boolean,
): SecondSilence | undefined {
  const linking = alerts.filter(isScrapedOnNode).map(({ labels }) => labels);
  if (first.machine.name === 'instance') {
    const label = NODE_LABELS.find((name) => linking.some((labels) => labels[name])) ?? 'node';
    const [node, ...others] = new Set(linking.flatMap((labels) => labels[label] || []));
    if (node === undefined) return hasSameName ? sameNameSilence(first) : undefined;
    // An address that reports on several nodes belongs to none of them.
    return others.length === 0 ? byNode(first, label, node) : undefined;
  }
  const hosts = new Set(linking.map((labels) => hostOf(labels['instance'] ?? '')));
  if (hasSameName) hosts.add(first.machine.value);
  hosts.delete('');
  return hosts.size === 0 ? undefined : byInstance(first, [...hosts].sort());
}

/** Whether `instance` is the node's address, and not that of a pod, a probed target or kube-state-metrics. */
function isScrapedOnNode({ labels, reporterLabels = [] }: LinkingAlert): boolean {
  const { job = '', pod } = labels;
  if (/kubelet|cadvisor/.test(job)) return true;
  const isOfPod = pod !== undefined && !/node[-_]exporter/.test(pod);
  return !isOfPod && !job.includes('blackbox') && !reporterLabels.includes('instance');
}

/** Requires an empty node label, so that it cannot mute another node's alerts. */
function byInstance({ machine, context }: MachineSilence, hosts: readonly string[]): SecondSilence {
  const matchers = [...context, anyPort(hosts), { ...machine, value: '' }];
  return { kind: 'instance', name: hosts.join(', '), matchers, added: matchers };
}

function byNode({ machine, context }: MachineSilence, label: string, node: string): SecondSilence {
  const matchers: Matcher[] = [...context, { name: label, operator: '=', value: node }];
  const added: Matcher[] = [...matchers, { ...machine, operator: '!=' }];
  return { kind: 'node', name: node, matchers, added };
}

function hostOf(instance: string): string {
  // An IPv6 address without brackets has no port.
  return /^(\[.*\]|[^:]*):\d+$/.exec(instance)?.[1] ?? instance;
}

function anyPort(hosts: readonly string[]): Matcher {
  const pattern = hosts.map((host) => host.replace(/[\\.+*?()|[\]{}^$]/g, '\\$&')).join('|');
  const value = `${hosts.length > 1 ? `(${pattern})` : pattern}(:[0-9]+)?`;
  return { name: 'instance', operator: '=~', value };
}
