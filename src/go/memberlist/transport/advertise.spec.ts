import { describe, expect, it } from '@jest/globals';
import { ManualClock } from '../../../base/testing/manual-clock.ts';
import { type Advertised, chooseAdvertised, isUnspecified } from './advertise.ts';
import { nodeNetwork } from './node-network.ts';

interface Settings {
  readonly advertise?: string;
  readonly allowPublic?: boolean;
  readonly kind?: 'peer' | 'database';
  /** The source address for each target. */
  readonly routes?: Readonly<Record<string, string>>;
  /** The source address for all other hosts. */
  readonly defaultRoute?: string;
}

/** Each of `cidrs` may be followed by a space and its interface. */
function choose(
  host: string,
  cidrs: readonly string[],
  settings: Settings = {},
): Promise<Advertised> {
  const {
    advertise,
    allowPublic = false,
    kind = 'peer',
    routes = {},
    defaultRoute = '',
  } = settings;
  const options = {
    bound: { host, port: 9094 },
    advertise: advertise === undefined ? undefined : { host: advertise, port: 1 },
    allowPublic,
    targets: { kind, hosts: Object.keys(routes).map((each) => ({ host: each, port: 9094 })) },
  };
  return chooseAdvertised(options, {
    addresses: () =>
      cidrs.map((cidr) => {
        const [address = '', prefix, interfaceName = 'eth0'] = cidr.split(/[/ ]/);
        return { interfaceName, address, prefix: Number(prefix) };
      }),
    routesTo: async (hosts) =>
      hosts.map((each) => ({ destination: each.host, source: routes[each.host] ?? defaultRoute })),
  });
}

async function advertised(...args: Parameters<typeof choose>): Promise<string> {
  const { endpoint } = await choose(...args);
  return `${endpoint.host} ${endpoint.port}`;
}

describe('the advertised address', () => {
  it('is the configured one, regardless of the listen address', async () => {
    expect(await advertised('0.0.0.0', ['10.0.0.1/8'], { advertise: '203.0.113.1' })).toBe(
      '203.0.113.1 1',
    );
    expect(await advertised('127.0.0.1', [], { advertise: '::ffff:10.0.0.9' })).toBe('10.0.0.9 1');
  });

  it('is the listen address unless that is a wildcard', async () => {
    expect(await advertised('127.0.0.1', ['10.0.0.1/8'])).toBe('127.0.0.1 9094');
    expect(await advertised('FD00:0::1', ['10.0.0.1/8'])).toBe('fd00::1 9094');
  });

  it.each([
    ['the private one', ['8.8.8.8/24', '192.168.1.2/24', 'fe80::1/64'], '192.168.1.2'],
    ['of several, that of the smaller network', ['10.1.1.1/8', '172.16.0.2/28'], '172.16.0.2'],
    ['IPv4 rather than IPv6', ['fd00::1/64', '10.1.1.1/8'], '10.1.1.1'],
    ['of carriers and benchmarks too', ['100.64.0.5/10'], '100.64.0.5'],
    ['of IPv6, where that is all there is', ['2a00::1/64', 'fd00::1/64'], 'fd00::1'],
  ])('is %s of the machine for a wildcard listen address', async (_name, cidrs, host) => {
    expect(await advertised('::', cidrs)).toBe(`${host} 9094`);
    expect(await advertised('', cidrs)).toBe(`${host} 9094`);
  });

  it('is IPv6 for 0.0.0.0 only if no IPv4 address is allowed', async () => {
    expect(await advertised('0.0.0.0', ['fd00::1/64'])).toBe('fd00::1 9094');
    expect(await advertised('0.0.0.0', ['fd00::1/64', '10.0.0.1/8'])).toBe('10.0.0.1 9094');
    const cidrs = ['fd00::1/64', '8.8.8.8/24'];
    expect(await advertised('0.0.0.0', cidrs)).toBe('fd00::1 9094');
    expect(await advertised('0.0.0.0', cidrs, { allowPublic: true })).toBe('8.8.8.8 9094');
  });

  it('is public only if that is allowed and there is no private one', async () => {
    const cidrs = ['169.254.1.1/16', 'fe80::2/64', '8.8.8.8/24', '2a00::1/64'];
    await expect(advertised('0.0.0.0', cidrs)).rejects.toThrow(
      expect.objectContaining({
        code: 'gossip-advertise',
        message: expect.stringMatching(/allow 8\.8\.8\.8 with/) as unknown,
      }),
    );
    expect(await advertised('0.0.0.0', cidrs, { allowPublic: true })).toBe('8.8.8.8 9094');
    expect(await advertised('0.0.0.0', [...cidrs, '10.0.0.1/8'], { allowPublic: true })).toBe(
      '10.0.0.1 9094',
    );
  });

  it.each([[[]], [['169.254.1.1/16']], [['fe80::2/64', '192.0.2.1/24']]])(
    'is not found if the machine has only %j',
    async (cidrs) => {
      await expect(advertised('::', cidrs, { allowPublic: true })).rejects.toThrow(
        expect.objectContaining({ code: 'gossip-advertise' }),
      );
    },
  );

  it.each([
    ['virbr0', '10.20.0.11'],
    ['docker0', '10.20.0.11'],
    ['br-0123456789ab', '10.20.0.11'],
    ['br0', '192.168.122.1'],
    ['br-lan', '192.168.122.1'],
  ])('without a peer, and with the bridge %s, is %s', async (name, host) => {
    expect(await advertised('', [`192.168.122.1/24 ${name}`, '10.20.0.11/20'])).toBe(
      `${host} 9094`,
    );
  });
});

