// The page behind an acknowledgement link, with a load balancer that sends each request to another replica.
import { describe, expect, it } from '@jest/globals';
import type { FastifyReply } from 'fastify';
import type { Caller } from '../../api/access/caller.ts';
import { AckController } from '../../api/ack/ack.controller.ts';
import { nameCookie } from '../../api/ack/remembered-name.ts';
import { PagesService } from '../../api/ext/incident-actions/pages.service.ts';
import { parseQueryString } from '../../api/http/query-string.ts';
import { ALICE, BOB, ExampleTeam } from '../../app/testing/example-team.ts';
import { MINUTE_MS } from '../../base/duration.ts';
import { stub } from '../../base/testing/stub.ts';
import { TRANSPORTS } from '../../cluster/link/testing/test-network.ts';
import { recipientName } from '../../contract/recipient-names.ts';
import { ActiveGroups } from '../../generation/active-groups.ts';
import { ActiveRoster } from '../../generation/active-roster.ts';
import { AckLinks } from '../acknowledgements/links.ts';
import { noticeKey } from '../messages/notices/notice-kind.ts';
import { ShiftNotices } from '../messages/notices/shift-notices.ts';

const CALLER = stub<Caller>({ identity: undefined, address: undefined, author: (name) => name });
const [COOKIE] = nameCookie('alice').split(';');
const PAGE = { schedule: 'platform', id: 'p1', message: 'Checkout <is> down', by: 'erin' };

class Browser {
  html = '';
  readonly #team: ExampleTeam;
  #location: string;
  #requests = 0;

  constructor(team: ExampleTeam, key: string) {
    const url = team.replica(0).parts.app.get(AckLinks).urlOf(key, team.cluster.nowMs);
    this.#team = team;
    this.#location = url?.split('/').at(-1) ?? '';
  }

  get notice(): string | undefined {
    return /role="(?:status|alert)">([^<]*)/.exec(this.html)?.[1];
  }

  async load(): Promise<void> {
    const page = await this.#request((controller, token, query, reply) =>
      controller.show(token, query, CALLER, COOKIE, 'en', reply),
    );
    this.html = page.toString();
  }

  /** Submits the named button or field of the page as alice, and follows the redirect. */
  async press(name: string, comment = ''): Promise<void> {
    await this.#team.cluster.advance(2000);
    const fields = [name, 'alert', 'seen'].map((field): [string, string] => [
      field,
      new RegExp(`name="${field}" value="([^"]*)`).exec(this.html)?.[1] ?? '',
    ]);
    const body = new URLSearchParams([...fields, ['by', 'alice'], ['comment', comment]]).toString();
    const response = await this.#request((controller, token, query, reply) =>
      controller.acknowledge(token, query, body, CALLER, 'en', reply),
    );
    expect(response.toString()).toBe('');
    await this.load();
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

async function open(team: ExampleTeam, key: string): Promise<Browser> {
  team.cluster.network.fault = () => 100;
  const browser = new Browser(team, key);
  await browser.load();
  return browser;
}

async function openPage(team: ExampleTeam): Promise<Browser> {
  const { app } = team.replica(0).parts;
  await team.settle(app.get(PagesService).page(PAGE, undefined, CALLER));
  const [live] = app.get(ActiveGroups).current.all();
  return open(team, live?.group.key ?? '');
}

function withCheckDue(extensions: string): string {
  return extensions.replace('2026-01-05T09:00', '2035-12-18T14:02');
}

async function openCheck(team: ExampleTeam): Promise<Browser> {
  team.twilio.behaviors.set(BOB, 'no-answer');
  await team.cluster.advance(2 * MINUTE_MS);
  const { app } = team.replica(0).parts;
  const schedules = [...app.get(ActiveRoster).current.schedules.values()];
  const [check] = schedules.flatMap((each) => app.get(ShiftNotices).checks(each));
  return open(team, check === undefined ? '' : noticeKey(check.record));
}

describe.each(TRANSPORTS)('the page after an action, with %s', (transport) => {
  it('shows each result for a manual page', async () => {
    const team = await ExampleTeam.start({ transport });
    team.twilio.behaviors.set(ALICE, 'no-answer').set(BOB, 'no-answer');
    const browser = await openPage(team);
    await browser.press('seen');
    expect(browser.html).toContain('All firing alerts are acknowledged.');
    for (const note of ['first note', 'second note']) {
      await browser.press('note', note);
      expect(browser.html).toContain(note);
    }
    await browser.press('undo');
    expect(browser.html).toContain('1 alert firing');
    await browser.press('escalate');
    expect(browser.notice).toMatch(/^Escalated/);
    await browser.press('resolve');
    expect(browser.html).toContain('These alerts have resolved.');
  });

  it('shows the confirmation of a shift check', async () => {
    const browser = await openCheck(await ExampleTeam.start({ transport, edit: withCheckDue }));
    await browser.press('confirm');
    expect(browser.notice).toContain('bob');
  });
});

it.each([
  { change: 'an acknowledgement', openLink: openPage, button: 'seen' },
  { change: 'a confirmation', openLink: openCheck, button: 'confirm' },
])('warns that $change is not saved, until the disk recovers', async ({ openLink, button }) => {
  const team = await ExampleTeam.start({ replicas: ['a'], edit: withCheckDue });
  team.twilio.behaviors.set(ALICE, 'no-answer');
  const browser = await openLink(team);
  const { faults } = team.replica(0).parts.disk;
  faults.set({ kind: 'full' });
  await browser.press(button);
  expect(browser.html).toContain('role="status"');
  expect(browser.html).toContain('Storage is failing.');
  faults.set(undefined);
  await team.cluster.advance(MINUTE_MS);
  await browser.load();
  expect(browser.html).not.toContain('Storage is failing.');
});

describe('a manual page', () => {
  it('leads with its message, and omits its ID', async () => {
    const { html } = await openPage(await ExampleTeam.start({ replicas: ['a'] }));
    expect(/<b>(.*?)<\/b>/.exec(html)?.[1]).toBe('Checkout &lt;is&gt; down');
    expect(html).not.toContain('page_id');
  });

  it('names the call that is sent with the first step', async () => {
    const team = await ExampleTeam.start({ replicas: ['a'] });
    const { recipients } = team.replica(0).parts.app.get(PagesService).preview('platform');
    expect(recipients.map(recipientName)).toEqual(['alice (email)', 'alice (call)', 'chat']);
  });
});
