import { Injectable } from '@nestjs/common';
import { Clock } from '../../base/clock.ts';
import { heapShareBytes } from '../../base/memory/heap-shares.ts';
import { Random } from '../../base/random.ts';
import { createHttpSender, type HttpSenderDeps } from './create-http-sender.ts';
import type { HttpSender } from './http-sender.ts';
import { nodeSenderDeps } from './node-sender-deps.ts';
import type { HttpConfig } from './config/schema.ts';

/** Creates the clients for all outgoing HTTP. */
@Injectable()
export class HttpClients {
  /** Shared with SMTP, Kafka and tracing, which use the same resolver, trust store, proxies and secret files. */
  readonly deps: HttpSenderDeps;

  constructor(clock: Clock, random: Random) {
    this.deps = nodeSenderDeps(clock, random, heapShareBytes('idleConnections'));
  }

  create(config: HttpConfig): HttpSender {
    return createHttpSender(config, this.deps);
  }
}
