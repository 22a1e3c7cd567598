import { isIP } from 'node:net';

/** Parses hosts(5) into the addresses of each name. Names are in lowercase, without a final dot. */
export function parseHosts(text: string): ReadonlyMap<string, readonly string[]> {
  const hosts = new Map<string, string[]>();
  for (const line of text.split('\n')) {
    const [address = '', ...names] = line.replace(/#.*/, '').trim().split(/\s+/);
    if (isIP(address) === 0) continue;
    for (const name of names.map(hostsKey)) hosts.set(name, [...(hosts.get(name) ?? []), address]);
  }
  return hosts;
}

export function hostsKey(name: string): string {
  return name.toLowerCase().replace(/\.$/, '');
}

/** The sources of the `hosts` line of nsswitch.conf(5), in order and without their actions. */
export function parseHostSources(text: string): readonly string[] {
  const line = /^\s*hosts\s*:([^#\n]*)/m.exec(text)?.[1] ?? '';
  return line.replace(/\[.*?\]/g, ' ').match(/\S+/g) ?? ['files', 'dns'];
}
