import { Injectable } from '@nestjs/common';
import type { Zones } from '../go/zones/zones.ts';
import { Inhibition } from '../muting/inhibition/inhibition.ts';
import type { GivenInhibitRule } from '../muting/inhibition/schema.ts';
import { Silences } from '../muting/silences/silences.ts';
import type { TimeInterval } from '../muting/time-intervals/schema.ts';
import { TimeMuter } from '../muting/time-intervals/time-muter.ts';
import type { Generation } from './generation.ts';

export interface MutingConfig {
  readonly config: {
    readonly inhibitRules: readonly GivenInhibitRule[];
    readonly timeIntervals: ReadonlyMap<string, readonly TimeInterval[]>;
  };
  readonly library: { readonly zones: Zones };
}

/** Combines inhibition, time intervals and silences for each configuration. */
@Injectable()
export class MuterBuilder {
  constructor(
    private readonly inhibition: Inhibition,
    private readonly silences: Silences,
  ) {}

  build({ config, library }: MutingConfig): Pick<Generation, 'muters' | 'inhibitor'> {
    const { inhibitRules, timeIntervals } = config;
    const inhibitor = this.inhibition.build(inhibitRules);
    const muters = {
      ...(inhibitor !== undefined && { inhibition: inhibitor }),
      ...(timeIntervals.size > 0 && { timeIntervals: new TimeMuter(timeIntervals, library.zones) }),
      silences: this.silences,
    };
    return { muters, inhibitor };
  }
}
