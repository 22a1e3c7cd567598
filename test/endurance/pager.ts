import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { type SmtpServer, startSmtpServer } from '../../src/receivers/testing/smtp-server.ts';
import { submitForm } from '../support/http.ts';
import type { AcceleratedServer } from './accelerated-server.ts';

export const PROBE = 'DatabaseDown';

interface Page {
  readonly status: string;
  readonly routeLabels: { readonly ack_url: string };
  readonly alerts: readonly { readonly fingerprint: string }[];
}

/** A webhook that counts notifications, a mail server, and a person who answers the page of a probe alert. */
export class Pager {
  notifications = 0;
  readonly #server: Server;
  readonly #smtp: SmtpServer;
  #page: Page | undefined;
  #probe: { readonly labels: object } | undefined;
  #probes = 0;
  /** The emails before the probe alert fired. */
  #earlierMails = 0;

  private constructor(smtp: SmtpServer) {
    this.#smtp = smtp;
    this.#server = createServer((request, response) => {
      void text(request).then((body) => {
        this.notifications++;
        const page = body.includes(`"probe-${this.#probes}"`) && (JSON.parse(body) as Page);
        if (page !== false && page.status === 'firing') this.#page = page;
        response.end();
      });
    });
  }

  static async start(): Promise<Pager> {
    const pager = new Pager(await startSmtpServer({ tls: 'none' }));
    await once(pager.#server.listen(0, '127.0.0.1').unref(), 'listening');
    return pager;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  get smtpPort(): number {
    return this.#smtp.port;
  }

  /** Resolves the previous probe alert, and fires a new one in a group of its own. */
  async fire(server: AcceleratedServer): Promise<void> {
    const ended = this.#probe === undefined ? [] : [{ ...this.#probe, endsAt: server.time() }];
    this.#probe = { labels: { alertname: PROBE, namespace: `probe-${++this.#probes}` } };
    this.#page = undefined;
    this.#earlierMails = this.#smtp.mails.length;
    const fired = { ...this.#probe, endsAt: server.time(2 * 3_600_000) };
    const { status, text } = await server.post('/api/v2/alerts', [...ended, fired]);
    if (status !== 200) throw new Error(`a new alert got ${status}: ${text}`);
  }

  /** Whether the probe alert has reached its second step. */
  get hasEscalated(): boolean {
    const mails = this.#smtp.mails.slice(this.#earlierMails);
    return mails.some(({ data }) => data.includes(`probe-${this.#probes}`));
  }

  /** Throws unless the probe alert has paged and, with `acknowledges`, the page's link acknowledges it. */
  async answer(server: AcceleratedServer, acknowledges: boolean): Promise<void> {
    if (this.#page === undefined) throw new Error('a new alert did not page');
    if (!acknowledges) return;
    const alert = this.#page.alerts[0]?.fingerprint ?? '';
    const { status } = await submitForm(this.#page.routeLabels.ack_url, { by: 'bob' });
    const listed = await server.get('/api/ext/v1/acknowledgements');
    if (status !== 303 || !listed.includes(alert))
      throw new Error(`the link did not acknowledge its alert: status ${status}`);
  }
}
