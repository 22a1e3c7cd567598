import { beforeEach, describe, expect, it } from '@jest/globals';
import { healthReport } from '../health/health-report.ts';
import {
  type Batch,
  decodeBatch,
  decodeReceipt,
  encodeBatch,
  type EncodedFrame,
  encodeFrame,
  UNKNOWN_SESSION,
} from './batch.ts';
import type { Channel } from './channel.ts';
import { Credentials, MAX_WRONG_PROOFS_PER_SECOND } from './credentials.ts';
import { TestNetwork, type TestReplica } from './testing/test-network.ts';

const PORT = 9094;

interface Replica extends TestReplica {
  readonly name: string;
  readonly channel: Channel;
  readonly received: string[];
  readonly files: { secret: string };
}

interface Settings {
  /** Hosts of `--cluster.peer`. Replicas get the addresses from 10.0.0.1 on, in the order of their first start. */
  readonly peers?: readonly string[];
  readonly secret?: string;
  readonly clusterKey?: string;
  /** Without admission. */
  readonly isOpen?: boolean;
}

let network: TestNetwork;
const advance = (ms: number): Promise<void> => network.clock.advance(ms);

beforeEach(() => {
  network = new TestNetwork('gossip');
});

async function start(name: string, settings: Settings = {}): Promise<Replica> {
  const { peers = [], secret = 'shared', clusterKey, isOpen = false } = settings;
  const files = { secret };
  network.options = {
    peers: peers.map((host) => ({ host, port: PORT })),
    linkKeys: isOpen
      ? undefined
      : network.linkKeys(() => [files.secret, ...(clusterKey === undefined ? [] : [clusterKey])]),
  };
  const replica = network.create(name);
  const received: string[] = [];
  const channel = replica.cluster.link.channel('alerts', {
    onMessage: (data) => received.push(Buffer.from(data).toString()),
    onPeerJoined: (peer) => channel.send(peer, Buffer.from(`state of ${name}`)),
  });
  replica.cluster.start();
  await advance(3000);
  return { ...replica, name, channel, received, files };
}

function expectLinked(...replicas: readonly Replica[]): void {
  for (const { name, cluster, received } of replicas) {
    const others = replicas.map((each) => each.name).filter((each) => each !== name);
    expect(cluster.link.peers).toEqual(others);
    expect(received).toEqual(expect.arrayContaining(others.map((each) => `state of ${each}`)));
  }
}

function warnings({ logger }: Replica): unknown[] {
  return logger.lines
    .filter(({ message }) => message.includes('admitted'))
    .map(({ fields }) => fields);
}

function causes({ cluster }: Replica): Record<string, string> {
  const report = healthReport({
    cluster,
    clock: network.clock,
    differentConfigOf: () => undefined,
  });
  return Object.fromEntries(
    report.members.flatMap(({ name, failure }) => (failure ? [[name, failure.cause]] : [])),
  );
}

function sent(from: string, to: string): Batch[] {
  return network.batches
    .filter((each) => each.from === from && each.to === to)
    .map(({ data }) => decodeBatch(data));
}

/** Returns whether `to` accepts a message that claims to be from the member `from`. */
function accepts(to: Replica, from: string, fields: Partial<Batch<EncodedFrame>> = {}): boolean {
  const data = Buffer.from('forged');
  const message = encodeFrame({
    kind: 'message',
    sequence: 1e6,
    replyTo: 0,
    channel: 'alerts',
    data,
  });
  const batch = encodeBatch({
    from,
    fromSession: 1,
    to: to.name,
    toSession: UNKNOWN_SESSION,
    sentAtMs: 0,
    priority: 'bulk',
    ...fields,
    frames: [...(fields.frames ?? []), message],
  });
  return decodeReceipt(to.cluster.link.receive(batch)).accepted;
}

describe('replicas of one installation', () => {
  const all = ['10.0.0.1', '10.0.0.2'];

  it('link if they list each other, although their files differ', async () => {
    const a = await start('a', { peers: all });
    const b = await start('b', { peers: all, secret: 'edited' });
    expectLinked(a, b);
  });

  it('link if they have the same files and list only the first, which lists nobody', async () => {
    const a = await start('a');
    const b = await start('b', { peers: ['10.0.0.1'] });
    const c = await start('c', { peers: ['10.0.0.1'] });
    expectLinked(a, b, c);
    await advance(30_000);
    expect([a, b, c].flatMap(warnings)).toEqual([]);
  });

  it.each([
    ['stored', ['b']],
    ['of another cluster', []],
    [undefined, []],
  ])(
    'with an edited file and the cluster key %s, link to %j before DNS lists it',
    async (clusterKey, peers) => {
      const a = await start('a', { clusterKey: 'stored' });
      await start('b', {
        peers: ['10.0.0.1'],
        secret: 'edited',
        ...(clusterKey && { clusterKey }),
      });
      expect(a.cluster.link.peers).toEqual(peers);
    },
  );

  it('link through a configured address that no member advertises', async () => {
    network.forwarded.set('192.0.2.1', ['10.0.0.1']);
    const a = await start('a');
    const b = await start('b', { peers: ['192.0.2.1'] });
    expectLinked(a, b);
  });

  it('link through a service that balances between them, although their files differ', async () => {
    network.forwarded.set('192.0.2.1', all);
    const a = await start('a', { peers: ['192.0.2.1'] });
    const b = await start('b', { peers: ['192.0.2.1', '10.0.0.1'], secret: 'edited' });
    await advance(3000);
    expectLinked(a, b);
  });

  it('link within seconds once DNS lists a replica with an edited file', async () => {
    network.dns.set('peers', ['10.0.0.1']);
    const a = await start('a', { peers: ['peers'] });
    const b = await start('b', { peers: ['peers'], secret: 'edited' });
    expect(a.cluster.link.peers).toEqual([]);
    network.dns.set('peers', all);
    await advance(2000);
    expectLinked(a, b);
  });

  it('link with a listed replica that has no admission, also after either restarts', async () => {
    const a = await start('a', { peers: all, isOpen: true });
    const b = await start('b', { peers: all });
    expectLinked(a, b);
    await b.cluster.close();
    const restartedB = await start('b', { peers: all });
    expectLinked(a, restartedB);
    await a.cluster.close();
    expectLinked(await start('a', { peers: all, isOpen: true }), restartedB);
  });

  it('link again after the first restarts unnoticed, although the link is idle', async () => {
    const a = await start('a');
    const b = await start('b', { peers: ['10.0.0.1'] });
    await a.cluster.close();
    const restarted = await start('a');
    await advance(120_000);
    expectLinked(restarted, b);
  });

  it('stay linked when only one has reloaded', async () => {
    const a = await start('a');
    const b = await start('b', { peers: ['10.0.0.1'] });
    a.files.secret = 'edited';
    await advance(60_000);
    a.channel.broadcast(Buffer.from('from a'));
    b.channel.broadcast(Buffer.from('from b'));
    await advance(100);
    expect([a.received.at(-1), b.received.at(-1)]).toEqual(['from b', 'from a']);
  });
});

