import { Injectable } from '@nestjs/common';
import { Clock } from '../../base/clock.ts';
import { Calls } from '../../notify/calls/calls.ts';
import { Router } from '../../generation/router.ts';
import type { OnCallGeneration } from '../readers/on-call-generation.ts';

/** A callback can arrive before the call's notification log entries are written. Also batches the records of a peer. */
const DELAY_MS = 500;

/** Acts on the outcomes of calls: evaluates the incidents, and flushes the groups whose call found the line busy. */
@Injectable()
export class CallTriggers {
  readonly #changed = new Set<string>();

  constructor(
    private readonly router: Router<OnCallGeneration>,
    private readonly calls: Calls,
    clock: Clock,
  ) {
    calls.onChange((id) => {
      if (!router.isLoaded) return;
      if (this.#changed.size === 0) clock.after(DELAY_MS, () => this.#apply());
      this.#changed.add(id);
    });
  }

  #apply(): void {
    const busy = new Set([...this.#changed].filter((id) => this.calls.needsRedial(id)));
    this.#changed.clear();
    const { dispatcher, pipeline, escalator } = this.router.generation;
    escalator?.incidents.onCallChange();
    if (busy.size === 0) return;
    dispatcher.flushEarly(({ route, key }) =>
      pipeline.log
        .evidence(route.options.receiver, key)
        .some(({ call }) => call !== undefined && busy.has(call.id)),
    );
  }
}
