// Alerts name a machine by its node or by its address. One silence cannot match either label, so each needs its own.
import { quoteMeta } from '../../base/encoding/go-quote.ts';
import { ANY_DOMAIN } from '../../contract/related-silences.ts';
import type { MachineAddress } from '../../contract/silences.ts';
import { EXPORTED_PREFIX } from '../../labels/reporter-labels.ts';
import type { MatcherRecord } from '../../state/records/records.ts';

const NODE_LABELS = ['node', 'host', 'hostname', 'exported_node'];
const ADDRESS_LABELS = ['instance', 'exported_instance'];
/** Node names and addresses repeat between clusters. */
export const CLUSTER_LABEL = 'cluster';
export const MACHINE_LABELS = [...NODE_LABELS, ...ADDRESS_LABELS];

/** Includes IPv4 addresses. A plain number is a NUMA node or a member ID, which every machine may have. */
const HOST_NAME = /^(?!\d+$)\w[\w.-]{0,252}$/;
const IP_ADDRESS = /^(\d+(\.\d+){3}|[\da-f]{0,4}(:[\da-f]{0,4}){2,7})$/i;
/** Every machine has these addresses. */
const LOOPBACK = /^(localhost(\..*)?|127(\.\d+){3}|0\.0\.0\.0|::1?)$/;
const ANY_PORT = '(:[0-9]+)?';

/** The machine whose alerts a silence selects. */
export interface Machine {
  /** A host name or an IP address, without a port or brackets. */
  readonly name: string;
  readonly matcher: MatcherRecord;
  /** The other matchers of the silence, such as the cluster, which apply to every name. */
  readonly context: readonly MatcherRecord[];
}

/** Undefined unless `matchers`, apart from those on `contextNames`, select all alerts of one node or instance. */
export function machineOf(
  matchers: readonly MatcherRecord[],
  contextNames: readonly string[],
): Machine | undefined {
  const context = matchers.filter(({ name }) => contextNames.includes(name));
  const [matcher, ...others] = matchers.filter((each) => !context.includes(each));
  if (matcher?.operator !== '=' || others.length > 0 || !MACHINE_LABELS.includes(matcher.name))
    return undefined;
  // With a port, a node is one process of a cluster, such as Redis.
  const name = ADDRESS_LABELS.includes(matcher.name) ? hostOf(matcher.value) : matcher.value;
  return isMachineName(name) ? { name, matcher, context } : undefined;
}

/**
 * The further silences of a machine. A name that has no domain also stands for `ownName` or, with `anyDomain`, for all that
 * start with it and a dot.
 */
export function addressesOf(
  { name, matcher, context }: Machine,
  anyDomain: boolean,
  ownName = name,
): readonly MachineAddress[] {
  const addressOf = (kind: MachineAddress['kind'], own: readonly MatcherRecord[]) => {
    const matchers = [...context, ...own];
    const added = [...matchers, { ...matcher, operator: '!=' as const }];
    return { kind, name: kind === 'node' ? name : ownName, matchers, added };
  };
  const ownDomain = ownName === name ? '' : `(${quoteMeta(ownName.slice(name.length))})?`;
  const host = quoteMeta(name) + (anyDomain && lacksDomain(name) ? ANY_DOMAIN : ownDomain);
  // Without brackets, a port would be one more group of another IPv6 address.
  const address = name.includes(':') ? `${host}|\\[${host}\\]${ANY_PORT}` : host + ANY_PORT;
  const shortName = shortNameOf(name);
  const node = shortName === name ? host : `${host}|${shortName}`;
  // An exporter on this machine may report on others, whose alerts must keep notifying.
  const ownNode = (label: string): MatcherRecord => matching(label, `|${node}`);
  const ownInstance = matching(`${EXPORTED_PREFIX}instance`, `|${address}`);
  const byInstance = addressOf(matcher.name === 'instance' ? 'ports' : 'instance', [
    matching('instance', address),
    ...NODE_LABELS.map(ownNode),
    ownInstance,
  ]);
  // There is none for `host`, which is as often a website that other machines serve.
  const byNode = addressOf('node', [
    { name: 'node', operator: '=', value: name },
    ownNode(`${EXPORTED_PREFIX}node`),
    ownInstance,
  ]);
  return matcher.name === 'node' ? [byInstance] : [byNode, byInstance];
}

export function isMachineName(name: string): boolean {
  return (HOST_NAME.test(name) || IP_ADDRESS.test(name)) && !LOOPBACK.test(name);
}

export function lacksDomain(name: string): boolean {
  return !/[.:]/.test(name);
}

/** A host name without its domain. An IP address has none. */
export function shortNameOf(name: string): string {
  return IP_ADDRESS.test(name) ? name : name.replace(/\..*/, '');
}

/** An address without its port and brackets. An IPv6 address without brackets has no port. */
export function hostOf(address: string): string {
  const [, ipv6, host] = /^(?:\[(.*)\]|([^:]*))(?::\d+)?$/.exec(address) ?? [];
  return ipv6 ?? host ?? address;
}

function matching(name: string, value: string): MatcherRecord {
  return { name, operator: '=~', value };
}
