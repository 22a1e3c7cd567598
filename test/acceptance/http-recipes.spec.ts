import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { type Received, startServer } from '../../src/receivers/testing/test-server.ts';
import { eventually } from '../support/eventually.ts';
import { fire, recipesAt, startWithRecipes } from '../support/recipes.ts';

/** Tries to leave the path, the query, a form field, a JSON string and an XML element, and to mention everyone. */
const HOSTILE =
  '/../x?to=666&To=666#", "to": "666 </Say><Dial>666</Dial> <users/all> @**all** {{ .Key }}';
const SUMMARY = `[FIRING:1] DiskFull (critical): ${HOSTILE}`;
const TOKEN = 'the-token';
const FORM = 'application/x-www-form-urlencoded';
const ACK_URL = String.raw`http://\S+/ack/[0-9a-f]+`;

const basic = (user: string): string => `Basic ${btoa(`${user}:${TOKEN}`)}`;
const containing = (text: string): unknown => expect.stringContaining(text);
const matching = (pattern: string): unknown => expect.stringMatching(new RegExp(pattern));

/** A list of pairs shows a parameter that occurs twice. */
const EXPECTED = {
  'Voice call': {
    method: 'POST',
    path: '/2010-04-01/Accounts/ACCOUNT_SID/Calls.json',
    query: [],
    authorization: basic('ACCOUNT_SID'),
    type: FORM,
    body: [
      ['From', '+15555550100'],
      ['StatusCallback', matching(String.raw`^${ACK_URL}\?call=[0-9a-f]{3}$`)],
      ['To', '+15555550101'],
      [
        'Twiml',
        matching(
          String.raw`^<[^<>]+><Response><Gather numDigits="1" finishOnKey="" action="${ACK_URL}\?reply=twiml"><Say loop="3">[^<>]+Disk Full[^<>]+Dial[^<>]+</Say></Gather><Say>[^<>]+</Say></Response>$`,
        ),
      ],
    ],
  },
  'SMS through Twilio': {
    method: 'POST',
    path: '/2010-04-01/Accounts/ACCOUNT_SID/Messages.json',
    query: [],
    authorization: basic('ACCOUNT_SID'),
    type: FORM,
    body: [
      ['Body', containing(`${SUMMARY} http://`)],
      ['From', '+15555550100'],
      ['To', '+15555550101'],
    ],
  },
  SMS: {
    method: 'GET',
    path: '/cgi-bin/sendsms',
    query: [
      ['username', 'tocsin'],
      ['password', 'PASSWORD'],
      ['from', '+15555550100'],
      ['to', '+15555550101'],
      ['charset', 'UTF-8'],
      ['coding', '2'],
      ['text', containing(`${SUMMARY} http://`)],
    ],
    body: [],
  },
  Matrix: {
    method: 'PUT',
    path: matching('^/_matrix/client/v3/rooms/!ROOM_ID/send/m.room.message/[0-9a-f]{32}$'),
    query: [],
    authorization: `Bearer ${TOKEN}`,
    type: 'application/json',
    body: { msgtype: 'm.text', body: containing(HOSTILE), 'm.mentions': {} },
  },
  'Google Chat': {
    method: 'POST',
    path: '/v1/spaces/SPACE_ID/messages',
    query: [
      ['key', 'KEY'],
      ['token', 'TOKEN'],
      ['messageReplyOption', 'REPLY_MESSAGE_FALLBACK_TO_NEW_THREAD'],
    ],
    type: 'application/json',
    body: {
      text: containing('<\u200busers/all>'),
      thread: { threadKey: matching('^[0-9a-f]{64}$') },
    },
  },
  Gotify: {
    method: 'POST',
    path: '/message',
    query: [],
    authorization: `Bearer ${TOKEN}`,
    type: FORM,
    body: [
      ['message', containing(HOSTILE)],
      ['priority', '8'],
    ],
  },
  Zulip: {
    method: 'POST',
    path: '/api/v1/messages',
    query: [],
    authorization: basic('tocsin-bot@example.zulipchat.com'),
    type: FORM,
    body: [
      ['content', matching(String.raw`@∗∗all∗∗[^]*\[Acknowledge\]\(${ACK_URL}\)`)],
      ['to', 'ops'],
      ['topic', 'Alerts'],
      ['type', 'stream'],
    ],
  },
};

function decoded({ method, url, headers, body }: Received): unknown {
  const [path, query] = url.split('?');
  const { authorization, 'content-type': type } = headers;
  return {
    method,
    path,
    query: [...new URLSearchParams(query)],
    authorization,
    type,
    body:
      type === 'application/json' ? (JSON.parse(body) as unknown) : [...new URLSearchParams(body)],
  };
}

const cleanup = new AsyncDisposableStack();
const requests = new Map<string, unknown>();

beforeAll(async () => {
  const mock = cleanup.adopt(
    await startServer({
      protocol: 'plain HTTP',
      respond: (_request, response) => void response.end('0: Accepted'),
    }),
    (each) => each.close(),
  );
  const recipes = recipesAt(mock.port);
  const files = Object.fromEntries(
    ['twilio', 'matrix', 'gotify', 'zulip'].map((name) => [`${name}.token`, `${TOKEN}\n`]),
  );
  const tocsin = await startWithRecipes(cleanup, recipes, files);
  for (const name of recipes.keys()) {
    await fire(tocsin, name, ['DiskFull'], HOSTILE);
    await eventually(() => mock.received.length > requests.size, `the request of ${name}`);
    requests.set(name, mock.received.slice(requests.size).map(decoded));
  }
}, 60_000);

afterAll(() => cleanup.disposeAsync());

it('covers every recipe of the guide', () => {
  expect([...requests.keys()]).toEqual(Object.keys(EXPECTED));
});

it.each(Object.entries(EXPECTED))(
  '%s: sends the documented request, whose URL, recipient and structure alert text cannot change',
  (name, request) => {
    expect(requests.get(name)).toEqual([request]);
  },
);
