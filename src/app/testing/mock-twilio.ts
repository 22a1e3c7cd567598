import type { Clock } from '../../base/clock.ts';
import { contentOf, type HttpSender } from '../../go/http-client/http-sender.ts';
import { MockCall, type PostForm } from '../../receivers/calls/testing/mock-call.ts';

/** How long the carrier takes to report a call that does not ring. */
const REJECTION_MS = 2000;
/** Twilio's default `Timeout`. */
const RING_TIMEOUT_MS = 60_000;

export type Behavior =
  'acknowledge' | 'hang up' | 'voicemail' | 'no-answer' | 'busy' | 'failed' | 'invalid number';

export interface PlacedCall {
  readonly to: string;
  readonly atMs: number;
  readonly speech: string;
  readonly twiml: MockCall;
  readonly statusUrl: string | undefined;
  status: string;
  /** The reply to the key press. */
  reply?: string;
}

/** Twilio's Calls API, and phones without call waiting. */
export class MockTwilio implements HttpSender {
  readonly calls: PlacedCall[] = [];
  /** By phone number. The default is `acknowledge`. */
  readonly behaviors = new Map<string, Behavior>();
  ringMs = 22_000;
  listenMs = 12_000;
  losesCallbacks = false;
  readonly #inUse = new Set<string>();
  readonly #clock: Pick<Clock, 'now' | 'after'>;
  readonly #post: PostForm;

  constructor(clock: Pick<Clock, 'now' | 'after'>, post: PostForm) {
    this.#clock = clock;
    this.#post = post;
  }

  send: HttpSender['send'] = ({ body }) => {
    const form = new URLSearchParams(contentOf(body).bytes.toString());
    const to = form.get('To') ?? '';
    const behavior = this.behaviors.get(to) ?? 'acknowledge';
    if (behavior === 'invalid number')
      return Promise.resolve({ status: 400, headers: {}, body: '{"code":21211}' });
    const twiml = new MockCall(form.get('Twiml') ?? '');
    const statusUrl = form.get('StatusCallback') ?? undefined;
    const call = {
      to,
      atMs: this.#clock.now(),
      speech: twiml.heard,
      twiml,
      statusUrl,
      status: 'queued',
    };
    this.calls.push(call);
    void this.#run(call, behavior);
    return Promise.resolve({ status: 201, headers: {}, body: '{"status":"queued"}' });
  };

  redact = (text: string): string => text;
  close = (): Promise<void> => Promise.resolve();

  async #run(call: PlacedCall, behavior: Behavior): Promise<void> {
    const { twiml } = call;
    if (behavior === 'failed' || behavior === 'busy' || this.#inUse.has(call.to)) {
      await this.#sleep(REJECTION_MS);
      call.status = behavior === 'failed' ? behavior : 'busy';
    } else {
      this.#inUse.add(call.to);
      await this.#sleep(behavior === 'no-answer' ? RING_TIMEOUT_MS : this.ringMs + this.listenMs);
      if (behavior === 'acknowledge' && twiml.action !== undefined)
        call.reply = await twiml.press('1', this.#post);
      await this.#sleep(REJECTION_MS);
      this.#inUse.delete(call.to);
      call.status = behavior === 'no-answer' ? behavior : 'completed';
    }
    const machine = behavior === 'voicemail' ? '&AnsweredBy=machine_start' : '';
    if (call.statusUrl !== undefined && !this.losesCallbacks)
      await this.#post(call.statusUrl, `CallSid=CA0&CallStatus=${call.status}${machine}`);
  }

  #sleep(delayMs: number): Promise<void> {
    return new Promise((resolve) => this.#clock.after(delayMs, resolve));
  }
}
