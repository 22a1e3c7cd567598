import { describe, expect, it } from '@jest/globals';
import { sleep } from '../../base/clock.ts';
import { messageOf } from '../../base/errors.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import type { Answer, NameServices, RecordType } from './name-services.ts';
import { StubResolver } from './stub-resolver.ts';

const [DEAD, FAILING, HEALTHY] = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
const [NOT_RECURSIVE, UDP_ONLY] = ['10.0.0.4', '10.0.0.5'];
const ZONE: Readonly<Record<string, readonly string[]>> = {
  'A hooks.example.org': ['192.0.2.1'],
  'A hooks.monitoring.svc': ['192.0.2.2'],
  'A dual.example.org': ['192.0.2.3'],
  'AAAA dual.example.org': ['2001:db8::3'],
};

/** A machine whose nameservers know `ZONE`, and never answer for names in `slow.example`. */
class Machine implements NameServices {
  readonly clock = new ManualClock();
  readonly resolver = new StubResolver(this, this.clock);
  readonly files = { resolvConf: `nameserver ${HEALTHY}`, hosts: '', nsswitch: '' };
  /** The A queries, as `name@nameserver`. */
  readonly asked: string[] = [];
  readonly types: RecordType[] = [];
  readonly lookedUp: string[] = [];
  hasIpv6 = false;

  constructor(files: Partial<Machine['files']> = {}) {
    Object.assign(this.files, files);
  }

  readFiles = async () => ({ ...this.files });
  hostname = () => 'alerts';
  prefersIpv6 = () => this.hasIpv6;

  async query(
    nameserver: string,
    name: string,
    type: RecordType,
    signal: AbortSignal,
  ): Promise<Answer> {
    this.types.push(type);
    if (type === 'A') this.asked.push(`${name}@${nameserver}`);
    if (nameserver === FAILING) return { failure: 'SERVFAIL' };
    if (nameserver === NOT_RECURSIVE) return { addresses: [], isInconclusive: true };
    const isTooLarge = nameserver === UDP_ONLY && type !== 'CNAME';
    if (nameserver !== DEAD && !isTooLarge && !name.endsWith('slow.example'))
      return { addresses: ZONE[`${type} ${name}`] ?? [] };
    await sleep(this.clock, 3_600_000, signal);
    return { failure: 'ECANCELLED' };
  }

  async lookUp(host: string): Promise<readonly string[]> {
    this.lookedUp.push(host);
    if (host === 'hanging.example.org') await new Promise(() => undefined);
    return host === 'printer.local' || host === 'fallback.example.org' ? ['192.0.2.9'] : [];
  }

  /** The addresses or the error message, and the seconds that the lookup took. */
  async start(host: string, signal = new AbortController().signal): Promise<[unknown, number]> {
    const startMs = this.clock.monotonic();
    const result = await this.resolver.addresses(host, signal).catch(messageOf);
    return [result, (this.clock.monotonic() - startMs) / 1000];
  }

  async resolve(host: string): Promise<[unknown, number]> {
    const result = this.start(host);
    await this.clock.advance(120_000);
    return result;
  }
}

const conf = (...lines: string[]) => ({ resolvConf: lines.join('\n') });
const nameservers = (...addresses: string[]) => addresses.map((each) => `nameserver ${each}`);

describe('the search list', () => {
  it.each([
    ['search monitoring.svc svc', 'hooks', 'hooks.monitoring.svc'],
    ['search a b.', 'x', 'x.a x.b x'],
    ['search a b', 'x.y', 'x.y x.y.a x.y.b'],
    ['search a\noptions ndots:5', 'hooks.example.org', 'hooks.example.org.a hooks.example.org'],
    ['search a\noptions ndots:5', 'x.y.', 'x.y'],
    ['search a\r\ndomain b # search c\r\n; search d', 'x', 'x.b x'],
    ['search .', 'x', 'x'],
    ['search a\noptions ndots:5\noptions ndots:0', 'x', 'x x.a'],
  ])('%j expands %s to %s', async (lines, host, names) => {
    const machine = new Machine(conf(...nameservers(HEALTHY), lines));
    await machine.resolve(host);
    expect(machine.asked.join(' ').replaceAll(`@${HEALTHY}`, '')).toBe(names);
  });

  it('defaults to the domain of this machine, and the nameserver to localhost', async () => {
    const machine = new Machine(conf());
    machine.hostname = () => 'alerts.example.org';
    await machine.resolve('hooks');
    expect(machine.asked).toEqual(['hooks.example.org@127.0.0.1']);
  });
});

