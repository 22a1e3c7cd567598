import type { Clock } from '../../base/clock.ts';
import type { Answer, NameServices, RecordType } from './name-services.ts';
import { namesToQuery, type ResolvConf } from './resolv-conf.ts';

const PROBE_TIMEOUT_MS = 1000;

/** The DNS queries of one lookup: each name of the search list, at each nameserver, until one has addresses. */
export class DnsSearch {
  /** Why names got no answer from any nameserver. */
  readonly failures = new Set<string>();
  /** Whether the C library may find addresses in the same responses. */
  isInconclusive = false;
  /** The names that got no answer, each with the nameservers that timed out. */
  readonly #timeouts = new Map<string, ReadonlySet<string>>();
  readonly #conf: ResolvConf;
  readonly #services: NameServices;
  readonly #clock: Clock;
  readonly #signal: AbortSignal;

  constructor(conf: ResolvConf, services: NameServices, clock: Clock, signal: AbortSignal) {
    this.#conf = conf;
    this.#services = services;
    this.#clock = clock;
    this.#signal = signal;
  }

  /** Empty if there are none. Rejects only when the signal aborts. */
  async addresses(host: string): Promise<readonly string[]> {
    for (const name of namesToQuery(host, this.#conf)) {
      const first = this.#records(name, 'A');
      if (this.#conf.isSequential) await first;
      const [ipv4, ipv6] = await Promise.all([
        first,
        this.#conf.queriesIpv6 ? this.#records(name, 'AAAA') : [],
      ]);
      if (ipv6.length > 0 && this.#services.prefersIpv6()) return [...ipv6, ...ipv4];
      if (ipv4.length + ipv6.length > 0) return [...ipv4, ...ipv6];
    }
    return [];
  }

  /**
   * Whether a nameserver that timed out also ignores a query with a short answer. If not, the answer may have exceeded
   * 512 bytes, which Node's client receives only over TCP, because it sends no EDNS0.
   */
  async hasSilentNameserver(): Promise<boolean> {
    const probes = [...this.#timeouts].flatMap(([name, nameservers]) =>
      [...nameservers].map((each) => this.#query(each, name, 'CNAME', PROBE_TIMEOUT_MS)),
    );
    return (await Promise.all(probes)).some(
      (answer) => answer === undefined || 'failure' in answer,
    );
  }

  /** Asks one nameserver after the other, because a later one may not know the private zones of an earlier one. */
  async #records(name: string, type: RecordType): Promise<readonly string[]> {
    const { nameservers, attempts, timeoutMs } = this.#conf;
    const reasons: string[] = [];
    const timedOut = new Set<string>();
    for (const nameserver of Array.from({ length: attempts }, () => nameservers).flat()) {
      const answer = await this.#query(nameserver, name, type, timeoutMs);
      if (answer === undefined) timedOut.add(nameserver);
      this.isInconclusive ||= answer?.isInconclusive === true;
      if (answer !== undefined && 'addresses' in answer) return answer.addresses;
      reasons.push(`nameserver ${nameserver}: ${answer?.failure ?? 'timeout'}`);
    }
    for (const reason of reasons) this.failures.add(reason);
    if (timedOut.size > 0) this.#timeouts.set(name, timedOut);
    this.isInconclusive ||= timedOut.size > 0;
    return [];
  }

  /** Undefined after a timeout. */
  async #query(
    nameserver: string,
    name: string,
    type: RecordType,
    timeoutMs: number,
  ): Promise<Answer | undefined> {
    this.#signal.throwIfAborted();
    const deadline = new AbortController();
    const timer = this.#clock.after(timeoutMs, () => deadline.abort());
    const signal = AbortSignal.any([this.#signal, deadline.signal]);
    const answer = await this.#services.query(nameserver, name, type, signal);
    timer.cancel();
    return deadline.signal.aborted && 'failure' in answer ? undefined : answer;
  }
}
