import type { FastifyReply } from 'fastify';
import type { Caller } from '../../api/access/caller.ts';
import { AckController } from '../../api/ack/ack.controller.ts';
import { nameCookie } from '../../api/ack/remembered-name.ts';
import { parseQueryString } from '../../api/http/query-string.ts';
import { stub } from '../../base/testing/stub.ts';
import { AckLinks } from '../../on-call/acknowledgements/links.ts';
import type { ExampleTeam } from './example-team.ts';

type Team = Pick<ExampleTeam, 'cluster' | 'replica'>;

const CALLER = stub<Caller>({ identity: undefined, address: undefined, author: (name) => name });

/** Uses the page behind the link of a group or shift check. Like a load balancer, sends each request to another replica. */
export class LinkBrowser {
  html = '';
  readonly #team: Team;
  readonly #user: string;
  #location: string;
  #requests = 0;

  constructor(team: Team, key: string, user = 'alice') {
    const url = team.replica(0).parts.app.get(AckLinks).urlOf(key, team.cluster.nowMs);
    this.#team = team;
    this.#user = user;
    this.#location = url?.split('/').at(-1) ?? '';
  }

  get notice(): string | undefined {
    return /role="(?:status|alert)">([^<]*)/.exec(this.html)?.[1];
  }

  async load(): Promise<void> {
    const page = await this.#request((controller, token, query, reply) =>
      controller.show(token, query, CALLER, nameCookie(this.#user).split(';')[0], 'en', reply),
    );
    this.html = page.toString();
  }

  /** Follows the link with this text. */
  async follow(text: string): Promise<void> {
    const query = new RegExp(`href="(\\?[^"]*)">${text}<`).exec(this.html)?.[1];
    if (query === undefined) throw new Error(`the page has no link to ${text}`);
    this.#location = this.#location.replace(/\?.*|$/, query.replaceAll('&amp;', '&'));
    await this.load();
  }

  selectAll(): void {
    this.html = this.html.replaceAll(
      /(form="acknowledge" name="alert" value="\w+")>/g,
      '$1 checked>',
    );
  }

  check(name: string): void {
    this.html = this.html.replace(`name="${name}">`, `name="${name}" checked>`);
  }

  /** Submits the named button or field of the page with the checked alerts, and follows a redirect. */
  async press(name: string, comment = ''): Promise<void> {
    await this.#team.cluster.advance(2000);
    const fields = [name, 'seen'].map((field): [string, string] => [
      field,
      new RegExp(`name="${field}" value="([^"]*)`).exec(this.html)?.[1] ?? '',
    ]);
    const inputs =
      name === 'escalate'
        ? /"hidden" name="alert" value="(\w+)"/g
        : /name="alert" value="(\w+)" checked/g;
    for (const [, value = ''] of this.html.matchAll(inputs)) fields.push(['alert', value]);
    if (this.html.includes('name="include-new" checked')) fields.push(['include-new', 'on']);
    const [, to] = /name="to" value="([^"]*)/.exec(this.html) ?? [];
    if (to !== undefined) fields.push(['to', to]);
    const body = new URLSearchParams([
      ...fields,
      ['by', this.#user],
      ['comment', comment],
    ]).toString();
    const response = await this.#request((controller, token, query, reply) =>
      controller.acknowledge(token, query, body, CALLER, 'en', reply),
    );
    if (response.length === 0) await this.load();
    else this.html = response.toString();
  }

  /** Submits the same form twice, as a double tap does. The second request reaches another replica. */
  async pressTwice(name: string): Promise<void> {
    const { html } = this;
    await this.press(name);
    this.html = html;
    this.#requests++;
    await this.press(name);
  }

  async #request(
    send: (
      controller: AckController,
      token: string,
      query: ReturnType<typeof parseQueryString>,
      reply: FastifyReply,
    ) => Promise<Buffer>,
  ): Promise<Buffer> {
    const [token = '', query = ''] = this.#location.split('?');
    const reply = {
      raw: { hasHeader: () => true },
      code: () => reply,
      headers: () => reply,
      header: (name: string, value: string) => {
        if (name === 'location') this.#location = value;
        return reply;
      },
    };
    const controller = this.#team.replica(this.#requests++).parts.app.get(AckController);
    const response = send(
      controller,
      token,
      parseQueryString(query),
      reply as unknown as FastifyReply,
    );
    const state = { isPending: true };
    const settled = response.finally(() => (state.isPending = false));
    while (state.isPending) await this.#team.cluster.advance(10);
    return settled;
  }
}
