import { Injectable } from '@nestjs/common';
import { AlertStore } from '../../../alerts/alert-store.ts';
import type { Alert } from '../../../alerts/alert.ts';
import { isResolvedAt } from '../../../alerts/alert.ts';
import { Clock } from '../../../base/clock.ts';

/** Counts the changes to alerts that the web UI displays. Resending an unchanged alert does not count. */
@Injectable()
export class AlertChanges {
  #version = 0;

  constructor(
    store: AlertStore,
    private readonly clock: Clock,
  ) {
    store.subscribe('changes', (alerts, replaced) => this.#put(alerts, replaced));
  }

  get version(): number {
    return this.#version;
  }

  #put(alerts: readonly Alert[], replaced: readonly (Alert | undefined)[]): void {
    const nowMs = this.clock.now();
    for (let i = 0; i < alerts.length; i++) {
      const alert = alerts[i];
      if (alert === undefined || !differs(alert, replaced[i], nowMs)) continue;
      this.#version++;
      return;
    }
  }
}

function differs(alert: Alert, previous: Alert | undefined, nowMs: number): boolean {
  return (
    previous === undefined ||
    alert.startsAtMs !== previous.startsAtMs ||
    alert.annotations !== previous.annotations ||
    alert.generatorUrl !== previous.generatorUrl ||
    alert.recoveredAtMs !== previous.recoveredAtMs ||
    isResolvedAt(alert, nowMs) !== isResolvedAt(previous, nowMs)
  );
}
