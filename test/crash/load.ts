import { setTimeout as wait } from 'node:timers/promises';
import { httpRequest, postJson } from '../support/http.ts';
import type { HttpResponse } from '../support/http.ts';
import type { AlertState, Model } from './model.ts';

const GROUPS = 6;
const INSTANCES = 5;
/** The sender of alerts that are never resent. */
const CALM_SENDER = 2;
/** Number of these alerts that fire before the oldest is resolved. */
const CALM_ALERTS = 40;
/** Longer than a whole run, so that nothing expires. */
const FAR_MS = 6 * 3600 * 1000;

/** Posts random alerts, silences and updates until it is stopped or the server dies. */
export class Load {
  readonly #url: string;
  readonly #model: Model;
  readonly #random: () => number;
  #ended = false;

  constructor(url: string, model: Model, random: () => number) {
    this.#url = url;
    this.#model = model;
    this.#random = random;
  }

  /** Runs several senders concurrently and resolves when all have finished. */
  async run(): Promise<void> {
    await Promise.all([
      this.#alerts(0),
      this.#alerts(1),
      this.#calmAlerts(),
      this.#silences(0),
      this.#silences(1),
    ]);
  }

  end(): void {
    this.#ended = true;
  }

  /** Each sender has its own alerts, so the updates of an alert are ordered. */
  async #alerts(sender: number): Promise<void> {
    while (!this.#ended) {
      const batch = new Map<string, AlertState>();
      for (let i = 0; i < 1 + this.#random() * 4; i++) {
        const name = `s${sender} g${this.#pick(GROUPS)} i${this.#pick(INSTANCES)}`;
        batch.set(name, this.#random() < 0.65 ? 'firing' : 'resolved');
      }
      const now = Date.now();
      const body = Array.from(batch, ([name, state]) => {
        const [, group = '', instance = ''] = name.split(' ');
        const speed = sender === 0 ? 'fast' : 'slow';
        const labels = { alertname: group, instance, sender: String(sender), speed };
        this.#model.alertAsked(name, labels, state);
        return alert(labels, state, now);
      });
      const response = await this.#say(postJson(`${this.#url}/api/v2/alerts`, body));
      if (response?.status === 200)
        for (const name of batch.keys()) this.#model.alertAnswered(name, Date.now());
      await wait(this.#random() * 30);
    }
  }

  /**
   * Alerts that are posted once as firing and, several restarts later, once as resolved. Without resends, they notify
   * only if they are restored to their group, and on time only if its timer is restored too.
   */
  async #calmAlerts(): Promise<void> {
    for (let serial = 0; !this.#ended; serial++) {
      const known = this.#model.calmFiring();
      const [oldest] = known;
      const [name, labels, state] =
        oldest === undefined || known.length < CALM_ALERTS || this.#random() < 0.5
          ? this.#newCalmAlert(serial)
          : ([...oldest, 'resolved'] as const);
      this.#model.alertAsked(name, labels, state);
      const body = [alert(labels, state, Date.now())];
      const response = await this.#say(postJson(`${this.#url}/api/v2/alerts`, body));
      if (response?.status === 200) this.#model.alertAnswered(name, Date.now());
      await wait(this.#random() * 200);
    }
  }

  #newCalmAlert(serial: number): readonly [string, Readonly<Record<string, string>>, AlertState] {
    const group = `g${this.#pick(GROUPS)}`;
    const instance = `i${this.#model.life}-${serial}`;
    const sender = String(CALM_SENDER);
    const labels = { alertname: group, instance, sender, speed: 'slow', calm: 'yes' };
    return [`s${sender} ${group} ${instance}`, labels, 'firing'];
  }