describe('a lookup', () => {
  const FOUND = ['192.0.2.1'];
  const failed = (reason: string) => `DNS lookup of hooks.example.org: ${reason}`;

  it.each([
    [nameservers(DEAD, HEALTHY), FOUND, 5],
    [[...nameservers(DEAD, HEALTHY), 'search a b c', 'options ndots:5'], FOUND, 20],
    [[...nameservers(DEAD, HEALTHY), 'options timeout:1'], FOUND, 1],
    [nameservers(FAILING, HEALTHY), FOUND, 0],
    [
      nameservers(DEAD, FAILING),
      failed(`nameserver ${DEAD}: timeout; nameserver ${FAILING}: SERVFAIL`),
      11,
    ],
    [
      [...nameservers(DEAD), 'options attempts:3 timeout:10'],
      failed(`nameserver ${DEAD}: timeout`),
      31,
    ],
  ])('with %j gives %j after %i s', async (lines, result, seconds) => {
    expect(await new Machine(conf(...lines)).resolve('hooks.example.org')).toEqual([
      result,
      seconds,
    ]);
  });

  it('takes the first nameserver at its word that a name does not exist', async () => {
    const machine = new Machine(conf(...nameservers(HEALTHY, DEAD)));
    expect(await machine.resolve('nowhere')).toEqual(['DNS lookup of nowhere: no such host', 0]);
  });

  it('starts at the next nameserver with the option rotate', async () => {
    const machine = new Machine(conf(...nameservers(DEAD, HEALTHY), 'options rotate'));
    expect(await machine.resolve('hooks.example.org')).toEqual([FOUND, 5]);
    expect(await machine.resolve('hooks.example.org')).toEqual([FOUND, 0]);
  });

  it.each([
    [false, '', ['192.0.2.3', '2001:db8::3']],
    [true, '', ['2001:db8::3', '192.0.2.3']],
    [true, 'options no-aaaa', ['192.0.2.3']],
  ])('with a global IPv6 address (%p) and %j gives %j', async (hasIpv6, options, addresses) => {
    const machine = Object.assign(new Machine(conf(...nameservers(HEALTHY), options)), { hasIpv6 });
    expect(await machine.resolve('dual.example.org')).toEqual([addresses, 0]);
  });

  it.each([
    ['', 2],
    ['single-request', 1],
    ['single-request-reopen', 1],
  ])('with the options %j sends %i queries at a time', async (options, count) => {
    const machine = new Machine(conf(...nameservers(DEAD), `options ${options}`));
    void machine.start('hooks.example.org');
    await machine.clock.advance(1000);
    expect(machine.types).toEqual(['A', 'AAAA'].slice(0, count));
  });

  it('is not delayed by slow names', async () => {
    const machine = new Machine();
    for (let i = 0; i < 100; i++) void machine.start(`${i}.slow.example`);
    expect(await machine.resolve('hooks.example.org')).toEqual([FOUND, 0]);
  });

  it('is shared, and continues while one caller waits', async () => {
    const machine = new Machine(conf(...nameservers(DEAD, HEALTHY)));
    const impatient = new AbortController();
    const first = machine.start('hooks.example.org', impatient.signal);
    await machine.clock.advance(3000);
    const second = machine.start('hooks.example.org');
    impatient.abort(new Error('deadline exceeded'));
    await machine.clock.advance(2000);
    expect(await first).toEqual([failed('deadline exceeded'), 3]);
    expect(await second).toEqual([FOUND, 2]);
    expect(machine.asked).toHaveLength(2);
  });

  it('is cancelled when its last caller stops waiting', async () => {
    const machine = new Machine(conf(...nameservers(DEAD, HEALTHY)));
    const stopping = new AbortController();
    void machine.start('hooks.example.org', stopping.signal);
    await machine.clock.advance(1000);
    stopping.abort();
    await machine.clock.advance(0);
    expect(machine.clock.pendingCount).toBe(0);
    expect(machine.asked).toHaveLength(1);
  });
});

describe('the C library', () => {
  it.each([
    ['an empty answer', [NOT_RECURSIVE, HEALTHY], 0],
    ['a timeout of a nameserver that answers a smaller query', [UDP_ONLY], 10],
  ])('resolves a name after %s', async (_name, addresses, seconds) => {
    const machine = new Machine(conf(...nameservers(...addresses)));
    expect(await machine.resolve('fallback.example.org')).toEqual([['192.0.2.9'], seconds]);
  });

  it.each([[[HEALTHY]], [[FAILING]], [[DEAD]], [[DEAD, HEALTHY]], [[UDP_ONLY, DEAD]]])(
    'is not asked after the nameservers %j',
    async (addresses) => {
      const machine = new Machine(conf(...nameservers(...addresses)));
      await machine.resolve('fallback.example.org');
      expect(machine.lookedUp).toEqual([]);
    },
  );

  it('runs one lookup of a name at a time, even if its callers stop waiting', async () => {
    const machine = new Machine(conf(...nameservers(NOT_RECURSIVE)));
    for (let i = 0; i < 3; i++) {
      const deadline = new AbortController();
      const result = machine.start('hanging.example.org', deadline.signal);
      await machine.clock.advance(1000);
      deadline.abort();
      await result;
    }
    expect(machine.lookedUp).toEqual(['hanging.example.org']);
  });
});

describe('the sources of nsswitch.conf', () => {
  const hosts = '10.1.1.1 a Hooks.Example.org. # b\n::1\ta\nnonsense b';

  it.each([
    ['', 'A', ['10.1.1.1', '::1']],
    ['', 'b', 'DNS lookup of b: no such host'],
    ['', '192.0.2.7', ['192.0.2.7']],
    ['hosts: files dns', 'hooks.example.org.', ['10.1.1.1']],
    ['hosts: dns files', 'hooks.example.org', ['192.0.2.1']],
    ['hosts: files', 'dual.example.org', 'DNS lookup of dual.example.org: no such host'],
    [
      'hosts: files [UNAVAIL=return] dns',
      'printer.local',
      'DNS lookup of printer.local: no such host',
    ],
    ['hosts: files mdns4_minimal [NOTFOUND=return] dns', 'printer.local', ['192.0.2.9']],
  ])('%j resolve %s to %j', async (nsswitch, host, result) => {
    expect(await new Machine({ hosts, nsswitch }).resolve(host)).toEqual([result, 0]);
  });

  it('do not involve the C library after a timeout', async () => {
    const machine = new Machine({ nsswitch: 'hosts: files dns myhostname' });
    await machine.resolve('a.slow.example');
    expect(machine.lookedUp).toEqual([]);
  });

  it('are read again after a change', async () => {
    const machine = new Machine();
    await machine.resolve('a');
    machine.files.hosts = hosts;
    expect(await machine.resolve('a')).toEqual([['10.1.1.1', '::1'], 0]);
  });
});
