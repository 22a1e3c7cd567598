// Alerts name a machine by its node or by its address. One silence cannot match either label, so each needs its own.
import { quoteMeta } from '../../base/encoding/go-quote.ts';
import { forEachInSteps, type Steps } from '../../base/time-slices.ts';
import type { MachineAddress } from '../../contract/silences.ts';
import { type Matcher, matchesAll } from '../../labels/matchers/matcher.ts';
import type { Pairs } from '../../labels/pairs.ts';
import { EXPORTED_PREFIX } from '../../labels/reporter-labels.ts';
import type { MatcherRecord } from '../../state/records/records.ts';

const NODE_LABELS = ['node', 'host', 'hostname'];
/** The jobs whose `instance` is an address of the node that their alerts name. `node` is the node exporter's usual job. */
const NODE_JOB = /kubelet|cadvisor|node[-_]?exporter|^node$/;
/** Every machine has these addresses. */
const LOOPBACK = /^(localhost|127(\.\d+){3}|0\.0\.0\.0|\[::1?\])$/;

/** The firing alerts with one host in `instance`. */
interface Host {
  /** The node labels that any of them has. */
  readonly nodeLabels: Set<string>;
  /** The nodes that a kubelet or node exporter on this host names. */
  readonly linkedNodes: Set<string>;
}

/**
 * The other addresses in `alerts` of the machine that `matchers` select, or undefined unless they select all alerts of one
 * node or instance. Two addresses belong to one machine if their host names are equal, or if a kubelet or node exporter has
 * both. Matchers on `contextNames`, such as the cluster, apply to every address.
 */
export function* machineAddresses(
  matchers: readonly Matcher[],
  contextNames: readonly string[],
  alerts: readonly Pairs[],
): Steps<readonly MachineAddress[] | undefined> {
  const context = matchers.filter(({ name }) => contextNames.includes(name));
  const [machine, ...others] = matchers.filter((each) => !context.includes(each));
  if (machine?.operator !== '=' || machine.value === '' || others.length > 0) return undefined;
  const label = machine.name.replace(EXPORTED_PREFIX, '');
  if (label !== 'instance' && !NODE_LABELS.includes(label)) return undefined;
  const ownName = label === 'instance' ? hostOf(machine.value) : machine.value;
  if (LOOPBACK.test(ownName)) return [];

  const { hosts, nodes } = yield* indexAlerts(alerts, context);
  const names = namesOfMachine(ownName, hosts);
  const nodeMatchers = names.flatMap((name) =>
    NODE_LABELS.filter((each) => nodes.get(name)?.has(each)).map((each) => equal(each, name)),
  );
  const addressOf = (
    kind: MachineAddress['kind'],
    name: string,
    own: readonly MatcherRecord[],
  ): MachineAddress => {
    const all = [
      ...context.map(({ name, operator, value }) => ({ name, operator, value })),
      ...own,
    ];
    return {
      kind,
      name,
      matchers: all,
      added: [...all, { name: machine.name, operator: '!=', value: machine.value }],
    };
  };
  const byInstance = (host: string): MachineAddress => {
    // An exporter on this machine may report on other nodes, whose alerts must keep notifying.
    const absent = NODE_LABELS.filter(
      (each) =>
        each === 'node' ||
        hosts.get(host)?.nodeLabels.has(each) === true ||
        nodeMatchers.some(({ name }) => name === each),
    );
    const anyPort = {
      name: 'instance',
      operator: '=~',
      value: `${quoteMeta(host)}(:[0-9]+)?`,
    } as const;
    const kind = machine.name === 'instance' && host === ownName ? 'ports' : 'instance';
    return addressOf(kind, host, [anyPort, ...absent.map((each) => equal(each, ''))]);
  };
  return [
    ...nodeMatchers
      .filter(({ name, value }) => name !== machine.name || value !== machine.value)
      .map((each) => addressOf('node', each.value, [each])),
    // A probed URL has no other ports.
    ...names.filter((name) => hosts.has(name) && !name.includes('/')).map(byInstance),
  ];
}

/** `nodes` has the labels that use each node name. */
function* indexAlerts(
  alerts: readonly Pairs[],
  context: readonly Matcher[],
): Steps<{ hosts: ReadonlyMap<string, Host>; nodes: ReadonlyMap<string, ReadonlySet<string>> }> {
  const hosts = new Map<string, Host>();
  const nodes = new Map<string, Set<string>>();
  yield* forEachInSteps(alerts, (labels) => {
    if (!matchesAll(context, labels)) return;
    const nodeLabels = NODE_LABELS.filter((each) => labels.get(each) !== '');
    for (const each of nodeLabels)
      nodes.set(labels.get(each), (nodes.get(labels.get(each)) ?? new Set<string>()).add(each));
    const name = hostOf(labels.get('instance'));
    if (name === '' || LOOPBACK.test(name)) return;
    const host = hosts.get(name) ?? { nodeLabels: new Set(), linkedNodes: new Set() };
    hosts.set(name, host);
    for (const each of nodeLabels) host.nodeLabels.add(each);
    const [nodeLabel] = nodeLabels;
    const job = labels.get('job');
    if (nodeLabel !== undefined && NODE_JOB.test(job) && !job.includes('blackbox'))
      host.linkedNodes.add(labels.get(nodeLabel));
  });
  return { hosts, nodes };
}

/** The node's name and its hosts, sorted. They are the same whichever of them `name` is. */
function namesOfMachine(name: string, hosts: ReadonlyMap<string, Host>): readonly string[] {
  const nodeOf = (host: string): string => {
    const [node = host, ...others] = hosts.get(host)?.linkedNodes ?? [];
    // An address that reports on several nodes, such as a proxy's, belongs to none of them.
    return others.length === 0 ? node : host;
  };
  const node = nodeOf(name);
  return [
    ...new Set([name, node, ...[...hosts.keys()].filter((host) => nodeOf(host) === node)]),
  ].sort();
}

function hostOf(instance: string): string {
  // An IPv6 address without brackets has no port.
  return /^(\[.*\]|[^:]*):\d+$/.exec(instance)?.[1] ?? instance;
}

function equal(name: string, value: string): MatcherRecord {
  return { name, operator: '=', value };
}