  async #silences(sender: number): Promise<void> {
    const own: string[] = [];
    for (let serial = 0; !this.#ended; serial++) {
      const choice = this.#random();
      const id = own[this.#pick(own.length)];
      if (id === undefined || choice < 0.5) {
        const created = await this.#createSilence(`${sender} ${serial} ${Date.now()}`);
        if (created !== undefined) own.push(created);
      } else if (choice < 0.75) await this.#updateSilence(id, `updated ${Date.now()} ${serial}`);
      else {
        own.splice(own.indexOf(id), 1);
        await this.#expireSilence(id);
      }
      await wait(this.#random() * 20);
    }
  }

  /** Creates a silence and fires a matching alert, which must never notify. */
  async #createSilence(victim: string): Promise<string | undefined> {
    const response = await this.#say(this.#postSilence(undefined, victim, 'created'));
    if (response?.status !== 200) return undefined;
    const { silenceID: id } = JSON.parse(response.text) as { silenceID: string };
    this.#model.silences.set(id, {
      createdAtMs: Date.now(),
      comment: 'created',
      expiry: 'none',
      doubtfulComment: undefined,
    });
    this.#model.done.push(`silence created ${id}`);
    const labels = { alertname: `g${this.#pick(GROUPS)}`, victim, id };
    await this.#say(postJson(`${this.#url}/api/v2/alerts`, [alert(labels, 'firing', Date.now())]));
    return id;
  }

  async #updateSilence(id: string, comment: string): Promise<void> {
    const known = this.#model.silences.get(id);
    const found = await this.#say(httpRequest(`${this.#url}/api/v2/silence/${id}`));
    if (known === undefined || found?.status !== 200) return;
    const silence = JSON.parse(found.text) as Record<string, unknown>;
    known.doubtfulComment = comment;
    const response = await this.#say(
      postJson(`${this.#url}/api/v2/silences`, { ...silence, comment }),
    );
    if (response?.status !== 200) return;
    const { silenceID } = JSON.parse(response.text) as { silenceID: string };
    if (silenceID !== id) throw new Error(`an update in place changed the id: ${response.text}`);
    known.comment = comment;
    known.doubtfulComment = undefined;
    this.#model.done.push(`silence changed ${id}`);
  }

  async #expireSilence(id: string): Promise<void> {
    const known = this.#model.silences.get(id);
    if (known === undefined) return;
    known.expiry = 'asked';
    const response = await this.#say(
      httpRequest(`${this.#url}/api/v2/silence/${id}`, { method: 'DELETE' }),
    );
    if (response?.status !== 200) return;
    known.expiry = 'answered';
    this.#model.done.push(`silence expired ${id}`);
  }

  #postSilence(id: string | undefined, victim: string, comment: string): Promise<HttpResponse> {
    const now = Date.now();
    return postJson(`${this.#url}/api/v2/silences`, {
      ...(id === undefined ? {} : { id }),
      matchers: [{ name: 'victim', value: victim, isRegex: false, isEqual: true }],
      startsAt: new Date(now).toISOString(),
      endsAt: new Date(now + FAR_MS).toISOString(),
      createdBy: 'crash suite',
      comment,
    });
  }

  #pick(count: number): number {
    return Math.floor(this.#random() * count);
  }

  /** Returns the response, or undefined if the server has died, which ends the load. */
  async #say(exchange: Promise<HttpResponse>): Promise<HttpResponse | undefined> {
    try {
      const response = await exchange;
      if (response.status >= 400) throw new Refused(`${response.status} ${response.text}`);
      return response;
    } catch (error) {
      if (error instanceof Refused) throw error;
      this.#ended = true;
      return undefined;
    }
  }
}

class Refused extends Error {}

function alert(
  labels: Readonly<Record<string, string>>,
  state: AlertState,
  nowMs: number,
): Record<string, unknown> {
  const endsAtMs = state === 'firing' ? nowMs + FAR_MS : nowMs;
  return {
    labels,
    startsAt: new Date(nowMs - 1000).toISOString(),
    endsAt: new Date(endsAtMs).toISOString(),
  };
}