describe('a member that is not listed and has other files', () => {
  let a: Replica;
  let b: Replica;
  let stranger: Replica;

  beforeEach(async () => {
    a = await start('a', { peers: ['10.0.0.2'] });
    b = await start('b', { peers: ['10.0.0.1'] });
    stranger = await start('stranger', { peers: ['10.0.0.1', '10.0.0.2'], secret: 'other' });
  });

  it('joins, but neither receives nor delivers messages', async () => {
    await advance(60_000);
    expect(a.cluster.status.peers).toHaveLength(3);
    expect([a.received, b.received, stranger.received]).toEqual([
      ['state of b'],
      ['state of a'],
      [],
    ]);
  });

  it('is sent no proof against which it could test guesses', async () => {
    await advance(60_000);
    const batches = [...sent('a', 'stranger'), ...sent('b', 'stranger')];
    expect(batches.map(({ frames }) => frames)).toEqual([[], []]);
  });

  it('is reported after ten seconds on both sides, with the remedy', async () => {
    expect([causes(a), warnings(a)]).toEqual([{}, []]);
    await advance(60_000);
    expect(causes(a)).toEqual({ stranger: 'not-admitted' });
    expect(warnings(a)).toEqual([
      {
        peer: 'stranger',
        addr: '10.0.0.3:9094',
        remedy: expect.stringContaining('--cluster.peer=10.0.0.3:9094'),
      },
    ]);
    expect(causes(stranger)).toEqual({ a: 'not-admitted-by-peer', b: 'not-admitted-by-peer' });
    expect(warnings(stranger)).toContainEqual({
      peer: 'a',
      addr: '10.0.0.1:9094',
      remedy: 'add --cluster.peer=10.0.0.3:9094 to that replica',
    });
  });

  it('stops queuing messages, and is linked once it loads the same files', async () => {
    await advance(60_000);
    expect(stranger.cluster.link.peers).toEqual([]);
    expect(stranger.cluster.link.isIdle).toBe(true);
    stranger.files.secret = 'shared';
    await advance(2000);
    expectLinked(a, b, stranger);
    expect([causes(a), causes(stranger)]).toEqual([{}, {}]);
  });

  it("cannot send under a replica's name, and does not disturb its link by trying", async () => {
    const ownSession = sent('a', 'stranger')[0]?.fromSession ?? NaN;
    for (const toSession of [UNKNOWN_SESSION, ownSession])
      for (const from of ['b', 'stranger']) expect(accepts(a, from, { toSession })).toBe(false);
    await advance(3000);
    expect([a.received, b.received]).toEqual([['state of b'], ['state of a']]);
  });

  it("cannot use a replica's proof", () => {
    const frames = sent('b', 'a')
      .slice(0, 1)
      .flatMap((each) => each.frames.slice(0, 1))
      .map(encodeFrame);
    expect(accepts(a, 'stranger', { frames })).toBe(false);
    expect(accepts(b, 'a', { frames })).toBe(false);
    expect(accepts(a, 'b', { frames })).toBe(true);
  });

  it("is not admitted by taking a replica's name", () => {
    const endpoint = { host: '10.0.0.3', port: PORT };
    const members = a.cluster.directory.current.map(({ member }) => member);
    a.cluster.link.updateMembers(
      members.map((each) => (each.name === 'b' ? { ...each, endpoint } : each)),
    );
    expect(a.cluster.link.peers).toEqual([]);
  });

  it('can test only a limited number of guesses per second', async () => {
    const guess = (secret: string): boolean => {
      const keys = network.linkKeys(() => [secret]);
      const self = { name: 'stranger', endpoint: { host: '10.0.0.3', port: PORT } };
      const to = { name: 'a', endpoint: { host: '10.0.0.1', port: PORT } };
      const frames = new Credentials(self, keys, network.clock).proofFor(to);
      return accepts(a, 'stranger', { frames });
    };
    for (let i = 0; i < MAX_WRONG_PROOFS_PER_SECOND; i++) guess(`guess ${i}`);
    expect(guess('shared')).toBe(false);
    await advance(1000);
    expect(guess('shared')).toBe(true);
  });
});