describe('a host with a VPN, a local bridge and a public address', () => {
  const [lan, vpn, bridge, wan] = ['10.20.0.11', '10.8.0.1', '172.17.0.1', '8.8.8.8'];
  const cidrs = [`${lan}/20`, `${vpn}/24 wg0`, `${bridge}/28 docker0`, `${wan}/24 eth1`];

  it.each<[string, string, Settings]>([
    [lan, 'route to peer 10.20.0.12', { routes: { [vpn]: vpn, '10.20.0.12': lan } }],
    [vpn, 'route to peer 10.8.0.2', { routes: { '10.8.0.2': vpn }, defaultRoute: lan }],
    [lan, 'route to peer 10.20.0.13', { routes: { '172.17.0.2': bridge, '10.20.0.13': lan } }],
    [bridge, 'route to peer 172.17.0.2', { routes: { '172.17.0.2': bridge } }],
    [lan, `route to peer ${lan}`, { routes: { '127.0.1.1': '127.0.0.1', [lan]: lan } }],
    [wan, 'route to peer 8.8.8.9', { routes: { '8.8.8.9': wan }, allowPublic: true }],
    [vpn, 'no usable route to a peer; preferring wg0', { routes: { '8.8.8.9': wan } }],
    [lan, 'no usable route to a peer; preferring eth0', { defaultRoute: lan }],
    [vpn, 'no usable route to a peer; preferring wg0', { defaultRoute: wan, allowPublic: true }],
    [lan, 'route to database 10.20.0.5', { kind: 'database', routes: { '10.20.0.5': lan } }],
    [
      vpn,
      'no usable route to a database; preferring wg0',
      { kind: 'database', routes: { '172.17.0.2': bridge } },
    ],
  ])('advertises %s: %s', async (host, reason, settings) => {
    expect(await choose('0.0.0.0', cidrs, settings)).toEqual({
      endpoint: { host, port: 9094 },
      reason,
    });
  });
});

it.each([
  ['a second network card', ['10.1.0.2/16', '10.2.0.2/24 eth1'], '10.1.0.2', '10.1.0.2'],
  ['a VPN beside eth1', ['10.1.0.2/16 eth1', '10.8.0.1/32 wg0'], '10.1.0.2', '10.1.0.2'],
  ['a full-tunnel VPN', ['10.1.0.2/24', '10.8.0.2/24 tun0'], '10.8.0.2', '10.1.0.2'],
  ['only IPv6', ['fd00::2/64', 'fd7a::1/128 wg0'], 'fd00::2', 'fd00::2'],
  ['a Docker Swarm overlay', ['10.0.0.11/24', '172.18.0.3/16 eth1'], '172.18.0.3', '10.0.0.11'],
])('chooses an address without a peer, on a host with %s', async (_, cidrs, defaultRoute, host) => {
  expect(await advertised('', cidrs, { defaultRoute })).toBe(`${host} 9094`);
});

it('advertises the overlay address in Docker Swarm with an external database', async () => {
  const settings: Settings = { kind: 'database', routes: { '192.168.50.5': '172.18.0.3' } };
  const { endpoint } = await choose('', ['10.0.0.11/24', '172.18.0.3/16 eth1'], settings);
  expect(endpoint.host).toBe('10.0.0.11');
});

it('reads routes from the kernel, and omits loopback from the addresses', async () => {
  const network = nodeNetwork({ addresses: async () => ['127.0.0.1'] }, new ManualClock());
  // Port 0 cannot be connected to.
  const routes = await network.routesTo([0, 9094].map((port) => ({ host: 'peer', port })));
  expect(routes).toEqual([{ destination: '127.0.0.1', source: '127.0.0.1' }]);
  expect(network.addresses().map(({ address }) => address)).not.toContain('127.0.0.1');
});

it.each([
  ['', true],
  ['0.0.0.0', true],
  ['::', true],
  ['0:0::0', true],
  ['10.0.0.0', false],
  ['::1', false],
])('"%s" is a wildcard address: %s', (host, expected) => {
  expect(isUnspecified(host)).toBe(expected);
});
