import { Injectable } from '@nestjs/common';
import type { Pairs } from '../labels/pairs.ts';
import type { Integration } from '../notify/notifier.ts';
import { Router } from './router.ts';

/** The receivers of the configuration in effect. */
@Injectable()
export class ActiveReceivers {
  constructor(private readonly router: Router) {}

  /** Labels by receiver name, in the order of the configuration. */
  get labels(): ReadonlyMap<string, Pairs> {
    return this.router.generation.receivers;
  }

  /** Keyed by the name of each receiver that a route uses. */
  get integrations(): ReadonlyMap<string, readonly Integration[]> {
    return this.router.generation.integrations;
  }
}
