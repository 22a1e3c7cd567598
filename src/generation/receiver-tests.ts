import { hash } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import * as z from 'zod/mini';
import { Clock, sleep } from '../base/clock.ts';
import { Logger } from '../base/logger.ts';
import { ClusterConnection } from '../cluster/cluster-connection.ts';
import { PeerQuery } from '../cluster/link/peer-query.ts';
import { type ReceiverTestResponse, receiverTestResponseSchema } from '../contract/receivers.ts';
import { type Integration, parseIntegrationName } from '../notify/notifier.ts';
import { ReceiverTester, type TestSelection } from '../receivers/receiver-test.ts';
import type { NamedStep } from './generation.ts';

const MAX_REMEMBERED_IDS = 100;
const POLL_MS = 250;

type TestState = ReceiverTestResponse | 'running' | 'unknown';

export interface TestOutcome {
  readonly report: ReceiverTestResponse;
  /** An earlier request with the same ID has sent the notification. */
  readonly isRepeat: boolean;
}

/** Sends one test per request ID in the cluster, and remembers which integrations passed. Both are kept only in memory. */
@Injectable()
export class ReceiverTests {
  /** By request, oldest first. */
  readonly #states = new Map<string, TestState>();
  /** By `targetKey`. */
  readonly #successesMs = new Map<string, number>();
  readonly #query: PeerQuery<string, TestState> | undefined;

  constructor(
    private readonly tester: ReceiverTester,
    connection: ClusterConnection,
    private readonly clock: Clock,
    logger: Logger,
  ) {
    const link = connection.cluster?.link;
    this.#query =
      link &&
      new PeerQuery<string, TestState>({
        link,
        name: 'receiver-test',
        querySchema: z.string(),
        resultSchema: z.union([z.enum(['running', 'unknown']), receiverTestResponseSchema]),
        run: async (key) => this.#states.get(key) ?? 'unknown',
        clock,
        logger,
      });
  }

  /** @throws see `ReceiverTester.test` */
  async run(name: string, selection: TestSelection, id: string | undefined): Promise<TestOutcome> {
    if (id === undefined) return { report: await this.#send(name, selection), isRepeat: false };
    const { method, integration, isPerson } = selection;
    const key = hash('sha256', JSON.stringify([id, name, method, integration, isPerson]));
    // A running test ends at its timeout, and a peer that does not respond counts as unaware of it.
    for (;;) {
      const { results = [] } = (await this.#query?.run(key)) ?? {};
      const states = [this.#states.get(key), ...results.map(({ result }) => result)];
      const report = states.find((state) => typeof state === 'object');
      if (report !== undefined) return { report, isRepeat: true };
      if (!states.includes('running')) break;
      await sleep(this.clock, POLL_MS, new AbortController().signal);
    }
    this.#states.set(key, 'running');
    try {
      const report = await this.#send(name, selection);
      this.#states.set(key, report);
      for (const old of [...this.#states.keys()].slice(0, -MAX_REMEMBERED_IDS))
        this.#states.delete(old);
      return { report, isRepeat: false };
    } catch (error) {
      this.#states.delete(key);
      throw error;
    }
  }

  /** Undefined unless this replica's last test of the integration succeeded. */
  succeededAtMs({ receiver, name, index }: Integration, step?: NamedStep): number | undefined {
    const { person, type } = parseIntegrationName(name);
    const target =
      person !== undefined && step?.method !== undefined
        ? { person, method: step.method }
        : { person, receiver: step?.via ?? step?.team ?? receiver };
    return this.#successesMs.get(targetKey(target, type, index));
  }

  async #send(name: string, selection: TestSelection): Promise<ReceiverTestResponse> {
    const report = await this.tester.test(name, selection);
    const { person } = parseIntegrationName(selection.integration ?? '');
    for (const { method, kind, index, status, callId } of report.integrations) {
      const target = method === undefined ? { receiver: name, person } : { person: name, method };
      const key = targetKey(target, kind, index);
      // A call that the provider has accepted may still fail.
      if (status === 'sent' && callId === undefined) this.#successesMs.set(key, this.clock.now());
      else this.#successesMs.delete(key);
    }
    return report;
  }
}

/** Tests build their own integrations for people, so only the names connect them with those that routes use. */
function targetKey(
  {
    receiver,
    person,
    method,
  }: Partial<Record<'receiver' | 'person' | 'method', string | undefined>>,
  type: string,
  index: number,
): string {
  return JSON.stringify([receiver, person, method, type, index]);
}
