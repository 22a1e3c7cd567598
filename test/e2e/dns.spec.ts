import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { dnsmasqProgram } from '../support/dnsmasq.ts';
import { runIsolated } from '../support/namespaces.ts';
import { describeWithProgram } from '../support/prerequisites.ts';
import type { Outcome, Scenario, Step } from './dns-scenario.ts';

jest.setTimeout(90_000);

const DNSMASQ = 'nameserver 127.0.0.53';
const DEAD = 'nameserver 127.0.0.54';
/** A lookup that gets no answer takes 150 seconds. */
const LONG_TIMEOUTS = 'options timeout:30 attempts:5';

async function run(scenario: Scenario): Promise<Outcome> {
  const script = join(import.meta.dirname, 'dns-scenario.ts');
  return (await runIsolated(script, [JSON.stringify(scenario)], 80)) as Outcome;
}

/** A webhook receiver and an email receiver for each host. */
function receiversAt(...hosts: readonly string[]): string[] {
  return hosts.flatMap((host) => [`webhook:${host}`, `email:${host}`]).sort();
}

function numberedHosts(count: number, zone: string): string[] {
  return Array.from({ length: count }, (_, i) => `host-${i}.${zone}`);
}

const record = (host: string, address = '127.0.0.1'): string => `--host-record=${host},${address}`;
const fire = (receivers: readonly string[]): Step => ({ kind: 'fire', receivers });

function deliver(receivers: readonly string[]): Step[] {
  return [fire(receivers), { kind: 'awaitDeliveries', count: receivers.length }];
}

const HOST = 'pending.example.test';
const STORAGE_URL = `--storage.url=postgres://tocsin@${HOST}/tocsin`;
const notifying = (receiver: string): Partial<Scenario> => ({
  receivers: [receiver],
  steps: [fire([receiver])],
});

const tracing = (client: string): Partial<Scenario> => ({
  config: `tracing: { client_type: ${client}, endpoint: '${HOST}:4317', sampling_fraction: 1 }`,
  steps: [fire(['Span'])],
});

/** These wait for a deadline of the startup or shutdown, such as the 20 seconds for notifications in flight. */
const SLOW_SHUTDOWNS: Readonly<Record<string, Partial<Scenario>>> = {
  'a webhook receiver': notifying(`webhook:${HOST}`),
  'an SMTP server': notifying(`email:${HOST}`),
  'an HTTP tracing endpoint': tracing('http'),
  'the database': { flags: [STORAGE_URL], steps: [fire(['Ready'])] },
};

const SHUTDOWNS: Readonly<Record<string, Partial<Scenario>>> = {
  'a cluster peer': {
    flags: ['--cluster.listen-address=127.0.0.1:9094', `--cluster.peer=${HOST}:9094`],
  },
  'a Kafka broker': {
    config: `event_recorder: { kafka_outputs: [{ brokers: ['${HOST}:9092'], topic: alerts }] }`,
    flags: ['--cluster.listen-address=', '--enable-feature=event-recorder'],
    steps: [fire(['Event'])],
  },
  'a gRPC tracing endpoint': tracing('grpc'),
  ...SLOW_SHUTDOWNS,
};

function terminateDuringLookup({ steps = [], ...scenario }: Partial<Scenario>): Promise<Outcome> {
  return run({
    resolvConf: `${DEAD}\n${LONG_TIMEOUTS}`,
    ...scenario,
    steps: [...steps, { kind: 'awaitQuery', label: 'pending' }, { kind: 'terminate' }],
  });
}

