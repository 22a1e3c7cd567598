import { volumeLabels } from '../network/alerts.ts';
import type { Delivery } from '../support/webhook-sink.ts';
import { GROUPS_PER_SECOND } from './churn.ts';
import { request } from './request.ts';

/** A silence is created this long before its group starts, so that it has reached every replica. */
const LEAD_SECONDS = 20;
/** Well within the life of the group, which must still be notified afterwards. */
const DURATION_MS = 60_000;

interface Silence {
  readonly id: string;
  readonly endsAtMs: number;
}

/** Silences some groups for the first part of their lives, and counts the notifications that ignore this. */
export class Silences {
  violations = 0;
  readonly #url: string;
  readonly #byVolume = new Map<string, Silence>();

  constructor(url: string) {
    this.#url = url;
  }

  async silenceUpcomingGroup(second: number): Promise<void> {
    const { volume = '' } = volumeLabels((second + LEAD_SECONDS) * GROUPS_PER_SECOND);
    const text = await request('POST', `${this.#url}/api/v2/silences`, {
      matchers: [{ name: 'volume', value: `${volume}(-副本)?`, isRegex: true, isEqual: true }],
      startsAt: new Date().toISOString(),
      endsAt: new Date(Date.now() + 3_600_000).toISOString(),
      createdBy: 'soak',
      comment: '存储扩容',
    });
    const { silenceID } = JSON.parse(text) as { readonly silenceID: string };
    this.#byVolume.set(volume, { id: silenceID, endsAtMs: Date.now() + DURATION_MS });
  }

  async expireDue(): Promise<void> {
    for (const [volume, { id, endsAtMs }] of this.#byVolume) {
      if (endsAtMs > Date.now()) continue;
      this.#byVolume.delete(volume);
      await request('DELETE', `${this.#url}/api/v2/silence/${id}`);
    }
  }

  received({ payload }: Delivery): void {
    if (this.#byVolume.has(payload.groupLabels['volume'] ?? '')) this.violations++;
  }
}
