import type { SendResult } from '../../notify/notifier.ts';

/**
 * Applies an integration's corrections only after its service has rejected a request that needed them. Compatible and
 * self-hosted services accept values that the original service rejects, and may route on them.
 */
export class Corrector {
  /** Remembered, because under a rate limit the rejected request could use up every turn. */
  #isStrict = false;

  /** `render` builds the request with or without corrections, as JSON data. */
  async send<Request>(
    render: (isCorrected: boolean) => Request,
    send: (request: Request) => Promise<SendResult>,
  ): Promise<SendResult> {
    if (this.#isStrict) return send(render(true));
    const original = render(false);
    const first = await send(original);
    if (first.kind === 'sent' || first.retry || first.reason !== 'clientError') return first;
    const corrected = render(true);
    if (JSON.stringify(corrected) === JSON.stringify(original)) return first;
    this.#isStrict = true;
    const result = await send(corrected);
    if (result.kind === 'failed') return result;
    const detail = `values are corrected from now on, after a rejection: ${first.message}`;
    return { ...result, warnings: [{ code: 'other', detail }, ...(result.warnings ?? [])] };
  }
}
