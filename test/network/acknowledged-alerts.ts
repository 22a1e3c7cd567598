import { setTimeout as wait } from 'node:timers/promises';
import { httpRequest, postJson } from '../support/http.ts';

export const ACKNOWLEDGED_RECEIVER = 'nobody';
export const ACKNOWLEDGED_ROUTE = `{ matchers: [alertname=Acknowledged], receiver: ${ACKNOWLEDGED_RECEIVER} }`;

/** Covers the detection of a killed replica on a loaded machine. */
const SHARING_TIMEOUT_MS = 30_000;
const RETRY_MS = 250;

/** Alerts that are posted once to one replica, and acknowledged on another. */
export class AcknowledgedAlerts {
  readonly #ids: string[] = [];

  /** Posts an alert to each replica, and acknowledges it on the next one. */
  async add(urls: readonly string[]): Promise<void> {
    for (const [index, url] of urls.entries()) {
      const id = `acknowledged-${this.#ids.length}.`;
      this.#ids.push(id);
      const endsAt = new Date(Date.now() + 3_600_000);
      await postJson(`${url}/api/v2/alerts`, [
        { labels: { alertname: 'Acknowledged', id }, endsAt },
      ]);
      const next = urls[(index + 1) % urls.length] ?? url;
      const fingerprint = await waitForAlert(next, id);
      if (fingerprint !== undefined)
        await postJson(`${next}/api/ext/v1/acknowledgements`, { alerts: [fingerprint], by: id });
    }
  }

  /** The number of alerts that some replica lacks, or does not show as acknowledged. Prints each case. */
  async countLost(urls: readonly string[]): Promise<number> {
    const lost = new Set<string>();
    for (const url of urls) {
      const { text } = await httpRequest(`${url}/api/ext/v1/acknowledgements`);
      for (const id of this.#ids) {
        const hasAlert = (await fingerprintOf(url, id)) !== undefined;
        if (hasAlert && text.includes(id)) continue;
        lost.add(id);
        console.log(`Lost: ${url} lacks the ${hasAlert ? 'acknowledgement' : 'alert'} ${id}`);
      }
    }
    return lost.size;
  }
}

async function waitForAlert(url: string, id: string): Promise<string | undefined> {
  for (const endMs = Date.now() + SHARING_TIMEOUT_MS; Date.now() < endMs;) {
    const fingerprint = await fingerprintOf(url, id);
    if (fingerprint !== undefined) return fingerprint;
    await wait(RETRY_MS);
  }
  return undefined;
}

async function fingerprintOf(url: string, id: string): Promise<string | undefined> {
  const { text } = await httpRequest(`${url}/api/v2/alerts?filter=id=${id}`);
  return (JSON.parse(text) as { fingerprint: string }[])[0]?.fingerprint;
}
