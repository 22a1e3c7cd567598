import { Injectable } from '@nestjs/common';
import { Counter, Gauge, Registry } from '@prometheus-io/client';
import type { ButtonService } from '../../../contract/buttons.ts';
import type { PressOutcome } from './replies.ts';

/** A service has series only while it is configured. */
@Injectable()
export class ButtonsMetrics {
  readonly #connected: Gauge<'service'>;
  readonly #failures: Counter<'service'>;
  readonly #presses: Counter<'service' | 'outcome'>;

  constructor(registry: Registry) {
    const registers = [registry];
    this.#connected = new Gauge({
      name: 'tocsin_button_connected',
      help: 'Whether this replica is connected to receive the presses of Acknowledge buttons. Only some replicas connect.',
      labelNames: ['service'],
      registers,
    });
    this.#failures = new Counter({
      name: 'tocsin_button_connection_failures_total',
      help: 'Number of failed or lost connections for the presses of Acknowledge buttons.',
      labelNames: ['service'],
      registers,
    });
    this.#presses = new Counter({
      name: 'tocsin_button_presses_total',
      help: 'Number of presses of Acknowledge buttons that this replica received, by outcome.',
      labelNames: ['service', 'outcome'],
      registers,
    });
  }

  /** Undefined removes the series. */
  setConnected(service: ButtonService, isConnected: boolean | undefined): void {
    if (isConnected === undefined) {
      this.#connected.remove({ service });
      return;
    }
    this.#connected.set({ service }, Number(isConnected));
    this.#failures.inc({ service }, 0);
  }

  connectionFailed(service: ButtonService): void {
    this.#failures.inc({ service });
  }

  pressed(service: ButtonService, outcome: PressOutcome | 'dropped'): void {
    this.#presses.inc({ service, outcome });
  }
}
