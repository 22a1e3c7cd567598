import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { userInfo } from 'node:os';
import { eventually } from './eventually.ts';
import { assertIsolated } from './namespaces.ts';
import { ChildProgram } from './process.ts';
import { findOnPath } from './servers.ts';

/** The path of `dnsmasq`; undefined if it is not installed or the tests do not run as root. */
export function dnsmasqProgram(): string | undefined {
  return userInfo().uid === 0 ? findOnPath(['dnsmasq', '../sbin/dnsmasq']) : undefined;
}

/**
 * Starts dnsmasq on port 53 of a loopback address, as the authority for `.test`. It logs every query. Only for
 * scripts under `runIsolated`, because resolv.conf cannot name another port.
 */
export async function startDnsmasq(
  address: string,
  options: readonly string[],
): Promise<ChildProgram> {
  assertIsolated();
  const program = new ChildProgram({
    name: 'dnsmasq',
    command: dnsmasqProgram() ?? 'dnsmasq',
    args: [
      ...['--keep-in-foreground', '--user=root', '--pid-file=', '--conf-file=/dev/null'],
      ...['--no-resolv', '--no-hosts', '--local=/test/', '--log-queries', '--log-facility=-'],
      ...['--bind-interfaces', `--listen-address=${address}`, ...options],
    ],
  });
  await eventually(() => {
    if (!program.running) throw new Error(`dnsmasq did not start: ${program.output}`);
    return program.output.includes('started, version');
  }, 'dnsmasq starts');
  return program;
}

export interface DeadNameserver {
  /** How many queries have arrived whose name contains `label`. */
  queries(label?: string): number;
}

/** Discards queries until the process exits. A closed port would be detected immediately, without a timeout. */
export async function startDeadNameserver(address: string): Promise<DeadNameserver> {
  assertIsolated();
  const packets: Buffer[] = [];
  const socket = createSocket('udp4', (packet) => packets.push(packet)).unref();
  await once(socket.bind(53, address), 'listening');
  return { queries: (label = '') => packets.filter((packet) => packet.includes(label)).length };
}

/** Sends empty answers without the flag for recursion, until the process exits. */
export async function startNonRecursiveNameserver(address: string): Promise<void> {
  assertIsolated();
  const socket = createSocket('udp4', (packet, from) => {
    // The QR bit turns the query into its response.
    packet.writeUInt8(packet.readUInt8(2) | 0x80, 2);
    socket.send(packet, from.port, from.address);
  }).unref();
  await once(socket.bind(53, address), 'listening');
}
