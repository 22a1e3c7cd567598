import { once } from 'node:events';
import { createServer } from 'node:http';
import { setTimeout as wait } from 'node:timers/promises';
import { ALERT_NAME, volumeLabels } from '../alerts.ts';
import type { Ledger } from '../ledger.ts';

export const EXPORTER_PORT = 9100;

const ALERTS = 120;
/** Longer than `group_interval`, so that no change is superseded before its flush. */
const MIN_PHASE_MS = 45_000;
/** Spreads the changes over `group_interval`. */
const PHASE_SPREAD_S = 30;

/**
 * The value of a series is the number of its episode, or 0 after it. The range bridges failed scrapes, which would
 * resolve every alert: the exporter cannot respond while this process waits for openssl.
 */
export const RULES = `
groups:
  - name: storage
    rules:
      - alert: ${ALERT_NAME}
        expr: last_over_time(volume_full[1m]) > 0
        labels: { severity: critical }
        annotations: { summary: '卷 {{ $labels.volume }} 即将写满', episode: '{{ $value }}' }
`;

/** Every third alert has long and Chinese labels. */
function labelsOf(n: number): Record<string, string> {
  if (n % 3 !== 0) return { volume: `data-${n}` };
  return { ...volumeLabels(n), path: `/结算/${'对账单归档目录/'.repeat(40)}${n}` };
}

/** An exporter whose alerts fire, resolve and fire again at a steady rate. */
export class AlertStream {
  readonly #episodes = new Map<number, number>();
  readonly #exporter = createServer((_, response) => response.end(this.#metrics()));

  async listen(): Promise<void> {
    await once(this.#exporter.listen(EXPORTER_PORT, '127.0.0.1').unref(), 'listening');
  }

  /** Starts episodes for `durationMs`, and resolves when the last one has ended. */
  async run(durationMs: number, ledgers: readonly Ledger[]): Promise<void> {
    const shortestMs = Math.max(MIN_PHASE_MS, durationMs / 6);
    const cycle = async (n: number): Promise<void> => {
      const phaseMs = shortestMs + (n % PHASE_SPREAD_S) * 1000;
      let startMs = (n / ALERTS) * 2 * shortestMs;
      for (let episode = 1; startMs < durationMs; episode++, startMs += 2 * phaseMs) {
        await wait(episode === 1 ? startMs : phaseMs);
        this.#episodes.set(n, episode);
        for (const ledger of ledgers) ledger.sent(labelsOf(n), 'firing', episode);
        await wait(phaseMs);
        this.#episodes.set(n, 0);
        for (const ledger of ledgers) ledger.sent(labelsOf(n), 'resolved', episode);
      }
    };
    await Promise.all(Array.from({ length: ALERTS }, (_, n) => cycle(n)));
  }

  #metrics(): string {
    return Array.from(this.#episodes, ([n, episode]) => {
      const pairs = Object.entries(labelsOf(n)).map(([name, text]) => `${name}="${text}"`);
      return `volume_full{${pairs.join(',')}} ${episode}\n`;
    }).join('');
  }
}