describeWithProgram('name resolution', 'dnsmasq, as root', dnsmasqProgram(), () => {
  const started = new Map<string, Promise<Outcome>>();

  // Started here, so that their waits overlap with the other tests.
  beforeAll(() => {
    for (const [name, scenario] of Object.entries(SLOW_SHUTDOWNS))
      started.set(name, terminateDuringLookup(scenario));
    // Each test reports its own rejection.
    void Promise.allSettled(started.values());
  });

  afterAll(async () => {
    await Promise.allSettled(started.values());
  });

  it('applies the search list, and prefers the hosts file to DNS', async () => {
    const receivers = receiversAt('short', 'pager.monitoring', 'pinned.example.test');
    const { delivered } = await run({
      resolvConf: `${DNSMASQ}\nsearch empty.test svc.test\noptions ndots:5`,
      hosts: '127.0.0.1 pinned.example.test',
      dnsmasq: [
        record('short.svc.test'),
        record('pager.monitoring.svc.test'),
        // Nothing listens on this address.
        record('pinned.example.test', '127.0.0.2'),
      ],
      receivers,
      steps: deliver(receivers),
    });
    expect(delivered).toEqual(receivers);
  });

  it('resolves a CNAME, and an answer that is too large for UDP', async () => {
    const receivers = receiversAt('alias.example.test', 'large.example.test');
    const { delivered, dnsmasqLog } = await run({
      resolvConf: DNSMASQ,
      dnsmasq: [
        '--cname=alias.example.test,target.example.test',
        record('target.example.test'),
        // 16 bytes per record. Only the first address accepts connections.
        '--edns-packet-max=1232',
        ...Array.from({ length: 120 }, (_, i) => record('large.example.test', `127.0.0.${i + 1}`)),
      ],
      receivers,
      steps: deliver(receivers),
    });
    expect(delivered).toEqual(receivers);
    // dnsmasq forks for each TCP connection, and logs the process ID.
    expect(new Set(dnsmasqLog.match(/\[\d+\]: query\[A\] large/g)).size).toBeGreaterThan(1);
  });

  it('resolves a name if the first nameserver does not recurse', async () => {
    const receivers = receiversAt('hook.example.test');
    const { delivered } = await run({
      resolvConf: `nameserver 127.0.0.55\n${DNSMASQ}`,
      dnsmasq: [record('hook.example.test')],
      receivers,
      steps: deliver(receivers),
    });
    expect(delivered).toEqual(receivers);
  });

  it('delivers to 20 webhook and 20 email receivers while the first nameserver is down', async () => {
    const hosts = numberedHosts(20, 'example.test');
    const receivers = receiversAt(...hosts);
    const { delivered, deadQueries } = await run({
      resolvConf: `${DEAD}\n${DNSMASQ}\noptions timeout:1`,
      dnsmasq: hosts.map((host) => record(host)),
      receivers,
      steps: deliver(receivers),
    });
    expect(delivered).toEqual(receivers);
    expect(deadQueries).toBeGreaterThan(0);
  });

  it('delivers to a healthy name while lookups in another zone get no answer', async () => {
    const stalled = receiversAt(...numberedHosts(10, 'stalled.test'));
    const healthy = receiversAt('healthy.example.test');
    const { delivered } = await run({
      resolvConf: `${DNSMASQ}\n${LONG_TIMEOUTS}`,
      dnsmasq: [record('healthy.example.test'), '--server=/stalled.test/127.0.0.54'],
      receivers: [...stalled, ...healthy],
      steps: [fire(stalled), { kind: 'awaitQuery', label: 'stalled' }, ...deliver(healthy)],
    });
    expect(delivered).toEqual(healthy);
  });

  it('logs DNS as the cause when a name does not exist or its lookup times out', async () => {
    const receivers = receiversAt('missing.example.test', 'hook.stalled.test');
    const { log } = await run({
      resolvConf: `${DNSMASQ}\nsearch .\noptions timeout:1 attempts:1`,
      dnsmasq: ['--server=/stalled.test/127.0.0.54'],
      receivers,
      steps: [fire(receivers), ...receivers.map((text): Step => ({ kind: 'awaitLog', text }))],
    });
    for (const receiver of receivers)
      expect(log.split('\n').find((line) => line.includes(receiver))).toContain(
        receiver.includes('missing')
          ? 'DNS lookup of missing.example.test: no such host'
          : 'DNS lookup of hook.stalled.test: nameserver 127.0.0.53: timeout',
      );
  });

  it('stops on SIGTERM while startup waits for the lookup of the database', async () => {
    const { exit } = await terminateDuringLookup({ flags: [STORAGE_URL] });
    // Before the signal handlers are installed, the default action ends the process.
    expect([0, 'SIGTERM']).toContain(exit.code ?? exit.signal);
  });

  it.each(Object.entries(SHUTDOWNS))(
    'stops on SIGTERM during the lookup of %s',
    async (name, scenario) => {
      const { exit } = await (started.get(name) ?? terminateDuringLookup(scenario));
      // The history events that wait for the database are lost.
      expect(exit).toEqual({ code: name === 'the database' ? 1 : 0, signal: null });
    },
  );
});
